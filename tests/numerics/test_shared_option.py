"""An option of the process stays changed while anybody needs it, in whichever order they leave."""

from vidinpaint.numerics.shared_option import SharedOption


def test_the_first_one_may_leave_first() -> None:
    values = [7]
    option = SharedOption(lambda: values[-1], values.append, 0)
    first, second = option.changed(), option.changed()
    first.__enter__()
    with second:
        first.__exit__(None, None, None)
        assert values[-1] == 0
    assert values == [7, 0, 7]

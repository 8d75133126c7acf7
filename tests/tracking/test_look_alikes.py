from collections.abc import Iterator

import numpy as np
import pytest

from vidinpaint.tracking.look_alikes import TOGETHER, LookAlikes

LEFT, RIGHT, LOST = 10, 60, 30  # two places, and the first frame without the object


def thing(x: int | None) -> np.ndarray:
    mask = np.zeros((20, 100), np.float32)
    if x is not None:
        mask[5:15, x : x + 10] = 1
    return mask


def look_alikes(way: dict[int, int], key: int = 0, looked_at: list[int] | None = None) -> LookAlikes:
    """The object is at the left until it is lost; way: the place of what is found, by frame."""

    def way_back(frame: int, _: np.ndarray) -> Iterator[tuple[int, np.ndarray]]:
        for before in sorted((t for t in way if t < frame), reverse=True):
            if looked_at is not None:
                looked_at.append(before)
            yield before, thing(way[before])

    return LookAlikes(key, lambda t: thing(LEFT if t < LOST else None), way_back)


@pytest.mark.parametrize(("together", "is_one"), [(0, False), (TOGETHER - 1, False), (TOGETHER, True)])
def test_what_was_elsewhere_for_long_enough_is_another_thing(together: int, is_one: bool) -> None:
    way = dict.fromkeys(range(LOST - together, 40), RIGHT)
    assert look_alikes(way).is_one(40, thing(RIGHT)) == is_one


def test_the_key_frame_alone_tells_it() -> None:
    way = dict.fromkeys(range(LOST - 1, 40), RIGHT)
    assert look_alikes(way, key=LOST - 1).is_one(40, thing(RIGHT))


def test_what_leads_back_to_the_object_is_the_object() -> None:
    way = dict.fromkeys(range(LOST - 2), LEFT) | dict.fromkeys(range(LOST - 2, 40), RIGHT)
    assert not look_alikes(way).is_one(40, thing(RIGHT))


def test_a_look_alike_is_followed_back_only_to_where_it_was_last_told() -> None:
    looked_at: list[int] = []
    known = look_alikes(dict.fromkeys(range(50), RIGHT), looked_at=looked_at)
    assert known.is_one(40, thing(RIGHT))
    looked_at.clear()
    assert known.is_one(44, thing(RIGHT))
    assert looked_at == [43, 42, 41, 40]

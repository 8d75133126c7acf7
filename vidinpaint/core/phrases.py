"""`number_of` and `quoted`: counts and paths as messages show them."""


def number_of(count: int, noun: str) -> str:
    """Such as "1 frame" or "3 frames", for a noun whose plural ends in s."""
    return f"{count} {noun}{'s' * (count != 1)}"


def quoted(path: object) -> str:
    """A path or URL in quotes, so that it can be copied: `repr` would double the backslashes of Windows.

    One with a line break or another control character is escaped, since a message has one line.
    """
    text = str(path)
    return f"'{text}'" if text.isprintable() else repr(text)

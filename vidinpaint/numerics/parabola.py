"""`vertex`: where a peak lies between pixels."""


def vertex(before: float, middle: float, after: float) -> float:
    """-0.5 to 0.5: where the parabola through three values is highest, counted from the middle one."""
    return min(max(float((after - before) / max(2 * (2 * middle - before - after), 1e-6)), -0.5), 0.5)

"""Crops get room for a long shadow, from a few frames of each shot."""

from vidinpaint.core.window import Box
from vidinpaint.planning.shadow_room import ShadowRoom

SIZE = 1000, 400


class Walker:
    """Comes in frame 10, and grows to twice the size in frame 90."""

    def boxes(self, index: int) -> tuple[Box, ...]:
        return (Box(8 * (index % 100), 50, 30, 200 if index == 90 else 100),) if index >= 10 else ()

    def share(self, index: int) -> float:
        return 0.0


def room_for(length: int, shots: list[tuple[int, int]], searched: list[int]) -> ShadowRoom:
    def search(start: int, stop: int) -> list[Box | None]:
        searched.extend(range(start, stop))
        return [Box(8 * (index % 100), 50, 30 + length, 110) for index in range(start, stop)]

    return ShadowRoom(Walker(), Walker(), shots, SIZE, search)


def test_the_room_moves_and_grows_with_the_object_up_to_the_edge_of_the_frame() -> None:
    room = room_for(150, [(0, 100)], [])
    assert [room.boxes(index) for index in (5, 20, 90)] == [(), (Box(160, 50, 180, 110),), (Box(720, 50, 280, 220),)]


def test_a_short_shadow_changes_no_box() -> None:
    assert room_for(20, [(0, 100)], []).boxes(20) == Walker().boxes(20)


def test_few_frames_are_searched_and_only_in_shots_that_need_it() -> None:
    searched: list[int] = []
    room = room_for(150, [(0, 10), (10, 11), (11, 5000), (5000, 6000)], searched)
    for index in range(5000):
        room.boxes(index)
    assert len(searched) == 36
    assert 11 <= min(searched) < max(searched) < 5000

"""`halve_windows`: changes the stored plan of a clip, of which a window has run out of memory even when it was alone.

Windows that are stored stay, and so does the new plan for a run that continues this one.
"""

from collections.abc import Iterator
from dataclasses import replace

from vidinpaint.core.errors import WorkerError
from vidinpaint.core.graph import PLAN
from vidinpaint.core.window import Plan, Window
from vidinpaint.execution.checkpoints.fingerprint import window_fingerprint
from vidinpaint.execution.checkpoints.segment_store import DiskStore
from vidinpaint.execution.checkpoints.window_record import WindowRecord
from vidinpaint.execution.jobs.clip_session import ClipSession
from vidinpaint.execution.jobs.plan_file import known_values
from vidinpaint.execution.jobs.shared_steps import forget_steps
from vidinpaint.planning.halving import can_be_halved, with_halves
from vidinpaint.planning.windows import window_bytes

NOTE = "some windows ran out of memory and were halved: the pixels can differ slightly from those of other runs"


def halve_windows(session: ClipSession, index: int) -> None:
    """Halve that window, and the other missing ones that are larger than its halves. Raises WorkerError.

    No other worker may compute the clip meanwhile, and all its sessions must be opened again.
    """
    store, failed = session.store, session.plan.windows[index]
    assert isinstance(store, DiskStore)
    if not can_be_halved(failed):
        expected = f"enough memory for frames {failed.start} to {failed.stop - 1}"
        actual = "too little, even in a short window that was computed alone"
        raise WorkerError(expected, actual, "Use fewer --workers, or a machine with more memory.")
    missing = [session.plan.windows[number] for number in session.missing()]
    large = [one for one in missing if can_be_halved(one) and 2 * _bytes(session, one) > _bytes(session, failed)]
    plan, written = with_halves(session.plan, {one.index for one in large}), store.plan()
    forget_steps(store.folder)
    store.replace_records([*_renumbered(session, plan)])
    values, notes = {**written["values"], **known_values({PLAN: plan})}, [*dict.fromkeys([*session.notes, NOTE])]
    store.write_plan({**written, "windows": len(plan.windows), "values": values, "notes": notes})


def _bytes(session: ClipSession, window: Window) -> int:
    info = session.reader.info
    return window_bytes(window, info.format.frame_bytes(info.height, info.width), info.width, info.height)


def _renumbered(session: ClipSession, plan: Plan) -> Iterator[WindowRecord]:
    """The records of the stored windows, with their indices in the new plan."""
    indices = {window.start: window.index for window in plan.windows}
    for window in session.plan.windows:
        if record := session.store.read(window.index, window_fingerprint(session.identity.result, window), False):
            index = indices[window.start]
            yield replace(record, index=index, check=record.check and {**record.check, "window": index})

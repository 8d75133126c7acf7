"""`forecast`: what a run would compute of one clip, and how much time and memory that would take.

Both follow from the plan, so the clip is scanned, but nothing is inpainted:

    seconds    = WINDOW_SECONDS per window with masks
               + CROP_SECONDS per 1e6 pixels of its crops, in all frames that it reads
               + FRAME_SECONDS per 1e6 pixels of the frames that are encoded
    megabytes  = WORKER_MEMORY + the frames and crops of the largest window

The constants were fitted to six clips of 240 to 720 lines, with the pipeline object_removal and the config balanced, on
one core. Three other clips, of up to 1080 lines, took 0.6 to 1.5 times as long, and 0.90 to 0.94 times the memory.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace

from vidinpaint.core.errors import VidinpaintError
from vidinpaint.core.window import Window
from vidinpaint.execution.checkpoints.fingerprint import window_fingerprint
from vidinpaint.execution.checkpoints.segment_store import DiskStore
from vidinpaint.execution.jobs.clip_session import ClipSession
from vidinpaint.execution.jobs.completion_record import CompletionRecord
from vidinpaint.execution.jobs.job import Job
from vidinpaint.execution.jobs.shared_results import SharedResults
from vidinpaint.execution.storage.folder import open_folder
from vidinpaint.execution.storage.places import name_of
from vidinpaint.execution.storage.temporary_folder import TemporaryFolder
from vidinpaint.planning.windows import window_bytes

WINDOW_SECONDS, CROP_SECONDS, FRAME_SECONDS = 3.0, 2.4, 0.15
WORKER_MEMORY = 400.0  # in 1e6 bytes: the program itself


@dataclass(frozen=True)
class Forecast:
    """One clip.

    frames     of the whole clip; copied: those that stay as the source has them encoded
    windows    that are still to be computed
    seconds    of one core, for these windows
    megabytes  of the worker that computes the largest of them, in 1e6 bytes
    error      why the clip would fail; empty if nothing speaks against it
    """

    clip: str
    frames: int = 0
    copied: int = 0
    windows: int = 0
    seconds: float = 0.0
    megabytes: float = 0.0
    error: str = ""


def make_forecaster() -> Callable[[Job], Forecast]:
    """The callable of a worker, see `vidinpaint.execution.runners.worker_pool`."""
    return forecast


def forecast(job: Job) -> Forecast:
    """Plan a clip as a run does, but in a temporary folder."""
    folder = TemporaryFolder()
    output, work = str(folder.path / name_of(job.output)), str(folder.path / "work")
    try:
        with ClipSession(replace(job, output=output, work=work, inside="")) as session:
            return _of_windows(job, session, _missing(job, session))
    except (VidinpaintError, OSError) as error:
        return Forecast(job.clip, error=" ".join(str(error).split()))
    finally:
        folder.close()


def _missing(job: Job, session: ClipSession) -> list[Window]:
    """The windows that no earlier run has stored."""
    result = session.identity.result
    done = CompletionRecord.read(job.record)
    shared = job.shared and SharedResults(job.shared).record(result)
    if session.copies or shared or (done and done.holds(result, job.output)):
        return []
    store = DiskStore(open_folder(job.work))
    windows = session.plan.windows
    return [one for one in windows if not store.read(one.index, window_fingerprint(result, one), thorough=False)]


def _of_windows(job: Job, session: ClipSession, windows: Sequence[Window]) -> Forecast:
    info, plan = session.reader.info, session.plan
    frame_bytes = info.format.frame_bytes(info.height, info.width)
    seconds = sum(_seconds(one, info.width * info.height) for one in windows)
    largest = max((window_bytes(one, frame_bytes, info.width, info.height) for one in windows), default=0)
    return Forecast(
        job.clip,
        frames=len(plan),
        copied=len(plan) if session.copies else sum(stop - start for start, stop in plan.copied),
        windows=len(windows),
        seconds=seconds,
        megabytes=WORKER_MEMORY + largest / 1e6 if windows else 0.0,
    )


def _seconds(window: Window, pixels: int) -> float:
    """Of one window; pixels: of a frame."""
    crops = window.crop_pixels / window.block  # flow and what stays at full size do not shrink with the area
    start = WINDOW_SECONDS if crops else 0.0
    return start + (CROP_SECONDS * crops + FRAME_SECONDS * len(window) * pixels) / 1e6

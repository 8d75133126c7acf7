"""`NodeRequirements`: what a node of a cluster must have in common with the driver to be given work.

Without them, a node would fail clips that are in order, or write results to a disk of its own where nobody finds them.
"""

import os
import shutil
import tempfile
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from vidinpaint.core.errors import VidinpaintError, WorkerError
from vidinpaint.core.phrases import quoted
from vidinpaint.execution.checkpoints.fingerprint import program
from vidinpaint.execution.jobs.job import Job, split_mask
from vidinpaint.execution.jobs.worker import Failed
from vidinpaint.execution.storage.outages import Outages
from vidinpaint.execution.storage.places import exists, is_url

SAMPLES = 8  # jobs whose inputs are looked for
MIN_ROOM = 50e6  # bytes in the temporary folder
_SHARE = "Use a disk that all nodes mount at the same path, or URLs such as s3://bucket/folder."


@dataclass(frozen=True)
class NodeRequirements:
    """A `NodeCheck`.

    program  as `program` returns it; empty for any
    inputs   places by what they are, such as "clips". A node must see one of each kind: one clip that only the driver
             can see is the fault of that clip
    written  place of a file that the driver has written beside the results; empty for none
    """

    program: Mapping[str, str]
    inputs: Mapping[str, Sequence[str]]
    written: str = ""

    @classmethod
    def of(cls, jobs: Sequence[Job], written: str, same_program: bool) -> "NodeRequirements":
        """Those of this machine for some jobs, in the order in which they start."""
        some = jobs[:: -(len(jobs) // SAMPLES + 1)]  # with the last one: a user may move away what is done
        masks = (split_mask(mask)[0] for job in some for mask in job.masks if isinstance(mask, str))
        inputs = {"clips": _existing(job.clip for job in some), "masks": _existing(masks)}
        return cls(program() if same_program else {}, inputs, written)

    def __call__(self, answer: object) -> None:
        """Check this machine before the first task, and after one that has failed."""
        if answer is not None and not isinstance(answer, Failed):
            return
        self._check_program()
        try:
            if answer is None:  # after a task, the worker has waited
                self._wait_for_stores()
            self._check_inputs()
            self._check_results()
        except VidinpaintError as error:  # such as a store that does not let this node in
            raise WorkerError(error.expected, error.actual, error.remedy) from None

    def _check_program(self) -> None:
        for name, version in self.program.items():
            if (own := program().get(name, "")) != version:
                remedy = "Install the same versions of all packages on all nodes."
                raise WorkerError(f"{name} as the driver has it ({version[:16]})", own[:16] or "none", remedy)

    def _wait_for_stores(self) -> None:
        places = self.written, *(places[0] for places in self.inputs.values() if places)
        Outages().is_over([place for place in places if is_url(place)])

    def _check_inputs(self) -> None:
        for kind, places in self.inputs.items():
            if places and not any(map(_is_there, places)):
                raise WorkerError(f"the {kind} that the driver sees", f"no {quoted(places[0])}", _SHARE)

    def _check_results(self) -> None:
        folder, temporary = os.path.dirname(self.written), tempfile.gettempdir()
        if self.written and not _is_there(self.written):
            raise WorkerError(f"the folder {quoted(folder)} as the driver sees it", "none or another", _SHARE)
        if is_url(self.written) and shutil.disk_usage(temporary).free < MIN_ROOM:
            raise WorkerError(f"room in {quoted(temporary)}", "a full disk", "Give the node a larger disk.")
        if self.written and not is_url(folder) and not os.access(folder, os.W_OK):
            remedy = "Start Ray as the same user on all nodes, and mount the disk for writing."
            raise WorkerError(f"the right to write in {quoted(folder)}", "none", remedy)


def _existing(places: Iterable[str]) -> list[str]:
    """Each once; a mask may also be a box or a word. URLs are known to exist."""
    return [place for place in dict.fromkeys(places) if is_url(place) or _is_there(place)]


def _is_there(place: str) -> bool:
    return exists(place) if is_url(place) else os.path.exists(place)  # also False without the right to look

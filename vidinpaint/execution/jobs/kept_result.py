"""`KeptResult`: what a finished output was made from, in the work folder that was kept.

One small file describes everything, and is replaced as a whole: the other files of the folder belong to the result if
it names them. Paths in it are absolute, except that of the output, beside which the folder lies.
"""

import json
import os
from collections.abc import Mapping
from dataclasses import asdict, astuple, dataclass, replace
from fractions import Fraction
from typing import Any

from vidinpaint.core.graph import PLAN
from vidinpaint.core.settings import Table
from vidinpaint.core.window import Plan
from vidinpaint.execution.checkpoints.fingerprint import names_file
from vidinpaint.execution.checkpoints.segment_store import DiskStore
from vidinpaint.execution.checkpoints.window_record import WindowRecord
from vidinpaint.execution.jobs.job import Job
from vidinpaint.execution.jobs.kept_masks import KeptMasks
from vidinpaint.execution.jobs.plan_file import known_values, read_values
from vidinpaint.execution.storage.places import is_url

RESULT_FILE = "result.json"
_JOB_FIELDS = ("clip", "pipeline", "config", "settings", "strict", "layer")


@dataclass(frozen=True)
class KeptResult:
    """A finished output.

    job            what was run; without masks, which are kept as they were read
    source         stamp and sha256 of the clip
    output_sha256  of the output
    notes          of the plan phase, for the report
    values         of the plan phase by name, except for masks
    records        of all windows, in order; their frames are in the output only
    masks          of all frames, in order
    alignments     names of the files of `KeptAlignments`
    """

    job: Job
    source: Mapping[str, str]
    output_sha256: str
    notes: tuple[str, ...]
    values: Mapping[str, Any]
    records: tuple[WindowRecord, ...]
    masks: tuple[KeptMasks, ...]
    alignments: tuple[str, ...] = ()

    @property
    def plan(self) -> Plan:
        plan: Plan = self.values[PLAN]
        return plan

    def write(self, store: DiskStore) -> None:
        """Make this the result that a work folder holds, and remove all files that are not part of it."""
        written = {
            "job": _job_json(self.job),
            "source": dict(self.source),
            "output_sha256": self.output_sha256,
            "notes": self.notes,
            "values": known_values(dict(self.values)),
            "records": [asdict(replace(record, evidence=None, segment="")) for record in self.records],
            "masks": [astuple(one) for one in self.masks],
            "alignments": self.alignments,
        }
        store.folder.put_text(json.dumps(written, default=str) + "\n", RESULT_FILE)
        self.tidy(store)

    def tidy(self, store: DiskStore) -> None:
        """Remove all files from the work folder that are not part of this result."""
        masks = (name for one in self.masks for name in (one.name, one.objects) if name)
        store.folder.keep_only({RESULT_FILE, *masks, *self.alignments})

    @classmethod
    def read(cls, store: DiskStore, output: str) -> "KeptResult | None":
        """The result in the work folder of an output; None if it holds none, or that of an incompatible version."""
        try:
            written = json.loads(store.folder.text(RESULT_FILE) or "null")
            records = [WindowRecord.from_text(json.dumps(record)) for record in written["records"]]
            return cls(
                job=_job(written["job"], output, store.folder.place),
                source=written["source"],
                output_sha256=written["output_sha256"],
                notes=tuple(written["notes"]),
                values=read_values(written["values"]),
                records=tuple(record for record in records if record),
                masks=tuple(KeptMasks(*one) for one in written["masks"]),
                alignments=tuple(written["alignments"]),
            )
        except (ValueError, TypeError, KeyError):
            return None


def _job_json(job: Job) -> dict[str, Any]:
    values = {name: getattr(job, name) for name in _JOB_FIELDS}
    times = {name: None if (time := getattr(job, name)) is None else str(time) for name in ("start", "end", "rate")}
    return {
        **values,
        **times,
        "clip": job.clip if is_url(job.clip) else os.path.abspath(job.clip),
        "layer": os.path.abspath(job.layer) if job.layer else "",
        "pipeline": _absolute(job.pipeline),
        "settings": _with_absolute_paths(job.settings),
    }


def _job(written: Mapping[str, Any], output: str, work: str) -> Job:
    times = {name: None if written[name] is None else Fraction(written[name]) for name in ("start", "end", "rate")}
    values = {name: written[name] for name in _JOB_FIELDS}
    return Job(masks=(), output=output, work=work, overwrite=True, keep_work=True, **{**values, **times})


def _with_absolute_paths(table: Mapping[str, Any]) -> Table:
    return {
        name: _with_absolute_paths(value) if isinstance(value, Mapping) else _absolute(value)
        for name, value in table.items()
    }


def _absolute(value: Any) -> Any:
    """The absolute paths of files that a setting names, a path a line, each perhaps with @TIME; other values as is."""
    return "\n".join(map(_absolute_line, value.split("\n"))) if isinstance(value, str) else value


def _absolute_line(line: str) -> str:
    path, at, time = line.rpartition("@")
    if names_file(line):
        return os.path.abspath(line)
    return f"{os.path.abspath(path)}{at}{time}" if names_file(path) else line

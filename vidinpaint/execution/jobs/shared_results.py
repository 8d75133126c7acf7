"""`SharedResults`: finished outputs in a folder that several batches share, by the hash of what they were made from.

An output is stored under the hash of its content, then the record that names it replaces the previous one. So a record
never names a file that is incomplete or another one, however many processes write at the same time.
"""

import logging
import shutil
from dataclasses import dataclass, replace
from pathlib import Path

from vidinpaint.core.errors import StorageError
from vidinpaint.core.phrases import quoted
from vidinpaint.execution.checkpoints.segment_store import sha256_of
from vidinpaint.execution.jobs.completion_record import CompletionRecord
from vidinpaint.execution.storage.folder import open_folder
from vidinpaint.execution.storage.places import join, split

log = logging.getLogger(__name__)


@dataclass(frozen=True)
class SharedResults:
    """place: path or URL of the folder; it is created when the first output is stored."""

    place: str

    def record(self, fingerprint: str) -> CompletionRecord | None:
        """The record of an output that was made from what the fingerprint stands for; None if there is none."""
        record = CompletionRecord.read(self._record_place(fingerprint))
        return record if record and record.fingerprint == fingerprint else None

    def take(self, fingerprint: str, clip: str, output: str) -> CompletionRecord | None:
        """Copy such an output of a clip to a path or URL; None, and no copy, if there is none or it has changed."""
        record = self.record(fingerprint)
        file = open_folder(self.place).file(record.sha256) if record else None
        if record is None or file is None or sha256_of(file) != record.sha256:
            return None
        _copy(file, output)
        return replace(record, report=replace(record.report, clip=clip, output=output))

    def add(self, record: CompletionRecord, output: str) -> None:
        """Store a finished output. It is complete without that, so a failure is only a warning."""
        parent, name = split(output)
        try:
            file = open_folder(parent).file(name)
            if file and open_folder(self.place).size(record.sha256) != record.size:
                _copy(file, join(self.place, record.sha256))
            record.write(self._record_place(record.fingerprint))
        except StorageError as error:
            log.warning("%s is finished, but not shared: %s", output, error)

    def _record_place(self, fingerprint: str) -> str:
        return join(self.place, f"{fingerprint}.json")


def _copy(file: Path, place: str) -> None:
    parent, name = split(place)
    folder = open_folder(parent)
    copy = folder.scratch(Path(name).suffix)
    try:
        shutil.copyfile(file, copy)
        folder.put(copy, name)
    except OSError as error:
        remedy = "Check the permissions and the free space."
        raise StorageError(
            "a file that can be copied", f"{quoted(place)}: {error.strerror or error}", remedy
        ) from error
    finally:
        copy.unlink(missing_ok=True)

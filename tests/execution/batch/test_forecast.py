"""The forecast of a batch equals what a run then does, and leaves nothing behind."""

import re
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from tests.execution.batch.batches import MASK, QUICK, clips, events
from vidinpaint.cli import main
from vidinpaint.execution.batch.batch_forecast import duration, late_clips
from vidinpaint.execution.batch.forecast import Forecast
from vidinpaint.execution.batch.validation import BatchEntry
from vidinpaint.execution.jobs.job import Job


@pytest.mark.slow
def test_a_forecast_says_what_a_run_would_compute(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    source, out = tmp_path / "in", tmp_path / "out"
    clips(source, 2)
    (source / "02.mp4").write_bytes(b"this is text, not video\n" * 50)
    run = ["batch", str(source / "*.mp4"), "--mask", MASK, "-o", str(out), *QUICK, "--workers", "1"]
    assert main([*run, "--plan"]) == 4
    shown = capsys.readouterr()
    assert re.findall(r"(\d+) frames, +(\d+) copied, +(\d+) windows", shown.out) == [("12", "0", "2")] * 2
    assert "3 clips, 4 windows" in shown.out
    assert "02.mp4: expected" in shown.err
    assert not out.exists()
    assert main(run) == 4
    assert len(events(out, "inpainted")) == 4
    capsys.readouterr()
    assert main([*run, "--plan"]) == 4
    assert "3 clips, 0 windows" in capsys.readouterr().out  # the results are there


def test_durations_have_the_unit_that_people_use() -> None:
    assert [duration(seconds) for seconds in (4.4, 720, 12600)] == ["4 s", "12 min", "3.5 h"]


def test_clips_that_would_miss_their_deadline_are_named() -> None:
    now = datetime(2031, 5, 1, 12, tzinfo=UTC)
    hours = {"in time.mp4": 3, "late.mp4": 3, "done.mp4": 0, "whenever.mp4": None}
    entries = [
        BatchEntry(line, name, 1, Job("", (), "", ""), deadline=None if due is None else now + timedelta(hours=due))
        for line, (name, due) in enumerate(hours.items())
    ]
    clips = [Forecast(entry.name, windows=entry.name != "done.mp4", seconds=4 * 3600) for entry in entries]
    assert list(late_clips(entries, clips, 2, now)) == [
        "would be late: late.mp4, due 2031-05-01 15:00, done in about 4.0 h"
    ]

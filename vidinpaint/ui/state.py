"""The state of the session, the facts about the clip and the settings, as values for JSON."""

import dataclasses
from time import monotonic
from typing import Any

from vidinpaint.core.presets import load_pipeline
from vidinpaint.core.settings import describe
from vidinpaint.ui.jobs import Job
from vidinpaint.ui.plates import Plate
from vidinpaint.ui.proxies import Proxies
from vidinpaint.ui.queue import Run
from vidinpaint.ui.selection import Item
from vidinpaint.ui.session import Session

JOB_FACTS = ("kind", "task", "stage", "done", "total")


def state(session: Session) -> dict[str, Any]:
    """All that may change while the page is open."""
    with session.lock:
        job = session.job
        return {
            "moment": monotonic(),  # tells which of two answers is the later one
            "clip": None if session.clip is None else session.clip.number,
            "version": session.version,
            "items": [_item(item) for item in session.selection],
            "can_undo": session.can_undo,
            "plates": [_plate(plate) for plate in session.plates],
            "job": job and _job(job),
            "error": session.error,
            "note": session.note,
            "output": str(session.output),
            "runs": [_run(run) for run in session.queue.runs],
            "results": {name: result.to_json() for name, result in session.results.items()},
        }


def clip_facts(clip: Proxies) -> dict[str, Any]:
    """What stays the same while a clip is open."""
    return {
        "name": clip.path.name, "path": str(clip.path),
        "width": clip.width, "height": clip.height,
        "aspect": float(clip.width * clip.info.shown_aspect / clip.height), "end": float(clip.end),
        "times": [round(float(time), 4) for time in clip.times],
    }  # fmt: skip


def settings_list() -> list[dict[str, Any]]:
    """The settings of the default pipeline, as `vidinpaint settings` shows them."""
    return [dataclasses.asdict(one) for one in describe(load_pipeline("object_removal"))]


def _item(item: Item) -> dict[str, Any]:
    return {
        "number": item.number, "kind": item.kind, "spans": item.spans(), "is_stale": item.is_stale,
        "text": " ".join(one.text for one in item.detections).strip(), "frame": item.frame,
    }  # fmt: skip


def _job(job: Job) -> dict[str, Any]:
    return {fact: getattr(job, fact) for fact in JOB_FACTS}


def _run(run: Run) -> dict[str, Any]:
    doubtful = sum(check["verdict"] == "bad" for check in run.report.checks) if run.report else 0
    return {
        "number": run.number, "state": run.state, "clip": run.removal.clip.name, "path": str(run.removal.clip),
        "output": str(run.output), "is_file": run.output.is_file(), "frames": len(run.removal.masks[0].frames),
        "job": run.job and _job(run.job), "error": run.error, "doubtful": doubtful,
    }  # fmt: skip


def _plate(plate: Plate) -> dict[str, Any]:
    return {
        "number": plate.number, "name": plate.path.name, "time": float(plate.time), "is_limited": plate.is_limited,
    }  # fmt: skip

"""`RayMetrics`: the progress of a batch as metrics of Ray, which each node offers to Prometheus.

Prometheus sees them with the prefix ray_, such as ray_vidinpaint_windows_total.
"""

from collections import Counter
from typing import Any

RETRIES = ("lost", "postponed", "halved", "damaged")
CLIPS = ("finished", "failed")
"""Events that are counted by their name."""


class RayMetrics:
    """Must be made while this process is connected to Ray."""

    def __init__(self) -> None:
        from ray.util import metrics

        self._windows = metrics.Counter("vidinpaint_windows", "Windows that were inpainted.")
        self._frames = metrics.Counter("vidinpaint_frames", "Frames of these windows.")
        self._seconds = metrics.Counter("vidinpaint_stage_seconds", "Computing time of these windows.", ("stage",))
        self._retries = metrics.Counter("vidinpaint_retries", "Pieces of work that are done again.", ("reason",))
        self._clips = metrics.Counter("vidinpaint_clips", "Clips that are over.", ("outcome",))
        self._waiting = metrics.Gauge("vidinpaint_waiting_windows", "Windows of planned clips, to be inpainted.")
        self._memory = metrics.Gauge("vidinpaint_worker_megabytes", "Highest use of memory so far.", ("worker",))
        self._left: Counter[int] = Counter()

    def write_event(self, event: str, **facts: Any) -> None:
        """Record an event of `vidinpaint.execution.jobs.scheduler.Scheduler`."""
        if event == "planned":
            self._left[facts["clip"]] = facts["missing"]
        elif event == "inpainted":
            self._left[facts["clip"]] -= 1
            self._windows.inc()
            self._frames.inc(facts["frames"])
            for stage, seconds in facts["seconds"].items():
                if seconds:  # Ray refuses to add nothing
                    self._seconds.inc(seconds, {"stage": stage})
            self._memory.set(facts["megabytes"], {"worker": facts["by"]})
        elif event in RETRIES and facts["clip"] is not None:  # a worker may be lost without a task
            self._retries.inc(tags={"reason": event})
        elif event in CLIPS:
            del self._left[facts["clip"]]
            self._clips.inc(tags={"outcome": event})
        self._waiting.set(self._left.total())

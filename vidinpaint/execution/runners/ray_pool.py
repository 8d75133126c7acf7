"""`RayPool`: workers are Ray actors, on this machine or on a cluster.

Ray restarts no actor here: the scheduler replaces an actor that dies, alone or with its node, and submits its task
again. With restarts by Ray, the loss of a node could hang a run.

A node on which a worker cannot be made, or whose check fails, is left out from then on. It would fail its tasks faster
than the others compute theirs, and so take all of them.

Ray drains a node that gets SIGTERM: it starts no actor there, and the node ends with its last one, or after some time.
So a worker on such a node is ended after its task. It asks for that itself: the driver would hang if the head is gone.
"""

import logging
import os
import pickle
import platform
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

from vidinpaint.core.errors import WorkerError
from vidinpaint.execution.runners.ray_connection import connect, in_short
from vidinpaint.execution.runners.thread_counts import set_thread_counts
from vidinpaint.execution.runners.worker_pool import Event, Ready, Reply, WorkerDied, WorkerFactory, make_callable

log = logging.getLogger(__name__)
NODE_LABEL = "ray.io/node-id"
NodeCheck = Callable[[Any], None]
"""Called in a worker, with None at its start and then with each of its answers; raises WorkerError to leave its node
out."""


@dataclass
class RayPool:
    """Actors of one cluster. `events` raises WorkerError when the last node that could have workers is left out.

    factory          makes the callable in each worker
    address          "local" (start a Ray that `close` ends), "auto" (the one running here), HOST:PORT, ray://HOST:PORT
    gpus_per_worker  GPUs of each worker of kind "gpu"; with 0.5 two workers share a GPU
    threads          number of threads that the libraries of one worker start
    options          further arguments of `ray.init`
    check            see `NodeCheck`; None: any node will do
    """

    factory: WorkerFactory
    address: str = "local"
    gpus_per_worker: float = 1.0
    threads: int = 1
    options: dict[str, Any] = field(default_factory=dict)
    check: NodeCheck | None = None
    _actors: dict[int, Any] = field(default_factory=dict)
    _waiting: dict[Any, tuple[int, bool]] = field(default_factory=dict)
    _nodes: dict[int, tuple[str, str]] = field(default_factory=dict)  # ID and name, by worker
    _left_out: dict[str, str] = field(default_factory=dict)  # why, by ID
    _needed: set[str] = field(default_factory=set)  # resources
    _started: int = 0

    def __post_init__(self) -> None:
        self._ray = connect(self.address, self.options)
        self._actor_class = self._ray.remote(max_restarts=0, max_task_retries=0)(_actor_class())

    def resources(self) -> dict[str, float]:
        """The resources of the cluster, such as {"CPU": 8.0, "GPU": 1.0}."""
        return dict(self._ray.cluster_resources())

    def start(self, kind: str) -> int:
        # no core with a GPU: the other workers may hold all of them
        cores, gpus = (0, self.gpus_per_worker) if kind == "gpu" else (1, 0)
        nodes = {NODE_LABEL: f"!in({','.join(self._left_out)})"} if self._left_out else None
        actor = self._actor_class.options(num_cpus=cores, num_gpus=gpus, label_selector=nodes).remote()
        self._needed.add(kind.upper())
        self._started += 1
        self._actors[self._started] = actor
        self._waiting[actor.node.remote()] = self._started, True
        return self._started

    def submit(self, worker: int, task: Any) -> None:
        self._waiting[self._actors[worker].run.remote(task)] = worker, False

    def events(self, timeout: float) -> list[Event]:
        if not self._waiting:
            return []
        references = list(self._waiting)
        done, remaining = self._ray.wait(references, num_returns=1, timeout=timeout)
        if done and remaining:
            more, _ = self._ray.wait(remaining, num_returns=len(remaining), timeout=0)
            done = [*done, *more]
        events = [event for reference in done for event in self._events_of(reference)]
        if self._left_out:
            unfit = {worker: why for worker, (node, _) in self._nodes.items() if (why := self._left_out.get(node))}
            events += [self._ended(worker, why) for worker, why in unfit.items()]
        return events

    def _events_of(self, reference: Any) -> list[Event]:
        worker, starting = self._waiting.pop(reference)
        errors = self._ray.exceptions
        try:
            value = self._ray.get(reference)
        except errors.RayError as error:
            cause = error.cause if isinstance(error, errors.RayTaskError) else None
            if cause and worker in self._nodes and (starting or isinstance(cause, WorkerError)):
                self._leave_out(*self._nodes[worker], cause)
                return []
            return [self._ended(worker, in_short(cause or error), isinstance(error, errors.OutOfMemoryError))]
        if worker not in self._nodes:
            self._prepare(worker, value)
            return []
        if starting:
            return [Ready(worker)]
        answer, is_drained = value
        return [Reply(worker, answer), *([self._ended(worker, "its node is drained")] if is_drained else [])]

    def _prepare(self, worker: int, node: tuple[str, str]) -> None:
        self._nodes[worker] = node
        # the check travels as bytes: its imports must come after the number of threads is set
        arguments = self.factory, self.threads, os.getcwd(), pickle.dumps(self.check)
        self._waiting[self._actors[worker].prepare.remote(_checked_callable, *arguments)] = worker, True

    def _leave_out(self, node: str, name: str, error: BaseException) -> None:
        if node in self._left_out:
            return
        if not isinstance(error, WorkerError):
            remedy = "Install vidinpaint on all nodes, in the same version."
            error = WorkerError("a worker that starts", f"{type(error).__name__}: {in_short(error)}", remedy)
        self._left_out[node] = f"the node {name} is left out: {error}"
        others = [one["Resources"] for one in self._ray.nodes() if one["Alive"] and one["NodeID"] not in self._left_out]
        if not self._needed <= {resource for one in others for resource in one}:
            raise WorkerError(f"on the node {name} {error.expected}", error.actual, error.remedy)
        log.error("%s", self._left_out[node])

    def _ended(self, worker: int, why: str, out_of_memory: bool = False) -> WorkerDied:
        self.kill(worker)
        return WorkerDied(worker, why, out_of_memory)

    def kill(self, worker: int) -> None:
        actor = self._actors.pop(worker, None)
        self._nodes.pop(worker, None)
        self._waiting = {reference: value for reference, value in self._waiting.items() if value[0] != worker}
        if actor is not None:
            self._ray.kill(actor, no_restart=True)

    def close(self) -> None:
        for worker in list(self._actors):
            self.kill(worker)
        self._ray.shutdown()


def _actor_class() -> type:
    """Ray sends a local class as code, so that even a node without vidinpaint can tell which one it is."""

    class Actor:
        """Holds the callable of one worker."""

        def node(self) -> tuple[str, str]:
            import ray

            return ray.get_runtime_context().get_node_id(), platform.node()

        def prepare(self, make: Callable[..., Any], *arguments: Any) -> None:
            self._call = make(*arguments)

        def run(self, task: Any) -> Any:
            return self._call(task)

    return Actor


def _checked_callable(factory: WorkerFactory, threads: int, folder: str, pickled_check: bytes) -> Callable[[Any], Any]:
    """Runs in a worker, whose answers it gives with `_is_drained`.

    folder  the current one of the driver, from which relative paths start
    """
    set_thread_counts(threads)
    with suppress(OSError):  # a node needs none where all places are absolute
        os.chdir(folder)
    call, check = make_callable(factory), pickle.loads(pickled_check) or (lambda answer: None)
    check(None)

    def checked(task: Any) -> Any:
        answer = call(task)
        check(answer)
        return answer, _is_drained()

    return checked


def _is_drained() -> bool:
    """Whether the node of this worker is about to end."""
    import ray

    with suppress(AttributeError):  # no public function tells, and a later Ray may lack this one
        return ray.get_runtime_context().get_node_id() in ray._private.state.state.get_draining_nodes()
    return False

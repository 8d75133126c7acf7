"""`connect`: makes this process a driver of Ray, or says in one line why it cannot be one."""

import logging
import os
import re
import secrets
import signal
import socket
import subprocess
import sys
import threading
from typing import Any

from vidinpaint.core.errors import SettingError, WorkerError

CONNECT_TIMEOUT = 10.0  # seconds to wait until a cluster accepts a connection
JOIN_TIMEOUT = 60.0  # seconds to wait until it has accepted a driver
_JOIN = "import ray, sys; ray.init(sys.argv[1], log_to_driver=False)"
_NO_NODE = "Failed to connect to socket"  # what Ray says where the sockets of a node are missing


def connect(address: str, options: dict[str, Any]) -> Any:
    """The module `ray`, connected; the parameters as for `RayPool`. Raises SettingError and WorkerError."""
    os.environ.setdefault("RAY_USAGE_STATS_ENABLED", "0")
    os.environ.setdefault("RAY_IGNORE_UNHANDLED_ERRORS", "1")  # or Ray prints those of workers that were ended
    try:
        import ray  # an optional dependency, imported only where it is used
        import ray.exceptions
    except ImportError as error:
        remedy = "Install it with pip install 'vidinpaint[ray]', or use --runner processes."
        raise SettingError("Ray for --runner ray", "an installation without it", remedy) from error
    _check_port(address)
    if address == "local":
        options = {"include_dashboard": False, "_node_ip_address": "127.0.0.1", **options}
        _token_without_home()
    elif "://" not in address:
        _try_to_join(address)
    handler = signal.getsignal(signal.SIGTERM)
    try:
        # always with an address: without one, Ray joins any cluster that it finds
        ray.init(address=address, log_to_driver=False, logging_level=logging.ERROR, **options)
    except (ConnectionError, RuntimeError, ValueError, OSError) as error:
        raise _no_answer(address, in_short(error)) from error
    if threading.current_thread() is threading.main_thread():
        signal.signal(signal.SIGTERM, handler)  # Ray's own handler exits without an exception
    return ray


def in_short(error: BaseException) -> str:
    """The beginning of its message, in one line."""
    text = " ".join(re.split(r"\n(?:\tclass_name|traceback)", str(error))[0].split())
    return text[:200] or type(error).__name__


def _check_port(address: str) -> None:
    """Fail at once where nothing listens."""
    host, colon, port = address.rpartition("://")[2].rpartition(":")
    if not colon or not port.isdigit():
        return
    try:
        socket.create_connection((host, int(port)), timeout=CONNECT_TIMEOUT).close()
    except OSError as error:
        raise _no_answer(address, str(error)) from error


def _token_without_home() -> None:
    """Ray would write the token of a local cluster to the home folder, which a user in a container may not have."""
    if not os.access(os.path.expanduser("~"), os.W_OK) and "RAY_AUTH_TOKEN_PATH" not in os.environ:
        os.environ.setdefault("RAY_AUTH_TOKEN", secrets.token_hex())


def _try_to_join(address: str) -> None:
    """Let another process try first.

    Where no head answers, Ray waits for over ten minutes and ignores signals; beside no node, it aborts the process.
    """
    try:
        tried = subprocess.run(
            [sys.executable, "-P", "-c", _JOIN, address], capture_output=True, timeout=JOIN_TIMEOUT, check=False
        )
    except subprocess.TimeoutExpired:
        raise _no_answer(address, f"no head of Ray answered there within {JOIN_TIMEOUT:g} s") from None
    if tried.returncode and _NO_NODE.encode() in tried.stdout + tried.stderr:
        remedy = "Run the command on a node, give --address ray://HEAD:10001, or make this machine a node without"
        remedy += " workers: `ray start --address=HEAD:6379 --num-cpus=0`."
        raise WorkerError(f"a driver on a node of the cluster {address!r}", "a machine that is none", remedy)


def _no_answer(address: str, why: str) -> WorkerError:
    if address == "local":
        remedy = "Set RAY_TMPDIR to a folder with a short path that may be written, or use --runner processes."
        return WorkerError("Ray to start on this machine", why, remedy)
    remedy = "Start it with `ray start --head`, check the address and the token, or use --address local."
    return WorkerError("a Ray cluster that answers", f"{address!r}: {why}", remedy)

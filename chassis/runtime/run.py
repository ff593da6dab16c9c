"""Starts and stops a service process. This is the only module that knows eventlet.

Nothing here may import the service, Nameko or a driver at the top: `run` patches the standard library first.

When a service starts, eventlet prints `1 RLock(s) were not greened`. The warning is harmless. The lock belongs to
`threading._DeleteDummyThreadOnDel.__del__`, which never yields while it holds the lock.
"""

from __future__ import annotations

import importlib
import os
import select
import signal
import socket
import sys
import threading
import warnings
from collections.abc import Callable, Iterator
from contextlib import contextmanager, nullcontext
from functools import partial
from typing import Any

from chassis.util.startup_tuning import fast_imports

MAX_WORKERS = 10
HEARTBEAT_SECONDS = 10
_STOP_SECONDS = 10

OFFLOAD_THREADS = 2
"""How many functions that need much processor time run at once (`offload`). Everything else in a service shares one
thread, so it could not keep more of them busy.

Each password hash needs 19 MB, and each of these threads keeps this memory for the next one. Allocating it again takes
half as long as the hash itself.
"""


def ignore_import_warnings() -> None:
    """Hide the warnings that importing eventlet causes. Operators can do nothing about them."""
    # eventlet warns at every start that it is deprecated; docs/develop/reasons/events.md says why we use it
    warnings.filterwarnings("ignore", message=r"\s*Eventlet is deprecated")
    # dnspython, which eventlet loads, names every kind of key that DNSSEC has; we use no DSA
    warnings.filterwarnings("ignore", message="DSA is deprecated")


def import_service(path: str) -> Any:
    """Patch the standard library, and then import the class of a service: `package.module:Class`."""
    ignore_import_warnings()
    # eventlet's own resolver would load dnspython, which takes 10 MB in each service
    os.environ["EVENTLET_NO_GREENDNS"] = "yes"
    with _without_pyopenssl():
        import eventlet

        eventlet.monkey_patch()
    _resolve_in_thread()

    from chassis.db import deadlines

    deadlines.enforce(_wait_for_socket)
    module, _, name = path.partition(":")
    return getattr(importlib.import_module(module), name)


def run(path: str, *, keeps_blocks: bool = False) -> None:
    """Run a Nameko service until SIGTERM or SIGINT. `path` names its class: `package.module:Class`. `keeps_blocks` is
    for `chassis.util.startup_tuning`."""
    with fast_imports(keeps_blocks=keeps_blocks):
        service = import_service(path)

        from nameko.runners import ServiceRunner

        from chassis.config import settings
        from chassis.db import schema_check, startup_log
        from chassis.observability import logs, tracing
    _drop_debug_work()
    logs.configure(service.name)
    configuration = settings.load(service.settings_class)
    schema_check.enforce(service.name)
    startup_log.record_start(service.settings_class, service.name)
    runner = ServiceRunner(
        {
            "AMQP_URI": configuration.amqp_uri.get_secret_value(),
            "HEARTBEAT": HEARTBEAT_SECONDS,
            "max_workers": MAX_WORKERS,
            "settings": configuration,
        }
    )
    runner.add_service(service)
    stopping = _stop_on_signal(runner.stop)
    with tracing.exporting(service.name):
        runner.start()
        try:
            runner.wait()
        except Exception:
            # Nameko raises an error if the broker is down when it closes the connection. When we stop, this is harmless
            if not stopping.is_set():
                raise


def _resolve_in_thread() -> None:
    """Look up host names with the system's resolver, as libpq does. A slow one must not stop the other greenlets."""
    from eventlet.green import socket as green_socket

    resolve = socket.getaddrinfo
    # so a thread stays free for passwords while the broker's name cannot be found
    one_at_a_time = threading.Lock()

    def getaddrinfo(*args: Any, **kwargs: Any) -> Any:
        with one_at_a_time:
            return offload(partial(resolve, *args, **kwargs))

    socket.getaddrinfo = green_socket.getaddrinfo = getaddrinfo


@contextmanager
def _without_pyopenssl() -> Iterator[None]:
    """Let imports of pyOpenSSL fail in this block. If it is installed, eventlet loads it with all of X.509 (3 MB), only
    to know the errors of its sockets. We have no such sockets: our TLS is the standard library's."""
    sys.modules["OpenSSL"] = None  # type: ignore[assignment]
    try:
        yield
    finally:
        del sys.modules["OpenSSL"]


def _drop_debug_work() -> None:
    """For each call, Nameko times four steps and draws an id. It needs them only for debug lines, which are off."""
    from nameko import containers

    untimed = nullcontext()
    containers._log_time = lambda *_: untimed
    containers.WorkerContext.call_id_stack = ()


def _wait_for_socket(descriptor: int, is_writing: bool, seconds: float) -> bool:
    """Let other greenlets run until the socket is ready."""
    from eventlet.hubs import trampoline

    try:
        trampoline(descriptor, read=not is_writing, write=is_writing, timeout=seconds, timeout_exc=TimeoutError)
    except TimeoutError:
        # poll once more, so that a process that was busy itself does not give up a server that has responded
        if is_writing:
            return any(select.select([], [descriptor], [], 0))
        return any(select.select([descriptor], [], [], 0))
    return True


def offload[T](function: Callable[..., T], *arguments: Any) -> T:
    """Run a function that needs much processor time in C code (argon2, image checks) in a real thread. So other
    greenlets keep running."""
    from eventlet import tpool

    tpool.set_num_threads(OFFLOAD_THREADS)  # they start at the first call
    result: T = tpool.execute(function, *arguments)
    return result


def _stop_on_signal(stop: Callable[[], None]) -> threading.Event:
    """Call `stop` at the first SIGTERM or SIGINT. Return an event that is set from then on."""
    import eventlet

    stopping = threading.Event()

    def handle(signum: int, frame: object) -> None:
        if stopping.is_set():
            return
        stopping.set()
        # schedule `stop` instead of calling it: the signal may have interrupted eventlet's hub, which must not switch
        # to a greenlet
        eventlet.spawn_n(stop)
        # if the broker is down, the service waits for a reply when it closes the connection. So end the process after a
        # while: the broker delivers unfinished work again
        eventlet.spawn_after(_STOP_SECONDS, os._exit, 0)

    signal.signal(signal.SIGTERM, handle)
    signal.signal(signal.SIGINT, handle)
    return stopping

"""Runs a function on an untrusted picture in a sandboxed subprocess, with limits on memory and time.

A picture can be made to crash, exhaust or take over the code that decodes it. That affects only this process, which
knows no secret and serves nobody else. The parent takes only the new file from it, and checks it like any other file.
"""

from __future__ import annotations

import importlib
import io
import json
import logging
import os
import re
import resource
import signal
import subprocess
import sys
import threading
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import AbstractContextManager, nullcontext, suppress
from functools import cache
from pathlib import Path
from typing import IO, Any, Final, cast

from chassis.formats import sandbox
from chassis.formats.errors import FileRefused, NoHeicDecoder
from chassis.util import libheif
from onehall.contracts.files import FAULTS

log = logging.getLogger(__name__)

Task = Callable[..., bytes | None]
"""A function that makes a new file from a picture. It must be defined at the top of a module, so that the subprocess
can import it.

Its first argument is the file, the others are JSON values. It returns the new file, or `None` if the picture may stay
as it is. It raises `FileRefused`, or the errors of a broken picture.
"""

MAX_MEMORY: Final = 1024 * 1024 * 1024
CPU_SECONDS: Final = 60
"""The most seconds of processor time that a task may use. If other processes use the processor too, the task takes
longer."""
TIMEOUT_SECONDS: Final = 120
_ROOT: Final = Path(__file__).parents[2]
_ENDED_BY_LIMITS: Final = (-signal.SIGALRM, -signal.SIGXCPU, -signal.SIGKILL)
_PIPE: Final = subprocess.PIPE
_MAX_STATUS: Final = 64
_MAX_RESULT: Final = 256 * 1024 * 1024
"""More bytes than any task returns. The limit protects the gateway's memory."""
_CHUNK: Final = 256 * 1024
_SAME, _MADE, _REFUSED, _NO_HEIC_DECODER = b"same", b"made", b"refused", b"no-heic-decoder"

# one process at a time, so that its memory is needed only once. Callers of `call` wait here, and not in the threads
# that read and write files
_POOL = ThreadPoolExecutor(1, thread_name_prefix="pictures")


async def call(task: Task, open_file: Callable[[], IO[bytes]], *arguments: Any) -> bytes | None:
    """Run the task in the subprocess, with the file and the arguments, and return its result. Raise `FileRefused`."""
    # the subprocess loads this module, too, and asyncio would be a third of its start-up
    import asyncio

    return await asyncio.get_running_loop().run_in_executor(_POOL, _call, task, open_file, arguments)


def call_blocking(task: Task, file: IO[bytes]) -> bytes | None:
    """Like `call`, for a worker thread or a command that has the file open. The file stays open."""
    file.seek(0)
    return _POOL.submit(_call, task, lambda: nullcontext(file), ()).result()


def _call(
    task: Task, open_file: Callable[[], AbstractContextManager[IO[bytes]]], arguments: tuple[Any, ...]
) -> bytes | None:
    command = [sys.executable, "-m", __name__, task.__module__, task.__name__, json.dumps(arguments)]
    # the gateway's environment has passwords, and its standard error is its log. `Popen` closes all other descriptors
    environment = {"MALLOC_ARENA_MAX": "1"}
    with (
        open_file() as file,
        subprocess.Popen(command, cwd=_ROOT, env=environment, stdin=_PIPE, stdout=_PIPE, stderr=_PIPE) as process,
    ):
        output = cast(IO[bytes], process.stdout)
        # a process that has been taken over could ignore its own alarm
        timeout = threading.Timer(TIMEOUT_SECONDS, process.kill)
        timeout.start()
        try:
            _send(file, cast(IO[bytes], process.stdin))
            status, result = output.readline(_MAX_STATUS).strip(), output.read(_MAX_RESULT)
            if len(result) == _MAX_RESULT:
                process.kill()
            process.wait()
            for feature in sandbox.FEATURES.intersection(cast(IO[bytes], process.stderr).read().decode().split()):
                _warn_once(feature)
        except BaseException:
            process.kill()
            raise
        finally:
            timeout.cancel()
    return _result(process.returncode, status, result)


def _result(exit_code: int, status: bytes, result: bytes) -> bytes | None:
    if exit_code in _ENDED_BY_LIMITS:
        raise FileRefused("image-size")
    if exit_code:
        # nothing else of the process is logged, since it could have the content of the file
        error = status.decode() if re.fullmatch(rb"[A-Za-z]+Error", status) else "no exception"
        log.warning("the process that decodes pictures and PDFs has ended with code %d (%s)", exit_code, error)
        raise FileRefused("broken")
    if status in (_SAME, _MADE):
        return result if status == _MADE else None
    if status == _NO_HEIC_DECODER:
        log.warning("a HEIC photo was refused: libheif is missing or has known vulnerabilities; %s", libheif.ADVICE)
        raise NoHeicDecoder
    reason = status.removeprefix(_REFUSED).strip().decode("ascii", "replace")
    raise FileRefused(reason if reason in FAULTS else "broken")


@cache
def _warn_once(missing_feature: str) -> None:
    log.warning(
        "pictures and PDFs are decoded without %s, which this system lacks; see "
        "docs/develop/threats.md#decoding-uploads",
        missing_feature,
    )


def _send(file: IO[bytes], process: IO[bytes]) -> None:
    """Send the bytes of the file to the process. If the process has ended, stop without an error: the caller then finds
    out why it has ended."""
    while piece := file.read(_CHUNK):
        try:
            process.write(piece)
        except BrokenPipeError:
            break
    with suppress(BrokenPipeError):
        process.close()


def _set_resource_limits() -> None:
    """Set the memory and time that the process may use. If it uses more, the operating system ends it, whatever code
    runs in it."""
    with suppress(ValueError):
        # macOS refuses this limit
        resource.setrlimit(resource.RLIMIT_AS, (MAX_MEMORY, MAX_MEMORY))
    resource.setrlimit(resource.RLIMIT_CPU, (CPU_SECONDS, CPU_SECONDS))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    # the process may not write to any file; a pipe does not count as one
    resource.setrlimit(resource.RLIMIT_FSIZE, (0, 0))
    signal.alarm(TIMEOUT_SECONDS)


def _response(task: Task, arguments: list[Any]) -> bytes:
    file = io.BytesIO(sys.stdin.buffer.read())
    try:
        result = task(file, *arguments)
    except NoHeicDecoder:
        return _NO_HEIC_DECODER
    except FileRefused as error:
        return _REFUSED + b" " + error.reason.encode()
    except MemoryError:
        return _REFUSED + b" image-size"
    except OSError, ValueError, SyntaxError, EOFError:
        return _REFUSED + b" broken"
    return _SAME if result is None else _MADE + b"\n" + result


def _enter_sandbox() -> None:
    """Enter the sandbox, and name on the standard error the features that it lacks. Nothing else gets there later."""
    with os.fdopen(os.dup(sys.stderr.fileno()), "w") as report:
        with Path(os.devnull).open("wb") as nowhere:
            os.dup2(nowhere.fileno(), sys.stderr.fileno())
        report.write(" ".join(sandbox.enter()))


def _main(module: str, name: str, arguments: str) -> None:
    _set_resource_limits()
    task = getattr(importlib.import_module(module), name)
    _enter_sandbox()
    output = sys.stdout.buffer
    try:
        output.write(_response(task, json.loads(arguments)))
    except Exception as error:
        output.write(type(error).__name__.encode())
        raise


if __name__ == "__main__":
    _main(*sys.argv[1:])

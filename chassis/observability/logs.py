"""Structured logging: writes log lines as JSON to standard error. Each line has the ids of its request."""

from __future__ import annotations

import logging
import sys
from collections.abc import Iterator
from contextlib import contextmanager, nullcontext, suppress
from json import JSONEncoder
from typing import TextIO

from prometheus_client import Gauge

from chassis.observability import statusz
from chassis.util import request_context
from onehall.contracts.release import VERSION, commit

log = logging.getLogger(__name__)

_build = Gauge("onehall_build_info", "Always 1; the labels name the release that runs", ["version", "commit"])


_encode = JSONEncoder(ensure_ascii=False).encode


class _JsonFormatter(logging.Formatter):
    def __init__(self, process: str) -> None:
        super().__init__()
        self._process = process

    def format(self, record: logging.LogRecord) -> str:
        line = {
            "time": self.formatTime(record),
            "level": record.levelname,
            "process": self._process,
            "logger": record.name,
            "message": record.getMessage(),
            "correlation_id": request_context.correlation_id.get(),
            "traceparent": request_context.traceparent.get(),
        }
        if record.exc_info:
            line["exc_info"] = self.formatException(record.exc_info)
        if record.stack_info:
            line["stack_info"] = record.stack_info
        return _encode(line)


class _Handler(logging.StreamHandler[TextIO]):
    """Writes each line at once, except within `buffered`."""

    def __init__(self, stream: TextIO) -> None:
        super().__init__(stream)
        self.buffer: list[str] | None = None

    def emit(self, record: logging.LogRecord) -> None:
        if self.buffer is None:
            super().emit(record)
            return
        try:
            self.buffer.append(self.format(record))
        except Exception:
            self.handleError(record)


@contextmanager
def buffered() -> Iterator[None]:
    """Write the lines of this `with` block at its end, all at once. Whoever reads the log of a busy process is then
    woken once for many lines. The block must only log: everything else that this process logs during it waits, too."""
    handlers = [each for each in logging.getLogger().handlers if isinstance(each, _Handler) and each.buffer is None]
    for handler in handlers:
        handler.buffer = []
    try:
        yield
    finally:
        for handler in handlers:
            with handler.lock or nullcontext():
                lines, handler.buffer = handler.buffer, None
                # as with single lines, a full disk or a reader that is gone must not fail the work that was done
                with suppress(OSError, ValueError):
                    if lines:
                        handler.stream.write("\n".join((*lines, "")))
                        handler.flush()


def configure(process: str, level: int = logging.INFO) -> None:
    """Begin to write log lines. `process` is the name of this process, such as `cases` or `relay-cases`."""
    statusz.name(process)
    handler = _Handler(sys.stderr)
    handler.setFormatter(_JsonFormatter(process))
    logging.basicConfig(level=level, handlers=[handler], force=True)
    # our lines have none of this, and looking it up takes a third of the time of a line
    logging.logThreads = logging.logProcesses = logging.logMultiprocessing = logging.logAsyncioTasks = False  # type: ignore[attr-defined]
    logging._srcfile = None
    # these loggers write one line for each request, some with its whole URL, and the metrics show the same better
    logging.getLogger("nameko").setLevel(logging.ERROR)
    for noisy in ("amqp", "pika", "aiormq", "aio_pika", "httpx2", "httpcore2", "alembic"):
        logging.getLogger(noisy).setLevel(logging.WARNING)
    _build.labels(VERSION, commit()).set(1)
    log.info("version %s, commit %s starts", VERSION, commit())

"""The lines of a process' log."""

from __future__ import annotations

import errno
import io
import json
import logging
import sys
from collections.abc import Iterator

import pytest

from chassis.observability import logs
from chassis.util import request_context

log = logging.getLogger("services.example")


class Stream(io.StringIO):
    """A log whose reader is woken by each `write`."""

    def __init__(self) -> None:
        super().__init__()
        self.written: list[str] = []

    def write(self, text: str) -> int:
        self.written.append(text)
        return super().write(text)

    def messages(self) -> list[str]:
        return [json.loads(line)["message"] for line in self.getvalue().splitlines()]


@pytest.fixture
def stream(monkeypatch: pytest.MonkeyPatch) -> Iterator[Stream]:
    root = logging.getLogger()
    before, level = list(root.handlers), root.level
    stream = Stream()
    monkeypatch.setattr(sys, "stderr", stream)
    root.handlers.clear()  # otherwise `configure` would close those of pytest
    logs.configure("example")
    stream.written.clear()
    try:
        yield stream
    finally:
        root.handlers[:] = before
        root.setLevel(level)


def test_batched_lines_are_written_at_once_each_with_its_correlation_id(stream: Stream) -> None:
    with logs.buffered():
        for correlation in ("one", "two"):
            request_context.enter(correlation, None)
            log.info("%s is handled", correlation)
        assert stream.written == []
    log.info("later")
    assert len(stream.written) == 2
    assert stream.messages()[-3:] == ["one is handled", "two is handled", "later"]
    ids = [json.loads(line)["correlation_id"] for line in stream.getvalue().splitlines()[-3:]]
    assert ids == ["one", "two", "two"]


def test_exception_loses_no_buffered_line(stream: Stream) -> None:
    def fail() -> None:
        with logs.buffered():
            log.info("before")
            raise LookupError

    with pytest.raises(LookupError):
        fail()
    log.info("after")
    assert stream.messages()[-2:] == ["before", "after"]


def test_log_write_error_is_not_raised(stream: Stream, monkeypatch: pytest.MonkeyPatch) -> None:
    """Otherwise events would count as failed after their transaction was committed."""

    def write(text: str) -> int:
        raise OSError(errno.ENOSPC, "No space left on device")

    with monkeypatch.context() as full:
        full.setattr(stream, "write", write)
        with logs.buffered():
            log.info("lost")
    log.info("after")
    assert stream.messages()[-1] == "after"

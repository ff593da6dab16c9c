"""Writes JSON Lines to a file or a pipe. Each line is written completely or not at all."""

from __future__ import annotations

import io
import json
import os
import stat
from contextlib import suppress
from typing import Final

_MAX_LINE_BYTES: Final = 1_000_000


class Lines:
    """Writes complete lines to a file. If an error leaves a line unfinished, its beginning is removed again. If it
    cannot be removed, the next line still begins on a new line.

    `file` must have no buffer. Python's buffer would keep a line for which the disk had no room, and write it a second
    time together with the next one.
    """

    def __init__(self, file: io.RawIOBase, encoding: str) -> None:
        self._file = file
        self._encoding = encoding
        self._is_new = True
        self._has_begun = False

    def write(self, line: str) -> None:
        """Write one line completely. Raise `OSError` if this was not possible."""
        if self._is_new:
            # do this only when the first event has arrived. Until then, another process may read the queue and write to
            # the same file
            with suppress(OSError):
                self._repair()
            self._is_new = False
        end_of_half = "\n" if self._has_begun else ""
        rest = memoryview(f"{end_of_half}{line}\n".encode(self._encoding))
        written = 0
        try:
            while written < len(rest):
                written += self._file.write(rest[written:]) or 0
        except OSError:
            self._has_begun |= written > 0 and not self._remove(written)
            raise
        self._has_begun = False

    def _repair(self) -> None:
        """Remove an unfinished line at the end of the file, which a killed process may have left. Its event is
        delivered again, because the process did not acknowledge it."""
        descriptor = self._file.fileno()
        if not stat.S_ISREG(os.fstat(descriptor).st_mode):
            return
        end = self._file.seek(0, io.SEEK_END)
        # open the file a second time to read it, because the first one is open only for writing
        with open(f"/dev/fd/{descriptor}", "rb") as readable:  # noqa: PTH123
            readable.seek(max(0, end - _MAX_LINE_BYTES))
            last = readable.read().rpartition(b"\n")[2]
        self._has_begun = bool(last) and not (_is_truncated(last) and self._remove(len(last)))

    def _remove(self, count: int) -> bool:
        """Remove the last `count` bytes of the file, and return whether they were removed. They are not removed if
        another process has written behind them, or if this is no regular file."""
        with suppress(OSError):
            end = self._file.tell()
            if os.fstat(self._file.fileno()).st_size == end:
                self._file.truncate(end - count)
                self._file.seek(end - count)
                return True
        return False


def _is_truncated(line: bytes) -> bool:
    try:
        json.loads(line)
    except ValueError:
        return line.startswith(b"{")
    return False

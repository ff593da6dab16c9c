"""Distinguishes outages, such as a full disk, from errors that an event itself causes. After an outage, the event is
handled normally."""

from __future__ import annotations

import errno
import sqlite3

from onehall.departments.errors import TryLater

_OF_DISKS = frozenset(
    # in this order: the disk is full, the user's quota is used up, the file is larger than a process may write, the
    # disk is read-only, or it does not respond
    (errno.ENOSPC, errno.EDQUOT, errno.EFBIG, errno.EROFS, errno.EIO)
)
_OF_SQLITE = frozenset((sqlite3.SQLITE_FULL, sqlite3.SQLITE_IOERR, sqlite3.SQLITE_READONLY))


def is_outage(error: BaseException | None) -> bool:
    """Return whether a handler's error comes from an outage: it raised `TryLater`, or a file or an SQLite database
    could not be written.

    The errors that caused this error are checked too, because libraries often replace the original error by one of
    their own.
    """
    while error is not None:
        if isinstance(error, TryLater):
            return True
        if isinstance(error, OSError) and error.errno in _OF_DISKS:
            return True
        # the lowest byte of SQLite's error code says what has happened, and the other bytes say in which operation
        if isinstance(error, sqlite3.Error) and getattr(error, "sqlite_errorcode", 0) & 0xFF in _OF_SQLITE:
            return True
        error = error.__cause__
    return False


def reason_of(outage: BaseException) -> str:
    """Return one line with the error and the error that first caused it. A handler may report a bug in its own code as
    an outage, and only the first error shows that."""
    reason, cause = " ".join(str(outage).split()) or type(outage).__name__, outage
    while (found := cause.__cause__ or (None if cause.__suppress_context__ else cause.__context__)) is not None:
        cause = found
    text = " ".join(str(cause).split())
    if cause is outage or (text and text in reason):
        return reason
    return f"{reason} ({': '.join(filter(None, (type(cause).__name__, text)))})"

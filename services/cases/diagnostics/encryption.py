"""Says what is left to do until no file or backup has plaintext, and the keys are safe."""

from __future__ import annotations

from functools import partial

from chassis.db.database import Session
from chassis.diagnostics import encryption_checks
from chassis.diagnostics.findings import Finding, State
from chassis.keys import store
from services.cases.diagnostics import backup_age


def find(session: Session) -> list[Finding]:
    known = store.list_keys(session)
    found = encryption_checks.check_keys("cases", known)
    files = store.find_current(known, "files")
    if files and files.files_left:
        return [*found, Finding(State.NOTE, "files-left", {"count": files.files_left}, next="onehall key reseal")]
    return found + encryption_checks.check_backup(session, partial(backup_age.load_time, session))

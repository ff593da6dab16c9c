"""Says what is left to do until forms, free text and files are encrypted, and their keys are safe."""

from __future__ import annotations

from functools import partial

from chassis.db.database import Session
from chassis.diagnostics import encryption_checks
from chassis.diagnostics.findings import Finding, State
from chassis.keys import store
from services.cases.core.forms import conversion as form_conversion
from services.cases.core.texts import conversion as text_conversion
from services.cases.diagnostics import backup_age


def find(session: Session) -> list[Finding]:
    known = store.list_keys(session)
    own, files = store.find_current(known, "cases"), store.find_current(known, "files")
    if own is None:
        # `cases` of this release has not started yet
        return []
    found = encryption_checks.check_keys("cases", known)
    if files is None:
        found.append(Finding(State.NOTE, "files-key-unset"))
    elif files.files_left:
        found.append(Finding(State.NOTE, "files-left", {"count": files.files_left}, next="onehall key reseal"))
    may_encrypt_texts = store.may_encrypt_texts(session, own)
    if (own.is_needed or may_encrypt_texts) and (count := form_conversion.count_plain(session)):
        found.append(Finding(State.NOTE, "forms-left", {"count": count}))
    elif may_encrypt_texts:
        last_backup = None if files and files.files_left else partial(backup_age.load_time, session)
        found += encryption_checks.check_plaintext("cases", session, text_conversion.count_plain(session), last_backup)
    return found

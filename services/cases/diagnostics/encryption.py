"""Says what is left to do until forms and files are encrypted, and their keys are safe."""

from __future__ import annotations

import os

from chassis.config import demo_mode
from chassis.crypto.key_ids import describe, find_configured
from chassis.db.database import Session
from chassis.diagnostics.findings import Finding, State
from chassis.keys import store
from services.cases.core.forms import conversion

# by standard input, because a container does not see the operator's files
_VERIFY = "onehall key verify - <COPY"


def find(session: Session) -> list[Finding]:
    known = store.list_keys(session)
    forms, files = store.find_current(known, "cases"), store.find_current(known, "files")
    if forms is None:
        # `cases` of this release has not started yet
        return []
    found = []
    wanted = store.select_to_keep(known) | find_configured(os.environ)
    unverified = wanted - {key.ref for key in known if key.is_verified}
    if any(key and key.used_for is None and not key.is_verified for key in (forms, files)):
        found.append(Finding(State.NOTE, "encryption-waits", next=_VERIFY))
    elif unverified and not demo_mode.is_demo():
        found.append(Finding(State.NOTE, "keys-unverified", {"keys": describe(unverified)}, next=_VERIFY))
    if forms.is_needed and (count := conversion.count_plain(session)):
        found.append(Finding(State.NOTE, "forms-left", {"count": count}))
    if files is None:
        found.append(Finding(State.NOTE, "files-key-unset"))
    elif files.files_left:
        found.append(Finding(State.NOTE, "files-left", {"count": files.files_left}, next="onehall key reseal"))
    if lost := [key.ref for key in known if key.is_lost and key.used_for is not None]:
        found.append(Finding(State.NOTE, "keys-lost", {"keys": describe(lost)}))
    return found

"""The file that an office issues with an approval, such as a licence from its own system.

It is an attachment under a reserved document code, so it is checked and stored like all others, and no list of
documents shows it. It is pending until the approval, and immutable afterwards.

Applicants never learn its id.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from onehall.contracts.actors import Actor
from onehall.contracts.errors import ASSIGNMENT, ActionNotAllowed, Fault, InvalidInput, NotPermitted
from onehall.contracts.files import RESULT_DOCUMENT
from services.cases.core import store as case_store
from services.cases.core.locking_and_history import require_case
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import domain, store
from services.cases.documents.attachments.domain import Attachment
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case


def may_read(actor: Actor, case: Case) -> bool:
    """Return whether the actor may read result files that are not issued yet, or no longer valid."""
    return not {states.OFFICER, states.PROGRAM}.isdisjoint(roles.roles_of(actor, case))


def lock_to_change(tx: Transaction, number: str) -> Case:
    """Lock and return an open case whose pending file the actor may change: its assignee, or any of its officers while
    it has none. Raise `NotFound`, `NotPermitted` or `ActionNotAllowed`."""
    case = require_case(case_store.lock_case(tx.session, number) if is_case_number(number) else None, number[:64])
    roles.require_visible(tx.actor, case)
    is_officer = states.OFFICER in roles.roles_of(tx.actor, case)
    if not (is_officer or tx.actor.is_case_system):
        raise NotPermitted("attach")
    if case.status not in states.OPEN:
        raise ActionNotAllowed("attach", case.status)
    if case.assignee != tx.actor.assignee and not (is_officer and case.assignee is None):
        raise NotPermitted("attach", ASSIGNMENT)
    return case


def pending_in(files: Iterable[Attachment]) -> list[Attachment]:
    """Return the complete files that wait for an approval. If several are stored, the last one counts."""
    return [each for each in files if each.document == RESULT_DOCUMENT and each.status != domain.UPLOADING]


def differs_from_shown(tx: Transaction, number: str, shown: str) -> bool:
    """Return whether a colleague has changed the pending file since a page has shown it. An upload does not change the
    case's version. `shown` is the file's id, or empty if the page had none."""
    pending = pending_in(store.list_of_case(tx.session, tx.ciphers.files, number))
    if not pending:
        return bool(shown)
    return pending[-1].id != shown and pending[-1].added_by != tx.actor.subject


def remove_pending(tx: Transaction, number: str) -> None:
    """Remove the file that waits for the approval of a case, if there is one."""
    for each in pending_in(store.list_of_case(tx.session, tx.ciphers.files, lock_to_change(tx, number).number)):
        store.abandon(tx.session, each.id)


def issue(tx: Transaction, number: str, *, is_approved: bool) -> str | None:
    """Make the pending file of a locked case immutable, and return its SHA-256. A refusal discards it.

    Raise `InvalidInput` if the file has not passed its check, so that nobody approves without it by mistake.
    """
    pending = pending_in(store.list_of_case(tx.session, tx.ciphers.files, number))
    file = pending.pop() if pending and is_approved else None
    for each in pending:
        store.abandon(tx.session, each.id)
    if file is None:
        return None
    if file.status != domain.CLEAN:
        raise InvalidInput([Fault(pointer="/file", rule="resultFile", value=file.status)])
    store.move(tx.session, replace(file, document=domain.ISSUED_RESULT), tx.now)
    return file.sha256


def find_issued(tx: Transaction, number: str, sha256: str | None) -> Attachment | None:
    files = reversed(store.list_of_case(tx.session, tx.ciphers.files, number))
    return next((each for each in files if (each.document, each.sha256) == (domain.ISSUED_RESULT, sha256)), None)

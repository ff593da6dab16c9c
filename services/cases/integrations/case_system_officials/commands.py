"""What a department's own system does in the name of an official. It may do what an officer may, on cases that it has.

Each of these actions is also logged as an access to the applicant's data by the official.
"""

from __future__ import annotations

import uuid
from dataclasses import replace
from typing import Any, Final

from chassis.domain.responses.cases import CaseView
from chassis.domain.responses.documents import StoredAttachment
from onehall.contracts import access
from onehall.contracts.errors import SECOND_OFFICER, Fault, InvalidInput, NotPermitted
from services.cases.casework import one_step_decision
from services.cases.casework.applicant_questions import commands as questions
from services.cases.casework.step_records import commands as step_records
from services.cases.core import access_log, store
from services.cases.core.handling import idempotency, notes
from services.cases.core.locking_and_history import require_case
from services.cases.core.second_officer import store as requests
from services.cases.core.second_officer.domain import REOPEN, REVOKE, Request
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import access as attachment_access
from services.cases.documents.attachments import commands as attachments
from services.cases.documents.attachments import store as attachment_store
from services.cases.documents.results import commands as results
from services.cases.integrations.case_system_officials.acting_as_officer import in_name_of
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.permissions import Versions

SECOND: Final = "/confirmed_by"


def act_for_official(
    tx: Transaction,
    number: str,
    action: str,
    official: object,
    *,
    note: object = None,
    details: object = None,
    versions: Versions = None,
    confirmed_by: object = None,
    idempotency_key: str | None = None,
) -> CaseView:
    """Do an action on a case, and return the case. If the system sends a request again that was done, only return the
    case as it is now.

    Whoever reopens an approved case needs `confirmed_by`, a second official. Raise the same errors as for an officer,
    and `IdempotencyKeyReused`.
    """
    official_tx = in_name_of(tx, official)
    if idempotency.is_repeated(tx, idempotency_key, "act", number, action, official, note, details, confirmed_by):
        return one_step_decision.present_after(tx, number, action)
    if confirmed_by is not None and action != REOPEN:
        raise InvalidInput([Fault(pointer=SECOND, rule="additionalProperties", value=False)])
    acting_tx = _confirmed(tx, official_tx, confirmed_by)
    try:
        case = one_step_decision.act_or_decide(acting_tx, number, action, note=note, details=details, versions=versions)
    except NotPermitted as error:
        raise _error_for_system(error) from error
    if acting_tx.asked_by is not None:
        _record_request(acting_tx, number, REOPEN, None, str(note), case["department"], case["region"])
    access_log.log_official_access(official_tx, case["applicant"], number)
    return case


def add_note_for_official(
    tx: Transaction, number: str, words: object, official: object, idempotency_key: str | None = None
) -> None:
    """Add an internal note, which the colleagues read."""
    official_tx = in_name_of(tx, official)
    if not idempotency.is_repeated(tx, idempotency_key, "note", number, words, official):
        case = notes.save_note(official_tx, number, words)
        access_log.log_official_access(official_tx, case.applicant, number)


def save_step_record_for_official(
    tx: Transaction, number: str, step: str, form: object, revision: int | None, official: object
) -> None:
    official_tx = in_name_of(tx, official)
    case = step_records.save(official_tx, number, step, form, revision)
    access_log.log_official_access(official_tx, case.applicant, number)


def ask_for_official(tx: Transaction, official: object, number: str, text: object, key: str | None) -> None:
    official_tx = in_name_of(tx, official)
    questions.ask_applicant(official_tx, number, text, key)
    _log_access(official_tx, number)


def answer_for_official(
    tx: Transaction, official: object, number: str, text: object, question: int | None, key: str | None
) -> None:
    official_tx = in_name_of(tx, official)
    questions.answer_question(official_tx, number, text, question, key)
    _log_access(official_tx, number)


def _log_access(tx: Transaction, number: str) -> None:
    access_log.log_official_access(tx, require_case(store.load_case(tx.session, number), number).applicant, number)


def revoke_result_for_official(
    tx: Transaction,
    number: str,
    reason: object,
    note: object,
    official: object,
    *,
    versions: Versions = None,
    confirmed_by: object = None,
    idempotency_key: str | None = None,
) -> None:
    """Revoke a result. After an approval this needs `confirmed_by`, a second official."""
    official_tx = in_name_of(tx, official)
    if idempotency.is_repeated(tx, idempotency_key, "revoke", number, reason, note, official, confirmed_by):
        return
    acting_tx = _confirmed(tx, official_tx, confirmed_by)
    try:
        case = results.revoke(acting_tx, number, reason, note, versions)
    except NotPermitted as error:
        raise _error_for_system(error) from error
    if acting_tx.asked_by is not None:
        _record_request(acting_tx, number, REVOKE, str(reason), str(note), case.department, case.region)
    access_log.log_official_access(official_tx, case.applicant, number)


def hand_in_for_official(
    tx: Transaction, attachment_id: str, part: str, length: int, official: object, outcome: dict[str, Any] | None = None
) -> StoredAttachment:
    """Save that the whole file of a department's document has arrived, and who has handed it in.

    The parameters are those of `attachments.commands.receive_part`.
    """
    official_tx = in_name_of(tx, official)
    # lock the file before its case, as everybody does
    number = attachment_access.require(tx, attachment_id, for_update=True).number or ""
    # officers may have taken the case back while the file was being uploaded. From now on they wait for this
    # transaction
    case = require_case(store.lock_case(tx.session, number), number)
    roles.require_visible(official_tx.actor, case)
    file = attachments.save_part(tx, attachment_id, 0, part, length, is_last=True, outcome=outcome)
    attachment_store.save_official(tx.session, attachment_id, official_tx.actor.subject)
    access_log.log_official_access(official_tx, case.applicant, number, access.DOCUMENT)
    return file


def _confirmed(tx: Transaction, official_tx: Transaction, confirmed_by: object) -> Transaction:
    """Return the transaction of the action. If a second official has confirmed it, the second is the actor and the
    first is `asked_by`, as for two officers of this platform (`second_officer_confirmation`)."""
    if confirmed_by is None:
        return official_tx
    second = in_name_of(tx, confirmed_by, SECOND)
    if roles.post_of(second.actor.subject) == roles.post_of(official_tx.actor.subject):
        raise InvalidInput([Fault(pointer=f"{SECOND}/id", rule="secondOfficial", value=True)])
    return replace(second, asked_by=official_tx.actor.subject)


def _error_for_system(error: NotPermitted) -> Exception:
    """Return the error for the system. If only the second official is missing, the error points to the field for that
    official."""
    if SECOND_OFFICER not in error.args:
        return error
    return InvalidInput([Fault(pointer=SECOND, rule="required", value=True)])


def _record_request(
    tx: Transaction, number: str, act: str, reason: str | None, note: str, department: str, region: str
) -> None:
    """Save who has asked for the action, for the history that colleagues read."""
    request = Request(str(uuid.uuid4()), number, act, reason, note, str(tx.asked_by), tx.now)
    requests.add_confirmed(tx, request, by=tx.actor.hand, department=department, region=region)

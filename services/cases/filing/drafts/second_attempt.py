"""A second attempt: begins a draft from a case that has ended without an approval.

Nobody records which answer or file was wrong, so silent prefilling takes nothing from such a case. Here the applicant
reads the office's reason, and chooses.
"""

from __future__ import annotations

import uuid
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any, Final

from chassis.domain import for_whom as for_whom_fields
from chassis.domain.responses.second_attempts import ReusableDocument, SecondAttemptDraft, SecondAttemptStart
from onehall.contracts import access
from onehall.contracts.errors import ActionNotAllowed, NotFound
from services.cases.casework import second_attempts
from services.cases.core import access_log
from services.cases.core import store as cases
from services.cases.core.holdings.subject import find_subject
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity.requirement import require_verified
from services.cases.documents.attachments import copied_files
from services.cases.documents.attachments.copied_files import FileToCopy
from services.cases.documents.attachments.views import attachment_view
from services.cases.filing.drafts import commands, for_whom, store
from services.cases.filing.drafts.domain import Draft
from services.cases.filing.drafts.second_attempt_answers import FirstAttempt, copy_answers, read_for_whom
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import correction_history, roles
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.states import COUNTER

_NAMESPACE: Final = uuid.UUID("6f0c1f5e-52b7-4c0b-9d55-3a1c7e84b2d9")


def get_second_attempt(tx: Transaction, number: str) -> SecondAttemptStart:
    """Return the office's reason, and the documents that can be used again. Raise `NotFound` or `ActionNotAllowed`."""
    first = _require_first_attempt(tx, number)
    case = first.case
    draft = commands.lock_draft(tx, _derive_draft_id(case))
    documents: dict[str, ReusableDocument] = {}
    for copy in _list_files(tx, first, draft):
        code = copy.file.document
        document = documents.setdefault(code, ReusableDocument(code=code, name=copy.document_name, files=[]))
        document["files"].append(attachment_view(copy.file))
    is_unchallenged = case.status == "withdrawn" and not correction_history.requests_in(first.history)
    return SecondAttemptStart(
        item_name=tx.catalogue.name_of(case.item),
        ending=second_attempts.describe_ending(tx, case, first.history),
        documents=list(documents.values()),
        is_preselected=is_unchallenged and draft is None,
        had_bank_account=first.subject.account is not None,
        has_draft=draft is not None,
        filed_as=_find_filed(tx, case),
    )


def begin_second_attempt(
    tx: Transaction, number: str, documents: Sequence[str], account: Mapping[str, Any] | None
) -> SecondAttemptDraft:
    """Begin the draft, and return the files of the chosen `documents`. A repeated request changes no answer, and
    returns the files that are still missing. Raise the errors of `get_second_attempt` and `begin_draft`."""
    first = _require_first_attempt(tx, number)
    case = first.case
    draft_id = _derive_draft_id(case)
    store.lock_applicant(tx.session, case.applicant)
    draft = commands.lock_draft(tx, draft_id)
    if draft is None:
        if filed := _find_filed(tx, case):
            return SecondAttemptDraft(draft=draft_id, filed_as=filed, files={})
        require_verified(tx, case.item, account)
        commands.begin_draft(tx, draft_id, case.item, account, is_ahead=True, asks_for_whom=True)
        draft = replace(copy_answers(tx, first, draft_id), begun_from=number)
        store.update(tx.session, tx.ciphers.drafts, draft)
    files = {}
    for copy in _list_files(tx, first, draft):
        if copy.file.document in documents:
            # a draft that was deleted and begun again has the same id
            files[f"{copy.file.id} {draft.created_at.timestamp()}"] = copy.describe_for_gateway()
    return SecondAttemptDraft(draft=draft_id, filed_as=None, files=files)


def _require_first_attempt(tx: Transaction, number: str) -> FirstAttempt:
    loaded = cases.load_with_history(tx, number) if is_case_number(number) else None
    if loaded is None or loaded[0].case.applicant != tx.actor.subject:
        raise NotFound("case", number)
    found, history = loaded
    case = found.case
    roles.require_visible(tx.actor, case)
    if not (second_attempts.has_ended_unapproved(tx, case) and second_attempts.may_apply_again(tx, case)):
        raise ActionNotAllowed("apply_again", case.status)
    access_log.log_access(tx, case, access.CASE, None)
    return FirstAttempt(case, find_subject(tx, found), history)


def _derive_draft_id(case: Case) -> str:
    """Pressing twice begins one draft. The account's id keeps strangers from guessing it."""
    return str(uuid.uuid5(_NAMESPACE, f"{case.applicant} {case.number}"))


def _find_filed(tx: Transaction, case: Case) -> str | None:
    filed = cases.load_filed(tx, case.applicant, _derive_draft_id(case))
    return filed[0].number if filed else None


def _list_files(tx: Transaction, first: FirstAttempt, draft: Draft | None) -> list[FileToCopy]:
    if tx.actor.channel == COUNTER:
        return []
    item = tx.item(draft.item, draft.item_version) if draft else tx.catalogue.get(first.case.item)
    copies = copied_files.list_for_second_attempt(tx, first.case, item, first.fit_answers(item))
    if draft is None:
        return copies
    choice = read_for_whom(tx, first, item).get(for_whom_fields.CHOICE)
    if choice and for_whom.find_last_choice(draft) not in (None, choice):
        return []
    if for_whom.names_another_person(tx, item, draft, first.subject):
        return []
    return copied_files.list_missing(tx, copies, draft.id)

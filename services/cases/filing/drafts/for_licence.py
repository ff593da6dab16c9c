"""Begins an application from the page of a licence, with that licence chosen."""

from __future__ import annotations

import uuid
from collections.abc import Mapping
from itertools import count
from typing import Any

from chassis.domain.responses.licences import LicenceDraft
from onehall.contracts.errors import ActionNotAllowed
from onehall.contracts.questions import conditional_documents, held_licence
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.item_result import ACTS_ON_HELD
from services.cases.core import draft_access
from services.cases.core import store as cases
from services.cases.core.holdings.questions import list_other_questions, list_own_questions
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity.requirement import require_verified
from services.cases.documents.prefilling.licence_answers import list_answers
from services.cases.documents.results.access import require_holder
from services.cases.documents.results.domain import Content, Result
from services.cases.documents.results.licences import choices
from services.cases.filing.drafts import commands, store
from services.cases.filing.drafts.domain import MAX_DRAFTS, Draft
from services.cases.rules.workflow.states import ENDED


def draft_id_for(result: str, item: str, situation: str | None, attempt: int = 0) -> str:
    """Derive the id, so that pressing twice begins one draft. `attempt` counts the applications that have ended."""
    return str(uuid.uuid5(uuid.UUID(result), f"{item} {situation or ''} {attempt}"))


def begin_for_licence(
    tx: Transaction,
    number: str,
    item: str,
    account: Mapping[str, Any] | None,
    situation: str | None = None,
    changes: Mapping[str, Any] | None = None,
) -> LicenceDraft:
    """Begin a draft with what the licence states, and with `changes`. A repeated request returns the same draft, or its
    open case. Raise `ActionNotAllowed` if the service cannot act on the licence, and the errors of `begin_draft`."""
    require_holder(tx.actor)
    offered = tx.catalogue.get_online(item)
    answers = {**(changes or {}), held_licence.QUESTION: number, **_answer_situation(situation)}
    if choices.find_effect(offered, answers) not in ACTS_ON_HELD:
        raise ActionNotAllowed("begin_for_licence", "other-service")
    licence = choices.load_chosen(tx, offered, tx.actor.subject, answers)
    if licence is None or choices.find_obstacle(tx, offered, answers, licence):
        raise ActionNotAllowed("begin_for_licence", "not-held")
    if choices.find_effect(offered, answers) == "renews" and (draft := _find_renewal(tx, offered, number)):
        require_verified(tx, item, account)
        return {"draft": draft, "case": None, "files": []}
    return _begin(tx, licence.result, item, account, situation, answers)


def begin_anew(
    tx: Transaction, held: tuple[Result, Content], item: str, account: Mapping[str, Any] | None, situation: str | None
) -> LicenceDraft:
    """Begin the application for a new licence like this one, in a family that has no renewal."""
    offered = tx.catalogue.get_online(item)
    stated = list_answers(tx, offered, *held)
    if draft := find_same_application(tx, offered, {**stated, **_answer_situation(situation)}):
        require_verified(tx, item, account)
        return {"draft": draft, "case": None, "files": []}
    return _begin(tx, held[0], item, account, situation, _answer_situation(situation), stated)


def _find_renewal(tx: Transaction, item: ServiceItem, number: str) -> str | None:
    """Return a draft that renews this licence. One that was begun at the service has no derived id."""
    for draft in _list_drafts(tx, item):
        if choices.find_effect(item, draft.form) == "renews" and held_licence.find_number(draft.form) == number:
            return draft.id
    return None


def find_same_application(tx: Transaction, item: ServiceItem, answers: Mapping[str, Any]) -> str | None:
    """Return a draft that applies anew for the same person or shop, in a service where no licence is chosen."""
    if item.named_by is None or item.named_by not in answers:
        return None
    compared = [item.named_by, conditional_documents.QUESTION, *list_own_questions(item), *list_other_questions(item)]
    for draft in _list_drafts(tx, item):
        if all(draft.form.get(name) == answers.get(name) for name in compared):
            return draft.id
    return None


def _list_drafts(tx: Transaction, item: ServiceItem) -> list[Draft]:
    limit = MAX_DRAFTS * draft_access.quota_factor_of(tx.actor.subject)
    drafts = store.list_whole(tx.session, tx.ciphers.drafts, tx.actor.subject, limit)
    return [draft for draft in drafts if draft.item == item.code and draft.expires_at > tx.now]


def _answer_situation(situation: str | None) -> dict[str, str]:
    return {conditional_documents.QUESTION: situation} if situation else {}


def _begin(
    tx: Transaction,
    result: Result,
    item: str,
    account: Mapping[str, Any] | None,
    situation: str | None,
    answers: dict[str, Any],
    stated: Mapping[str, Any] | None = None,
) -> LicenceDraft:
    store.lock_applicant(tx.session, result.holder)
    for attempt in count():
        draft = draft_id_for(result.id, item, situation, attempt)
        filed = cases.load_filed(tx, result.holder, draft)
        begun = None if filed else store.load(tx.session, tx.ciphers.drafts, draft, result.holder)
        # the applicant may have chosen another licence since
        if filed is None and (begun is None or _is_same_choice(begun.form, answers)):
            break
        is_open = filed is not None and filed[0].status not in ENDED
        if filed and is_open and _is_same_choice(cases.find_form(tx, filed[0].number) or answers, answers):
            return {"draft": None, "case": filed[0].number, "files": []}
    require_verified(tx, item, account)
    if begun is None:
        commands.begin_draft(tx, draft, item, account, answers, stated=stated)
    return {"draft": draft, "case": None, "files": []}


def _is_same_choice(form: Mapping[str, Any], answers: Mapping[str, Any]) -> bool:
    return held_licence.find_number(form) == held_licence.find_number(answers)

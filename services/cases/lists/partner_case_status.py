"""The status of a case, for the partner that has filed it for somebody."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from chassis.domain.responses.cases import CaseList, StillMissing
from onehall.contracts import access
from onehall.contracts.errors import InvalidInput
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import access_log, store
from services.cases.core.external_references import store as references
from services.cases.core.partners.views import hide_ratings
from services.cases.core.transaction import Transaction
from services.cases.core.views import case_view
from services.cases.documents.requirements.loaders import load_for_case
from services.cases.rules.validation import field_error
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.correction_history import requests_in
from services.cases.rules.workflow.states import AWAITING, ENDED


def list_filed(tx: Transaction, reference: str | None) -> CaseList:
    """Return the case that the partner has filed with this reference, as a list of one. The list is empty if there is
    none.

    `missing` has what the applicant must add, with its name by language and the officer's words. The partner sees no
    answers, no documents and no history. If it reads an officer's words, the access is logged.
    """
    if reference is None:
        raise InvalidInput([field_error("/reference", "required", True)])
    number = references.load(tx.session, str(tx.actor.organisation), [reference]).get(reference)
    case = store.load_case(tx.session, number) if number else None
    if case is None or case.partner != tx.actor.organisation:
        return {"items": [], "next": None}
    missing = list_missing(tx, case)
    if any(each.get("text") for each in missing):
        access_log.log_access(tx, case, access.HISTORY)
    return {"items": [{**hide_ratings(tx, case_view(tx, case)), "missing": missing}], "next": None}


def list_missing(tx: Transaction, case: Case) -> list[StillMissing]:
    """Return what the applicant still has to add to an open case: what staff have asked for, or before that the
    documents that may follow."""
    item = tx.item(case.item, case.item_version)
    if case.status in ENDED:
        return []
    if case.status not in AWAITING:
        return [_named(item, {"document": code}, {}) for code in load_for_case(tx, case).lacking]
    correction_requests = requests_in(store.load_history(tx, case.number))
    left = load_for_case(tx, case, is_for_applicant=True).requested
    requested = [each.to_dict() for each in correction_requests[-1].named] if correction_requests else []
    return [
        _named(item, each, correction_requests[-1].labels)
        for each in requested
        if not each.get("document") or each["document"] in left
    ]


def _named(item: ServiceItem, thing: Mapping[str, Any], labels: Mapping[str, Any]) -> StillMissing:
    """Return a missing thing with the name of its document or field."""
    documents = {each["code"]: each["name"] for each in item.description["documents"]}
    document, key = thing.get("document", ""), thing.get("field", "")
    question = item.form.question(key)
    name = labels.get(document or key) or documents.get(document.partition("--")[0]) or (question and question.title)
    return StillMissing(
        document=document or None, field=key or None, text=thing.get("text"), name=dict(name) if name else None
    )

"""Decides at the approval whether the applicant has something to collect."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from onehall.contracts.collection import COLLECTION_BY_EFFECT, NONE, OUTCOMES, PAYMENT, UNANNOUNCED, Collection
from onehall.contracts.events import CaseApproved, CaseEvent
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.documents.results.composition import Draft
from services.cases.rules.workflow.case import Change


def find_collection(item: ServiceItem, answers: Mapping[str, Any]) -> Collection | None:
    result = item.result
    if result is None:
        return None
    effect = result.effect_for(answers)
    if effect in COLLECTION_BY_EFFECT:
        return COLLECTION_BY_EFFECT[effect]
    if effect == "pays" or (result.form == "payment" and result.collection != "at-approval"):
        return PAYMENT
    if "delivery" in item.added_questions and answers.get("delivery") == "post":
        # The office has promised a paper, so the case must wait in its worklist even after a download.
        return UNANNOUNCED
    # a record filing grants nothing, but may have a receipt on paper
    is_plain = effect == "decides" and result.form != "record"
    if effect == "ends" or is_plain or result.collection == "none":
        return NONE
    if result.collection == "announced" and "counter" in item.procedure.delivery:
        return UNANNOUNCED
    return None


def add_collection(item: ServiceItem, draft: Draft, approval: Change) -> Change:
    collection = find_collection(item, draft.basis.answers)
    # an import cannot tell whether there is a paper, but an officer who enters an amount knows what is granted
    # (an item's own amount may also be one that the applicant owes)
    edits = draft.entries.edits
    if item.is_generated and draft.basis.approval.effect is None and edits and edits.payment:
        collection = PAYMENT
    return end_with(approval, collection)


def end_with(approval: Change, collection: Collection | None) -> Change:
    if collection in OUTCOMES:
        approval = _name_outcome(approval, OUTCOMES[collection])
    return replace(approval, case=replace(approval.case, collection=collection))


def _name_outcome(approval: Change, outcome: str) -> Change:
    events: list[CaseEvent] = []
    for event in approval.events:
        if isinstance(event, CaseApproved):
            events.append(replace(event, outcome=outcome))
        else:
            events.append(event)
    return replace(approval, events=tuple(events))

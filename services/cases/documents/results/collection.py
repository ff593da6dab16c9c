"""Decides at the approval whether the applicant has something to collect."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from onehall.contracts.collection import (
    COLLECTION_BY_EFFECT,
    NONE,
    OUTCOMES,
    PAYMENT,
    POST,
    TO_SEND,
    UNANNOUNCED,
    Collection,
)
from onehall.contracts.events import CaseApproved, CaseEvent
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.city.cross_region.city_directory import Places
from services.cases.city.cross_region.contacts import is_collected_elsewhere
from services.cases.documents.results.composition import Draft
from services.cases.rules.workflow.case import Case, Change


def find_collection(item: ServiceItem, answers: Mapping[str, Any]) -> Collection | None:
    result = item.result
    if result is None:
        return None
    effect = result.effect_for(answers)
    if effect in COLLECTION_BY_EFFECT:
        return COLLECTION_BY_EFFECT[effect]
    if effect == "pays" or (result.form == "payment" and result.collection != "at-approval"):
        return PAYMENT
    if has_chosen_post(answers):
        return POST
    # a record filing grants nothing, but may have a receipt on paper
    is_plain = effect == "decides" and result.form != "record"
    if effect == "ends" or is_plain or result.collection == "none":
        return NONE
    if result.collection == "announced" and "counter" in item.procedure.delivery:
        return UNANNOUNCED
    return None


def has_chosen_post(answers: Mapping[str, Any]) -> bool:
    return bool(answers.get("delivery") == "post")


def asks_for_delivery(item: ServiceItem) -> bool:
    """Only a paper can be collected or posted, so the question promises one, even if it is left unanswered."""
    return "delivery" in item.form.questions


def route_to_hall(places: Places, item: ServiceItem, case: Case, collection: Collection | None) -> Collection | None:
    """A paper that is ready at the approval is ready at the deciding office, and not at the hall of another region."""
    if collection is not None or "counter" not in item.procedure.delivery or not is_collected_elsewhere(places, case):
        return collection
    result = item.result
    is_printed_at_hall = result is None or (result.is_electronic and result.form != "certificate")
    return None if is_printed_at_hall else TO_SEND


def add_collection(places: Places, item: ServiceItem, draft: Draft, approval: Change) -> Change:
    collection = find_collection(item, draft.basis.answers)
    # an import cannot tell whether there is a paper, but an officer who enters an amount knows what is granted
    # (an item's own amount may also be one that the applicant owes)
    edits = draft.entries.edits
    if item.is_generated and draft.basis.approval.effect is None and edits and edits.payment:
        collection = PAYMENT
    approval = replace(approval, case=replace(approval.case, has_paper=asks_for_delivery(item)))
    return end_with(approval, route_to_hall(places, item, approval.case, collection))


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

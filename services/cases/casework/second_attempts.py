"""Which cases a second attempt can begin from, and what its readers learn about the first."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from chassis.domain.case_outcome import UNAPPROVED
from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.second_attempts import BegunFrom, Ending
from chassis.util.timestamps import time_view
from onehall.contracts.errors import NotPermitted
from services.cases.core import store
from services.cases.core.route_check import require_route
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow import correction_history, roles
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.outcome import find_outcome
from services.cases.rules.workflow.requested_names import list_requested

_ENDING_EVENTS: Final = {
    "refused": "case.refused",
    "not_accepted": "case.not-accepted",
    "withdrawn": "case.withdrawn",
    "lapsed": "case.lapsed",
}
ANSWER_EVENTS: Final = ("case.corrected", "case.supplied")


def add_to_case(tx: Transaction, file: CaseFile, found: store.LoadedCase) -> None:
    if tx.actor.subject == found.case.applicant:
        file["may_apply_again"] = may_apply_again(tx, found.case)
    elif found.begun_from:
        file["begun_from"] = describe_begun_from(tx, found.begun_from)


def has_ended_unapproved(tx: Transaction, case: Case) -> bool:
    return find_outcome(case, tx.now) in UNAPPROVED


def may_apply_again(tx: Transaction, case: Case) -> bool:
    """Return whether the actor can begin from this case once it `has_ended_unapproved`."""
    actor = tx.actor
    if actor.subject != case.applicant or not actor.is_page or actor.channel == "kiosk":
        return False
    if case.joint or case.partner or case.reopened_at or case.item not in tx.catalogue:
        return False
    item = tx.catalogue.get(case.item)
    if not item.is_online or item.is_joint or (item.automatic and item.automatic.is_listed):
        return False
    try:
        roles.require_mandate_for(actor, item.code)
        roles.require_audience(actor, item.description["audience"])
        require_route(tx.catalogue, actor, item)
    except NotPermitted:
        return False
    return True


def describe_begun_from(tx: Transaction, number: str) -> BegunFrom:
    case = store.load_case(tx.session, number)
    if case is None or not roles.roles_of(tx.actor, case):
        return BegunFrom(number=number, may_open=False, ending=None)
    history = store.load_history(tx, number)
    ending = describe_ending(tx, case, history)
    return BegunFrom(number=number, may_open=True, ending=ending)


def describe_ending(tx: Transaction, case: Case, history: Sequence[store.Entry]) -> Ending | None:
    outcome = str(find_outcome(case, tx.now) or case.status)
    entries = [entry for entry in history if entry.event == _ENDING_EVENTS.get(outcome)]
    if not entries:
        return None
    ending = Ending(outcome=outcome, at=time_view(entries[-1].at), reason=None, requested=[])
    if outcome in ("refused", "not_accepted"):
        ending["reason"] = entries[-1].note
    elif request := _find_unanswered_request(history):
        ending["reason"] = request.note
        item = tx.item(case.item, case.item_version)
        for thing in list_requested(item.description, request.details or {}):
            if thing["name"] or thing["text"] != request.note:
                ending["requested"].append(thing)
    return ending


def _find_unanswered_request(history: Sequence[store.Entry]) -> store.Entry | None:
    undone = correction_history.undone_in(history)
    for entry in history[::-1]:
        if entry.event in correction_history.REQUESTS:
            return entry
        if entry.event in ANSWER_EVENTS and entry.sequence not in undone:
            break
    return None

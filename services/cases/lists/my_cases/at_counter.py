"""What a clerk can do for the person at the counter: their open cases and drafts, each with its next step."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any, Final

from chassis.domain.responses.offers import OFFER
from chassis.domain.responses.tasks import QUESTION, STEP
from onehall.contracts.collection import NOTHING_TO_COLLECT
from services.cases.casework.progress import store as progress
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import clerk_reach
from services.cases.core import store as case_store
from services.cases.core.duplicate_claims.queries import find_repeated
from services.cases.core.transaction import Transaction
from services.cases.core.views import due_view, promise_view
from services.cases.documents.attachments.domain import printed_in
from services.cases.documents.requirements.loaders import load_for_cases
from services.cases.documents.results.photos import REQUESTED, list_states
from services.cases.lists.my_cases import store
from services.cases.lists.my_cases.queries import limits_of, list_offers_and_drafts, whose_of
from services.cases.rules.workflow import permissions, roles, states
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.correction_history import requests_in
from services.cases.rules.workflow.tasks import list_tasks

ACCEPT: Final = "accept"
TAKE: Final = "take"
"""The next step if the person brings the documents that an office has requested."""
CORRECT: Final = "correct"
"""The next step if an office has requested more than documents: the form has to be filled in again."""
DELIVER: Final = "deliver"
PRINT: Final = "print"
"""The next step if the result can only be downloaded: the clerk prints it."""
PHOTO: Final = "photo"
"""The next step if the photo is missing that the certificate shows: the clerk takes it."""
ANSWER: Final = "answer"
"""The next step if an office has asked the person a question."""
WAIT: Final = "wait"
GO_ON: Final = "draft"

_ORDER: Final = (DELIVER, PRINT, TAKE, CORRECT, ANSWER, PHOTO, ACCEPT, OFFER, GO_ON, WAIT)

MAX_UNDER_WAY: Final = 20


def get_counter(tx: Transaction) -> list[dict[str, Any]]:
    """Return the person's cases and drafts with the next step for each: `{"next", "item", "item_name", "on", …}`.

    Steps that can be finished at once come first. In each entry:

    - `number` names a case, and `draft` a draft.
    - `next` is a step that the clerk may do in their own name. The action itself checks that again.
    - `papers` are the documents that the clerk needs for the step.
    - `can_print` says that a result may have to be printed before it is handed over.
    - `step` names a step of the person that the clerk can confirm for them, in the version `sequence` of the case.
    - `repeats` are other cases with the same answers, if the next step is to accept the case.

    Raise `NotPermitted` for everybody but a clerk who acts for somebody at a counter.
    """
    clerk = roles.clerk_at(tx.actor)
    found = store.read_by_state(tx, whose_of(tx.actor), limits_of(tx, MAX_UNDER_WAY), 0)
    named = {row["number"]: row["named"] for part in ("ready", "awaited", "under_way") for row in found[part]}
    here = tx.acting_as(clerk)
    ready = list(case_store.load_cases(tx.session, [row["number"] for row in found["ready"]]).values())
    awaited = [store.case_of(row) for row in found["awaited"]]
    under_way = [store.case_of(row) for row in found["under_way"]]
    clerk_reach.remember_lookup(tx.session, here.actor, [*ready, *awaited, *under_way], tx.now)
    unfiled = list_offers_and_drafts(tx, whose_of(tx.actor), found)
    entries = [
        *_results(here, ready),
        *_awaited(here, awaited),
        *_under_way(here, under_way),
        *({**todo, "next": todo["kind"]} for todo in unfiled if not todo.get("is_withdrawn")),
    ]
    entries = [{"named": named.get(each.get("number"))} | each for each in entries]
    return sorted(entries, key=lambda each: _ORDER.index(TAKE if "step" in each else each["next"]))


def _results(tx: Transaction, cases: Sequence[Case]) -> Iterable[dict[str, Any]]:
    for case in cases:
        item = tx.item(case.item, case.item_version)
        can_print = "download" in item.procedure.delivery
        if case.collection in NOTHING_TO_COLLECT:
            yield _entry(tx, case, PRINT)
        elif "counter" in item.procedure.delivery and _may(tx, case, item, "deliver"):
            yield _entry(tx, case, DELIVER) | {"can_print": can_print}
        elif can_print:
            yield _entry(tx, case, PRINT)


def _awaited(tx: Transaction, cases: Sequence[Case]) -> Iterable[dict[str, Any]]:
    requests = progress.list_requests(tx.session, [case.number for case in cases])
    for case in cases:
        item = tx.item(case.item, case.item_version)
        for task in list_tasks(case):
            if task["kind"] == STEP:
                yield _step_entry(tx, case, item)
            elif task["kind"] == QUESTION:
                yield _entry(tx, case, ANSWER)
            else:
                yield _request_entry(tx, case, item, requests.get(case.number, ())) | {"on": task["due_on"]}


def _step_entry(tx: Transaction, case: Case, item: ServiceItem) -> dict[str, Any]:
    step = {"step": item.awaited_name(case.step, case.status), "sequence": case.sequence}
    if item.procedure.step(case.step, case.status).in_person:
        step["is_visit"] = True
    elif item.procedure.step(case.step, case.status).takes_files:
        step["step_with_files"] = case.step
    return _entry(tx, case, WAIT) | step | {"due": due_view(case)}


def _request_entry(tx: Transaction, case: Case, item: ServiceItem, history: Sequence[Any]) -> dict[str, Any]:
    correction_requests = requests_in(history)
    named = correction_requests[-1].named if correction_requests else ()
    documents = correction_requests[-1].documents if correction_requests else []
    # the photo that a certificate shows has to be a file, so it cannot just be ticked
    is_printed = printed_in(item.description) in documents
    is_documents_only = bool(documents) and all(each.document for each in named) and not is_printed
    return _entry(tx, case, TAKE if is_documents_only else CORRECT, item, documents)


def _under_way(tx: Transaction, cases: Sequence[Case]) -> Iterable[dict[str, Any]]:
    items = {case.number: tx.item(case.item, case.item_version) for case in cases}
    photos = {number: printed_in(item.description) for number, item in items.items()}
    to_check = [case for case in cases if case.status == states.SUBMITTED or photos[case.number]]
    lacking = {number: checklist.lacking for number, checklist in load_for_cases(tx, to_check).items()}
    to_accept = [case for case in cases if _may(tx, case, items[case.number], "accept")]
    repeated = find_repeated(tx, to_accept)
    # An API client may have handed in a PDF for the photo's document, which then does not lack.
    photo_states = list_states(tx, [case for case in cases if photos[case.number] not in lacking.get(case.number, ())])
    for case in cases:
        due = promise_view(case, tx.calendars.of(case.region), tx.now)
        photo = photos[case.number]
        is_requested = photo_states.get(case.number) == REQUESTED
        if photo is not None and (is_requested or photo in lacking.get(case.number, ())):
            yield _entry(tx, case, PHOTO, items[case.number], [photo]) | {"due": due}
            continue
        next_step = ACCEPT if case in to_accept else WAIT
        documents = lacking.get(case.number, []) if next_step == ACCEPT else []
        more = {"due": due, "repeats": repeated.get(case.number, [])}
        yield _entry(tx, case, next_step, items[case.number], documents) | more


def _may(tx: Transaction, case: Case, item: ServiceItem, action: str) -> bool:
    return permissions.is_allowed(tx.actor, case, action, item.procedure.at(case.department), ())


def _entry(
    tx: Transaction, case: Case, next_step: str, item: ServiceItem | None = None, documents: Iterable[str] = ()
) -> dict[str, Any]:
    names = {each["code"]: each["name"] for each in item.description.get("documents", ())} if item else {}
    return {
        "next": next_step,
        "number": case.number,
        "item": case.item,
        "item_name": tx.catalogue.name_of(case.item),
        "status": case.status,
        "on": None,
        "papers": [
            {"code": code, "name": names.get(code) or names.get(code.partition("--")[0], code)} for code in documents
        ],
    }

"""What a clerk can do for the person at the counter: their open cases and drafts, each with its next step."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Final

from chassis.domain.responses.my_cases import CaseAtCounter, CounterEntry, ExternalAtCounter, TodoAtCounter
from chassis.domain.responses.offers import OFFER
from chassis.domain.responses.result_paper import READY, TO_POST, TO_SEND, UNDER_WAY
from chassis.domain.responses.tasks import QUESTION, STEP
from onehall.contracts.collection import NOTHING_TO_COLLECT
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import clerk_reach
from services.cases.core import store as case_store
from services.cases.core.duplicate_claims.queries import find_repeated
from services.cases.core.external_cases.views import describe_row
from services.cases.core.transaction import Transaction
from services.cases.core.views import due_view, promise_view
from services.cases.documents.attachments.domain import printed_in
from services.cases.documents.requirements.checklist import Checklist
from services.cases.documents.requirements.loaders import load_for_cases
from services.cases.documents.requirements.ways import Category
from services.cases.documents.results.photos import REQUESTED, list_states
from services.cases.lists.my_cases import store
from services.cases.lists.my_cases.queries import limits_of, list_offers_and_drafts, whose_of
from services.cases.rules.workflow import permissions, roles, states
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.correction_history import REQUESTS, Request, requests_in
from services.cases.rules.workflow.result_paper import locate_paper
from services.cases.rules.workflow.tasks import list_tasks

ACCEPT: Final = "accept"
TAKE: Final = "take"
"""The next step if the person brings the documents that an office has requested."""
CORRECT: Final = "correct"
"""The next step if ticking the documents is not enough: an office has requested answers, or has sent back a file."""
DELIVER: Final = "deliver"
PRINT: Final = "print"
"""The next step if the result can only be downloaded: the clerk prints it."""
PHOTO: Final = "photo"
"""The next step if the photo is missing that the certificate shows: the clerk takes it."""
ANSWER: Final = "answer"
"""The next step if an office has asked the person a question."""
WAIT: Final = "wait"
GO_ON: Final = "draft"
EXTERNAL: Final = "external"
"""Another site handles the case, so the clerk can only show its report."""

_ORDER: Final = (DELIVER, PRINT, TAKE, CORRECT, ANSWER, PHOTO, ACCEPT, OFFER, GO_ON, WAIT, EXTERNAL)

MAX_UNDER_WAY: Final = 20


def get_counter(tx: Transaction) -> list[CounterEntry]:
    """Return the person's cases and drafts with the next step for each.

    Steps that can be finished at once come first. Raise `NotPermitted` for everybody but a clerk who acts for somebody
    at a counter.
    """
    clerk = roles.clerk_at(tx.actor)
    found = store.read_at_counter(tx, whose_of(tx.actor), limits_of(tx, MAX_UNDER_WAY))
    named = {row["number"]: row["named"] for part in ("ready", "awaited", "under_way") for row in found[part]}
    here = tx.acting_as(clerk)
    ready = list(case_store.load_cases(tx.session, [row["number"] for row in found["ready"]]).values())
    awaited = [store.case_of(row) for row in found["awaited"]]
    under_way = [store.case_of(row) for row in found["under_way"]]
    clerk_reach.remember_lookup(tx.session, here.actor, [*ready, *awaited, *under_way], tx.now)
    checklists = load_for_cases(here, [*awaited, *(case for case in under_way if _may_lack_documents(here, case))])
    unfiled = list_offers_and_drafts(tx, whose_of(tx.actor), found)
    entries: list[CounterEntry] = []
    for case in (
        *_results(here, ready),
        *_awaited(here, awaited, checklists),
        *_under_way(here, under_way, checklists),
    ):
        case["named"] = named[case["number"]]
        entries.append(case)
    entries += [TodoAtCounter(**todo, next=todo["kind"]) for todo in unfiled if not todo.get("is_withdrawn")]
    external = [describe_row(tx, row) for row in found["external"][:MAX_UNDER_WAY]]
    entries += [ExternalAtCounter(**row, next=EXTERNAL, named=None) for row in external]
    return sorted(entries, key=lambda each: _ORDER.index(TAKE if "step" in each else each["next"]))


def _results(tx: Transaction, cases: Sequence[Case]) -> Iterable[CaseAtCounter]:
    for case in cases:
        item = tx.item(case.item, case.item_version)
        can_print = "download" in item.procedure.delivery
        state = locate_paper(case, item.procedure)
        if state == READY and _may(tx, case, item, "deliver"):
            yield _entry(tx, case, DELIVER) | {"can_print": can_print}
        elif state in (TO_SEND, UNDER_WAY, TO_POST):
            yield _entry(tx, case, PRINT) | {"paper_state": state}
        elif can_print or case.collection in NOTHING_TO_COLLECT:
            yield _entry(tx, case, PRINT)


def _awaited(tx: Transaction, cases: Sequence[Case], checklists: Mapping[str, Checklist]) -> Iterable[CaseAtCounter]:
    histories = case_store.load_histories(tx, [case.number for case in cases]) if cases else {}
    for case in cases:
        item = tx.item(case.item, case.item_version)
        for task in list_tasks(case):
            if task["kind"] == STEP:
                yield _step_entry(tx, case, item)
            elif task["kind"] == QUESTION:
                yield _entry(tx, case, ANSWER)
            else:
                entry = _request_entry(tx, case, item, histories[case.number], checklists[case.number])
                yield entry | {"on": task["due_on"]}


def _step_entry(tx: Transaction, case: Case, item: ServiceItem) -> CaseAtCounter:
    entry = _entry(tx, case, WAIT)
    entry["step"] = item.awaited_name(case.step, case.status)
    entry["sequence"] = case.sequence
    entry["due"] = due_view(case)
    step = item.procedure.step(case.step, case.status)
    if step.in_person:
        entry["is_visit"] = True
    elif step.takes_files:
        entry["step_with_files"] = case.step
    return entry


def _request_entry(
    tx: Transaction, case: Case, item: ServiceItem, history: Sequence[Any], checklist: Checklist
) -> CaseAtCounter:
    rows = [row for row in history if row.event in REQUESTS]
    if not rows:
        return _entry(tx, case, CORRECT)
    request = requests_in(rows)[-1]
    entry = _entry(tx, case, TAKE if _can_tick(item, request, checklist) else CORRECT, item, request.documents)
    reasons = (rows[-1].details or {}).get("reasons", {})
    texts = {missing.document: missing.text for missing in request.named}
    for paper in entry["papers"]:
        paper["reason"] = reasons.get(paper["code"])
        paper["text"] = texts[paper["code"]]
    entry["note"] = rows[-1].note
    return entry


def _can_tick(item: ServiceItem, request: Request, checklist: Checklist) -> bool:
    """Return whether one press answers the request, because the papers themselves are all that it asks for."""
    if not request.documents or not all(missing.document for missing in request.named):
        return False
    # The photo that a certificate shows has to be a file. Without a new scan, the officer would have only the old one.
    needs_file = {printed_in(item.description)}
    for line in checklist.lines:
        if any(way.category is Category.UPLOADED for way in line.recorded):
            needs_file.add(line.code)
    return needs_file.isdisjoint(request.documents)


def _may_lack_documents(tx: Transaction, case: Case) -> bool:
    return case.status == states.SUBMITTED or bool(printed_in(tx.item(case.item, case.item_version).description))


def _under_way(tx: Transaction, cases: Sequence[Case], checklists: Mapping[str, Checklist]) -> Iterable[CaseAtCounter]:
    items = {case.number: tx.item(case.item, case.item_version) for case in cases}
    photos = {number: printed_in(item.description) for number, item in items.items()}
    lacking = {number: checklist.lacking for number, checklist in checklists.items()}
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
        entry = _entry(tx, case, next_step, items[case.number], documents)
        yield {**entry, "due": due, "repeats": repeated.get(case.number, [])}


def _may(tx: Transaction, case: Case, item: ServiceItem, action: str) -> bool:
    return permissions.is_allowed(tx.actor, case, action, item.procedure.at(case.department), ())


def _entry(
    tx: Transaction, case: Case, next_step: str, item: ServiceItem | None = None, documents: Iterable[str] = ()
) -> CaseAtCounter:
    names = {each["code"]: each["name"] for each in item.description.get("documents", ())} if item else {}
    return {
        "next": next_step,
        "number": case.number,
        "item": case.item,
        "item_name": tx.catalogue.name_of(case.item),
        "named": None,
        "status": case.status,
        "on": None,
        "papers": [
            {"code": code, "name": names.get(code) or names.get(code.partition("--")[0], code)} for code in documents
        ],
    }

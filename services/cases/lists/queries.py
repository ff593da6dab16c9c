"""Lists of cases: checks which cases the reader may see, applies their filters, and returns one page."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import replace
from datetime import date
from typing import Any, Final

from rapidfuzz import fuzz, process

from chassis.domain.responses.cases import CaseList, CaseRow
from chassis.util.pagination import cursor_after, decode, require_limit
from onehall.contracts import typed
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotPermitted
from services.cases.casework import joint_case_file
from services.cases.core.beneficiary_name import read_name
from services.cases.core.external_references import store as references
from services.cases.core.handling import assignable_officers
from services.cases.core.region_filter import area_of
from services.cases.core.texts.tokenizer import tokenize
from services.cases.core.transaction import Transaction
from services.cases.core.views import case_view
from services.cases.documents.results import number_blind_index, photos
from services.cases.lists import filters, number_search, partner_case_status, store
from services.cases.lists.filters import LIMIT, Filters
from services.cases.lists.store import Scope, SearchMatches
from services.cases.reports.findings import case_details
from services.cases.rules.case_number import is_case_number
from services.cases.rules.validation import field_error
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case

MAX_ITEMS: Final = 50
"""The limit for items that match the words of a search. Further matches are ignored."""

_MAX_SUGGESTIONS: Final = 100
_NUMBER_BEGINS: Final = re.compile(r"\d{4,18}")


def list_cases(
    tx: Transaction,
    cursor: str | None,
    limit: int | None,
    asked: Mapping[str, Any] | None = None,
    name: str | None = None,
) -> CaseList:
    """List cases: citizens get their own, officers and API clients their department's, clerks their hall's.

    `asked` has the filters by their names in the API's query. `name` is an officer's own, which colleagues read.
    """
    size = require_limit(limit)
    list_filters = filters.read(asked)
    if tx.actor.is_partner:
        return partner_case_status.list_filed(tx, list_filters.reference)
    if tx.actor.is_case_system and list_filters.assigned == "me" and list_filters.handler is None:
        # a system also has cases that other departments have passed to its own
        list_filters = replace(list_filters, handler=tx.actor.department)
    after = decode(cursor, is_date_and_number if list_filters.sort == LIMIT else is_case_number)
    assignable_officers.remember(tx)
    if roles.is_staff(tx.actor):
        assignable_officers.save_name(tx, name)
    scope = scope_of(tx.actor, list_filters)
    found = find(tx, scope, list_filters, with_notes=roles.is_staff(tx.actor))
    named: dict[str, str | None] = {}
    if "applicant" in scope.columns:
        own = store.list_named_cases(tx.session, scope, list_filters, found, after, size + 1)
        rows = [case for case, _ in own]
        for case, source in own[:size]:
            named[case.number] = read_name(tx, source)
    else:
        rows = store.list_cases(tx.session, scope, list_filters, found, after, size + 1)
    if not rows:
        _require_known_items(tx, list_filters)
    view = _row_view(tx, rows[:size], named, list_filters)
    following = cursor_after(rows, size, lambda case: store.key_of(list_filters, case))
    return CaseList(items=[view(case) for case in rows[:size]], next=following)


def _row_view(
    tx: Transaction, rows: list[Case], named: Mapping[str, str | None], list_filters: Filters
) -> Callable[[Case], CaseRow]:
    """Load in bulk what the reader gets with these cases, and return the function that makes the row of one."""
    joint_views = joint_case_file.brief_views(tx, rows)
    is_for_staff = roles.is_staff(tx.actor) or tx.actor.is_case_system
    names = assignable_officers.names_of(tx, (case.assignee for case in rows))
    photo_states = photos.list_states(tx, rows) if tx.actor.is_case_system else {}
    finding = list_filters.found if roles.is_staff(tx.actor) else None
    details = case_details.list_details(tx, finding, rows) if finding else {}

    def view(case: Case) -> CaseRow:
        shown: CaseRow = {**case_view(tx, case), "joint_case": joint_views.get(case.joint or "")}
        if name := named.get(case.number):
            shown["named"] = name
        if case.number in details:
            shown["finding"] = details[case.number]
        if case.number in photo_states:
            shown["photo"] = photo_states[case.number]
        return {**shown, **assignable_officers.assigned_view(case, tx.actor, names)} if is_for_staff else shown

    return view


def _require_known_items(tx: Transaction, list_filters: Filters) -> None:
    """Raise `InvalidInput` for an unknown item, so that a misspelt code does not look like an item without cases."""
    unknown = [code for code in list_filters.item if code not in tx.catalogue]
    if unknown:
        codes = [item.code for item in tx.catalogue.all()]
        # difflib would take seconds for thousands of official codes
        near = [code for code, *_ in process.extract(unknown[0], codes, scorer=fuzz.ratio, limit=5, score_cutoff=50)]
        raise InvalidInput([field_error("/item", "known", near or codes[:_MAX_SUGGESTIONS])])


def scope_of(actor: Actor, list_filters: Filters) -> Scope:
    """Return whose cases the actor may list.

    Raise `NotPermitted` if the actor has no list, or uses a filter that is only for staff.
    """
    columns = _visible_to(actor)
    if list_filters.assigned is not None and not (roles.is_staff(actor) or actor.is_case_system):
        raise NotPermitted("list_cases")
    if list_filters.found is not None and not columns and actor.has_role(states.OFFICER):
        # a clerk sees the cases of all departments, but a finding counts those of the officer's own
        columns = {"department": actor.department or ""}
    if list_filters.found is not None and "department" not in columns:
        raise NotPermitted("list_cases")
    require_order(list_filters, columns)
    if not columns:
        return Scope(columns, actor, is_of_hall=roles.is_clerk_of_hall(actor))
    return Scope(columns, actor, area_of(actor) if "department" in columns else None)


def require_order(list_filters: Filters, columns: Mapping[str, Any]) -> None:
    """Raise `InvalidInput` for sorting by deadline without a department, because no index has this order for all
    cases."""
    if list_filters.sort == LIMIT and not columns and not (list_filters.department or list_filters.handler):
        raise InvalidInput([field_error("/department", "required", True)])


def _visible_to(actor: Actor) -> dict[str, str]:
    """Return the columns and values that limit the list to cases that the actor may see."""
    if actor.mandate is not None:
        return {"applicant": actor.subject}
    if roles.is_api_client(actor):
        if not (actor.department and actor.has_scope("cases")):
            raise NotPermitted("list_cases")
        return {"department": actor.department}
    is_officer = actor.has_role(states.OFFICER)
    if actor.has_role(states.CLERK) and not (is_officer and actor.lacks_hall):
        return {}
    if is_officer:
        return {"department": actor.department or ""}
    if not actor.subject:
        raise NotPermitted("list_cases")
    return {"applicant": actor.subject}


def find(tx: Transaction, scope: Scope, list_filters: Filters, *, with_notes: bool) -> SearchMatches | None:
    """Return the items and cases that match the search words, or None if there are no words.

    The words match names of items in either script, the beginning or the last digits of a case number, the whole number
    that a department's system or a partner has for the case, and for staff also internal notes and the numbers that a
    result prints. They match nothing else that applicants wrote, and never who they are.
    """
    if list_filters.reference is not None:
        return SearchMatches(numbers=tuple(references.find_cases(tx.session, list_filters.reference)))
    if list_filters.q is None:
        return None
    ending = number_search.find_ending(tx, list_filters.q, scope.columns.get("applicant"), scope.department)
    printed = number_blind_index.find_cases(tx, list_filters.written or list_filters.q) if with_notes else ()
    theirs = (*references.find_cases(tx.session, list_filters.written or list_filters.q), *printed, *ending)
    digits = typed.digits(list_filters.q)
    if _NUMBER_BEGINS.fullmatch(digits):
        whole = len(digits) == 18
        return SearchMatches(numbers=(*theirs, digits) if whole else theirs, prefix="" if whole else digits)
    named = (tx.catalogue.search(list_filters.q).items, tx.catalogue.search_withdrawn(list_filters.q))
    # guides that were never open, and items of other departments, must not crowd out those with the reader's cases
    filed = ([item for item in found if "form" in item.description or not item.is_generated] for found in named)
    ranked = (sorted(found, key=lambda item: scope.department not in item.departments) for found in filed)
    items = tuple(item.code for found in ranked for item in found[:MAX_ITEMS])
    words = tokenize(list_filters.q) if with_notes else []
    noted = store.find_noted(tx, words, scope) if words else ()
    return SearchMatches(items, (*theirs, *noted))


def is_date_and_number(key: str) -> bool:
    day, _, number = key.partition(" ")
    try:
        return is_case_number(number) and (not day or bool(date.fromisoformat(day)))
    except ValueError:
        return False

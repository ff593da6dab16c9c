"""Lists of cases: checks which cases the reader may see, applies their filters, and returns one page."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from difflib import get_close_matches
from typing import Any, Final

from chassis.util.pagination import decode, page, require_limit
from contracts import typed
from contracts.actors import Actor
from contracts.errors import InvalidInput, NotPermitted
from contracts.regions import area_of
from services.cases.beneficiary_name import list_named
from services.cases.case_number import is_case_number
from services.cases.casework import staff
from services.cases.casework.tokenizer import words_of
from services.cases.joint import queries as joint
from services.cases.lists import filters, number_search, partners, store
from services.cases.lists.filters import LIMIT, Wanted
from services.cases.lists.store import Found, Scope
from services.cases.references import store as references
from services.cases.results import photos, printed_numbers
from services.cases.transaction import Transaction
from services.cases.validation import fault
from services.cases.views import case_view
from services.cases.workflow import roles, states
from services.cases.workflow.case import Case

MOST_ITEMS: Final = 50
"""The limit for items that match the words of a search. Further matches are ignored."""

_MOST_NAMED: Final = 100
_NUMBER_BEGINS: Final = re.compile(r"\d{4,18}")


def list_cases(
    tx: Transaction,
    cursor: str | None,
    limit: int | None,
    asked: Mapping[str, Any] | None = None,
    name: str | None = None,
) -> dict[str, Any]:
    """List cases: citizens get their own, officers and API clients their department's, clerks all.

    `asked` has the filters by their names in the API's query. `name` is an officer's own, which colleagues read.
    """
    size = require_limit(limit)
    what = filters.read(asked)
    if tx.actor.is_partner:
        return partners.list_filed(tx, what.reference)
    if tx.actor.is_case_system and what.assigned == "me" and what.handler is None:
        # a system also has cases that other departments have passed to its own
        what = replace(what, handler=tx.actor.department)
    after = decode(cursor, is_date_and_number if what.sort == LIMIT else is_case_number)
    staff.remember(tx)
    if roles.is_staff(tx.actor):
        staff.save_name(tx, name)
    scope = scope_of(tx.actor, what)
    found = find(tx, scope, what, with_notes=roles.is_staff(tx.actor))
    rows = store.list_cases(tx.session, scope, what, found, after, size + 1)
    if not rows:
        _require_known_items(tx, what)
    joint_views = joint.brief_views(tx, rows[:size])
    is_for_staff = roles.is_staff(tx.actor) or tx.actor.is_case_system
    named = list_named(tx, [case.number for case in rows[:size]]) if "applicant" in scope.columns else {}
    names = staff.names_of(tx, (case.assignee for case in rows))
    photo_states = photos.list_states(tx, rows[:size]) if tx.actor.is_case_system else {}

    def view(case: Case) -> dict[str, Any]:
        shown = case_view(case, tx.catalogue) | {"joint_case": joint_views.get(case.joint or "")}
        shown |= {"named": named[case.number]} if case.number in named else {}
        shown |= {"photo": photo_states[case.number]} if case.number in photo_states else {}
        return shown | (staff.assigned_view(case, tx.actor, names) if is_for_staff else {})

    return page(rows, size, key=lambda case: store.key_of(what, case), view=view)


def _require_known_items(tx: Transaction, what: Wanted) -> None:
    """Raise `InvalidInput` for an unknown item, so that a misspelt code does not look like an item without cases."""
    codes = [item.code for item in tx.catalogue.all()]
    unknown = [code for code in what.item if code not in tx.catalogue]
    if unknown:
        near = get_close_matches(unknown[0], codes, n=5, cutoff=0.5)
        raise InvalidInput([fault("/item", "known", near or codes[:_MOST_NAMED])])


def scope_of(actor: Actor, what: Wanted) -> Scope:
    """Return whose cases the actor may list.

    Raise `NotPermitted` if the actor has no list, or uses a filter that is only for staff.
    """
    columns = _seen_by(actor)
    if what.assigned is not None and not (roles.is_staff(actor) or actor.is_case_system):
        raise NotPermitted("list_cases")
    if what.found is not None and not columns and actor.has_role(states.OFFICER):
        # a clerk sees the cases of all departments, but a finding counts those of the officer's own
        columns = {"department": actor.department or ""}
    if what.found is not None and "department" not in columns:
        raise NotPermitted("list_cases")
    require_order(what, columns)
    return Scope(columns, actor.hand, area_of(actor) if "department" in columns else None)


def require_order(what: Wanted, columns: Mapping[str, Any]) -> None:
    """Raise `InvalidInput` for sorting by deadline without a department, because no index has this order for all
    cases."""
    if what.sort == LIMIT and not columns and not (what.department or what.handler):
        raise InvalidInput([fault("/department", "required", True)])


def _seen_by(actor: Actor) -> dict[str, str]:
    """Return the columns and values that limit the list to cases that the actor may see."""
    if actor.mandate is not None:
        common = {"applicant": actor.subject, "item": actor.mandate.item, "number": actor.mandate.case}
        return {name: value for name, value in common.items() if value is not None}
    if roles.is_program(actor):
        if not (actor.department and actor.has_scope("cases")):
            raise NotPermitted("list_cases")
        return {"department": actor.department}
    if actor.has_role(states.CLERK):
        return {}
    if actor.has_role(states.OFFICER):
        return {"department": actor.department or ""}
    if not actor.subject:
        raise NotPermitted("list_cases")
    return {"applicant": actor.subject}


def find(tx: Transaction, scope: Scope, what: Wanted, *, with_notes: bool) -> Found | None:
    """Return the items and cases that match the search words, or None if there are no words.

    The words match names of items in either script, the beginning or the last digits of a case number, the whole number
    that a department's system or a partner has for the case, and for staff also internal notes and the numbers that a
    result prints. They match nothing else that applicants wrote, and never who they are.
    """
    if what.reference is not None:
        return Found(numbers=tuple(references.find_cases(tx.session, what.reference)))
    if what.q is None:
        return None
    ending = number_search.find_ending(tx.session, what.q, scope.columns.get("applicant"), scope.department)
    printed = printed_numbers.find_cases(tx, what.written or what.q) if with_notes else ()
    theirs = (*references.find_cases(tx.session, what.written or what.q), *printed, *ending)
    digits = typed.digits(what.q)
    if _NUMBER_BEGINS.fullmatch(digits):
        whole = len(digits) == 18
        return Found(numbers=(*theirs, digits) if whole else theirs, prefix="" if whole else digits)
    items = tuple(item.code for item in tx.catalogue.search(what.q).items[:MOST_ITEMS])
    words = words_of(what.q) if with_notes else []
    noted = store.find_noted(tx.session, words, scope.department) if words else ()
    return Found(items, (*theirs, *noted))


def is_date_and_number(key: str) -> bool:
    day, _, number = key.partition(" ")
    try:
        return is_case_number(number) and (not day or bool(date.fromisoformat(day)))
    except ValueError:
        return False

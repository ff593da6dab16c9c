"""What staff see of consultations: on the page of the case, and in the worklist of those who are asked."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import date, datetime
from typing import Any

from chassis.domain.department_filter import department_values
from chassis.domain.responses.casework import OpinionForm, OpinionView
from chassis.domain.responses.worklist import OpinionRequest, WorkRow, WorkRows
from chassis.domain.working_days import Calendar, add_days, day_of
from chassis.util.pagination import cursor_after, decode, require_limit
from chassis.util.timestamps import time_view
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed, NotFound, NotPermitted
from services.cases.casework.consultations import store as consultations
from services.cases.casework.consultations.commands import ASK, is_for, latest_day, may_ask, may_end
from services.cases.casework.consultations.domain import DEFAULT_DAYS, Opinion
from services.cases.core import draft_access, store
from services.cases.core.authorization_sql import conflict_values
from services.cases.core.handling.advisers import list_advisers
from services.cases.core.region_filter import area_of
from services.cases.core.transaction import Transaction
from services.cases.core.views import case_view
from services.cases.rules import validation
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import answer_changes, roles, states
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.deadlines import answer_day


def get_request_form(tx: Transaction, number: str) -> OpinionForm:
    """Return the data for the page on which an officer asks for an opinion. Raise the errors of `commands.ask`."""
    case = store.load_case(tx.session, number) if is_case_number(number) else None
    if case is None:
        raise NotFound("case", str(number)[:64])
    roles.require_visible(tx.actor, case)
    if not may_ask(tx.actor, case):
        raise NotPermitted(ASK) if case.status in states.OPEN else ActionNotAllowed(ASK, case.status)
    known, latest = list_advisers(tx, case), latest_day(tx, case)
    return {
        "case": case_view(tx, case),
        "day_unit": tx.item(case.item, case.item_version).procedure.unit,
        "colleagues": known.colleagues,
        "departments": known.departments,
        "until": _default_day(case, tx.calendars.of(case.region), tx.now).isoformat(),
        "latest": latest.isoformat() if latest else None,
    }


def _default_day(case: Case, calendar: Calendar, now: datetime) -> date:
    """Return the last day for an opinion that the page offers. It is not after the last day of the case. If that is
    over, it is the next working day."""
    today, last = day_of(now), answer_day(case, calendar, now)
    usual = add_days(calendar, today, DEFAULT_DAYS)
    if last is None:
        return usual
    return min(usual, last) if last >= today else add_days(calendar, today, 1)


def list_for(tx: Transaction, case: Case) -> list[Opinion]:
    """Return the questions about a case that the reader may see. Its staff see all of them with their answers, and
    those who are asked see their own."""
    parts = roles.roles_of(tx.actor, case)
    if not {*states.STAFF, states.ADVISER} & set(parts):
        return []
    listed = consultations.list_of_case(tx, case.number)
    return [each for each in listed if states.ADVISER not in parts or is_for(tx.actor, case, each)]


def people_in(listed: Collection[Opinion]) -> list[str]:
    """Return everybody who has asked, was asked or has answered."""
    named = (who for each in listed for who in (each.asked_by, each.officer, each.ended_by))
    return [who for who in named if who]


def opinion_view(
    actor: Actor, case: Case, opinion: Opinion, names: Mapping[str, str], history: Sequence[Any]
) -> OpinionView:
    """Return one question as staff see it. It has only the names of the reader's colleagues."""
    is_open = opinion.outcome is None
    given_at = opinion.ended_at if opinion.answer else None
    return {
        "id": opinion.id,
        "question": opinion.question,
        "until": opinion.until.isoformat(),
        "asked_at": time_view(opinion.asked_at),
        "asked_by": names.get(opinion.asked_by),
        "asked_from": opinion.asked_from,
        "is_own": opinion.asked_by == actor.hand,
        "department": opinion.department,
        "officer": names.get(opinion.officer or ""),
        "is_for_me": opinion.officer == actor.hand,
        "outcome": opinion.outcome,
        "answer": opinion.answer,
        "ended_at": time_view(opinion.ended_at),
        "ended_by": names.get(opinion.ended_by or ""),
        "answers_since": answer_changes.compare_since(history, given_at) if given_at else None,
        "may_give": is_open and is_for(actor, case, opinion),
        "may_end": is_open and may_end(actor, case, opinion),
    }


def list_waiting(tx: Transaction, cursor: str | None, limit: int | None) -> WorkRows:
    """List the cases on which the officer is asked for an opinion, the one that is due first at the top."""
    size, after = require_limit(limit), decode(cursor, _is_key)
    day, _, last = (after or "").partition(" ")
    position = (date.fromisoformat(day), last) if after else None
    rows = consultations.list_waiting(tx, whose(tx), position, size + 1)
    items: list[WorkRow] = []
    for opinion, case in rows[:size]:
        request = OpinionRequest(
            until=opinion.until.isoformat(), asked_from=opinion.asked_from, is_for_me=bool(opinion.officer)
        )
        items.append({**case_view(tx, case), "opinion": request})
    return WorkRows(items=items, next=cursor_after(rows, size, lambda row: f"{row[0].until} {row[0].id}"))


def whose(tx: Transaction) -> dict[str, Any]:
    """Return the values of `store.FOR_ME`."""
    me = conflict_values(tx.actor)
    return {**department_values(tx.actor), "area": area_of(tx.actor), **me}


def _is_key(key: str) -> bool:
    day, _, last = key.partition(" ")
    return validation.is_day(day) and draft_access.parse_id(last) is not None

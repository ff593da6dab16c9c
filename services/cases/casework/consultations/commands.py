"""The use cases of consultations: an officer asks for an opinion, whoever is asked gives it, and questions end.

The case and its clock stay as they are, and so does who has it. While a question is open, `Case.advisers` lets those
who are asked read the case.
"""

from __future__ import annotations

import uuid
from dataclasses import replace
from datetime import date, timedelta
from typing import Any, Final

from chassis.db import job_scheduler
from chassis.db.job_scheduler import Due
from chassis.domain.working_days import add_days, day_of, end_of
from chassis.messaging import outbox
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed, Fault, InvalidInput, NotFound, NotPermitted
from onehall.contracts.events import OpinionEnded, OpinionGiven, OpinionMissed, OpinionWanted, WorkNotice
from services.cases.casework.consultations import store
from services.cases.casework.consultations.domain import ENDED, GIVEN, MAX_DAYS, MAX_OPEN, MISSED, Opinion, advisers_in
from services.cases.core import locking_and_history
from services.cases.core import store as cases
from services.cases.core.handling import assignable_officers
from services.cases.core.handling.advisers import list_advisers
from services.cases.core.transaction import Transaction
from services.cases.rules import validation
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case, Change
from services.cases.rules.workflow.deadlines import answer_day

ASK: Final = "ask_for_opinion"
GIVE: Final = "give_opinion"
END: Final = "end_opinion"

DEADLINE_EVENT: Final = "opinion-day"
"""The name of the scheduled events that end questions after their last day. Their keys are the ids of the questions."""


def may_ask(actor: Actor, case: Case) -> bool:
    """Return whether the actor works on this open case as an officer, and nobody else has it."""
    is_here = states.OFFICER in roles.roles_of(actor, case) and actor.works_for(case.handled_by, case.region, case.item)
    is_officers = roles.is_staff(actor) and actor.program is None
    return is_here and is_officers and case.status in states.OPEN and case.assignee in (None, actor.hand)


def ask(tx: Transaction, number: str, to: object, question: object, until: object, name: str | None = None) -> str:
    """Ask a colleague or a department (`to`) about a case, and return the id of the question. The same question again
    changes nothing.

    `until` is the last day for the answer. `name` is the officer's own, which colleagues read. Raise `NotFound`,
    `NotPermitted`, `ActionNotAllowed` or `InvalidInput`.
    """
    assignable_officers.remember(tx)
    assignable_officers.save_name(tx, name)
    case = _lock(tx, number)
    if not may_ask(tx.actor, case):
        raise NotPermitted(ASK) if case.status in states.OPEN else ActionNotAllowed(ASK, case.status)
    party = _party(tx, case, to)
    question_text, last = _require_text(question, "/question"), _last_day(tx, case, until)
    open_questions = _open(tx, case)
    same = next((each for each in open_questions if each.party == roles.party_of(*party)), None)
    if same is not None and same.question == question_text:
        return same.id
    if same is not None or len(open_questions) >= MAX_OPEN:
        error_args = ("/to", "asked", True) if same else ("/to", "maxItems", MAX_OPEN)
        raise InvalidInput([validation.field_error(*error_args)])
    about = (str(uuid.uuid4()), case.number, question_text, last, tx.actor.hand, str(tx.actor.department), tx.now)
    opinion = Opinion(*about, *party)
    store.add(tx, opinion)
    _update_read_access(tx, case, [*open_questions, opinion])
    job_scheduler.at(tx.session, end_of(last), DEADLINE_EVENT, opinion.id, {"number": case.number})
    _notify(tx, OpinionWanted, case, opinion.department, opinion.officer)
    return opinion.id


def _party(tx: Transaction, case: Case, to: object) -> tuple[str, str | None]:
    """Return the department that is asked, and its officer if only one is."""
    known = list_advisers(tx, case)
    if to in known.departments:
        return str(to), None
    if any(each["subject"] == to for each in known.colleagues):
        return str(tx.actor.department), str(to)
    raise InvalidInput([Fault(pointer="/to", rule="enum", value=known.departments)])


def _require_text(text: object, pointer: str) -> str:
    cleaned = validation.require_text(text, pointer, validation.MAX_NOTE)
    if cleaned is None:
        raise InvalidInput([validation.field_error(pointer, "required", True)])
    return cleaned


def latest_day(tx: Transaction, case: Case) -> date | None:
    """Return the latest day on which an opinion can be due: the case's own last day. Return None if that day is over or
    the clock is stopped, because the officer must still be able to ask."""
    last = answer_day(case, tx.calendars.of(case.region), tx.now)
    return last if last is not None and last >= day_of(tx.now) else None


def _last_day(tx: Transaction, case: Case, until: object) -> date:
    """Return the last day for an answer. If the given day is a day off, it is the next working day, but never a day
    after `latest_day`."""
    if not validation.is_day(until):
        raise InvalidInput(
            [validation.field_error("/until", "format" if until else "required", "date" if until else True)]
        )
    day, today, calendar = date.fromisoformat(str(until)), day_of(tx.now), tx.calendars.of(case.region)
    latest = latest_day(tx, case)
    # an opinion can only be due today if the case is
    if day < today or (day == today and today != latest):
        raise InvalidInput([validation.field_error("/until", "future", True)])
    if latest is not None and day > latest:
        raise InvalidInput([validation.field_error("/until", "withinLimit", latest.isoformat())])
    if day > today + timedelta(days=MAX_DAYS):
        raise InvalidInput([validation.field_error("/until", "withinDays", MAX_DAYS)])
    return min(add_days(calendar, day, 0), latest or date.max)


def give(tx: Transaction, number: str, opinion: str, answer: object, name: str | None = None) -> None:
    """Answer a question. The same answer again changes nothing.

    Raise `ActionNotAllowed` if the question has ended. The officer who was asked may have lost access to the case by
    then.
    """
    assignable_officers.remember(tx)
    assignable_officers.save_name(tx, name)
    case = locking_and_history.require_case(locking_and_history.lock(tx.session, number), str(number)[:64])
    found = _find(tx, case, opinion)
    if not _is_to(tx.actor, case, found) or (found.outcome is None and not is_for(tx.actor, case, found)):
        roles.require_visible(tx.actor, case)
        raise NotPermitted(GIVE)
    answer_text = _require_text(answer, "/answer")
    if (found.outcome, found.ended_by, found.answer) == (GIVEN, tx.actor.hand, answer_text):
        return
    if found.outcome is not None:
        raise ActionNotAllowed(GIVE, found.outcome)
    store.end(tx, found, GIVEN, tx.now, tx.actor.hand, answer_text)
    _update_read_access(tx, case, _open(tx, case))
    if found.officer is None:
        # the other officers of the department need not answer any more
        _notify_adviser(tx, case, found)
    _notify_of_end(tx, OpinionGiven, case, found)


def end(tx: Transaction, number: str, opinion: str) -> None:
    """Take a question back. Whoever has asked may do so, and whoever works on the case. A question that has ended stays
    as it is."""
    case = _lock(tx, number)
    found = _find(tx, case, opinion)
    if not may_end(tx.actor, case, found):
        raise NotPermitted(END)
    if found.outcome is None:
        store.end(tx, found, ENDED, tx.now, tx.actor.hand, None)
        _update_read_access(tx, case, _open(tx, case))
        _notify_adviser(tx, case, found)


def is_for(actor: Actor, case: Case, opinion: Opinion) -> bool:
    """Return whether the actor can answer this open question."""
    return _is_to(actor, case, opinion) and roles.is_adviser(actor, case)


def _is_to(actor: Actor, case: Case, opinion: Opinion) -> bool:
    """Return whether this officer is asked, or is in the department that is."""
    is_officer = roles.is_staff(actor) and actor.has_role(states.OFFICER)
    return is_officer and actor.works_for(opinion.department, case.region) and opinion.officer in (None, actor.hand)


def may_end(actor: Actor, case: Case, opinion: Opinion) -> bool:
    is_officer = states.OFFICER in roles.roles_of(actor, case)
    return is_officer and (opinion.asked_by == actor.hand or may_ask(actor, case))


def expire(tx: Transaction, due: Due) -> None:
    """End a question whose last day is over, and notify whoever needs to know."""
    case = locking_and_history.lock_or_reschedule(tx, due.data["number"], DEADLINE_EVENT, due)
    if case is None:
        return
    found = next((each for each in _open(tx, case) if each.id == due.key), None)
    if found is None or case.status in states.ENDED:
        # a stored case may have ended with its questions still open
        follow(tx, case)
        return
    store.end(tx, found, MISSED, tx.now, None, None)
    _update_read_access(tx, case, _open(tx, case))
    _notify_adviser(tx, case, found)
    _notify_of_end(tx, OpinionMissed, case, found)


def follow(tx: Transaction, case: Case) -> None:
    """End the open questions of a case that has ended. The case must be locked."""
    if case.status in states.ENDED:
        for opinion in store.end_all(tx, case.number, tx.now):
            _notify_adviser(tx, case, opinion)


def _lock(tx: Transaction, number: str) -> Case:
    case = locking_and_history.require_case(locking_and_history.lock(tx.session, number), str(number)[:64])
    roles.require_visible(tx.actor, case)
    return case


def _open(tx: Transaction, case: Case) -> list[Opinion]:
    return [each for each in store.list_of_case(tx, case.number) if each.outcome is None]


def _find(tx: Transaction, case: Case, opinion: object) -> Opinion:
    found = next((each for each in store.list_of_case(tx, case.number) if each.id == opinion), None)
    if found is None:
        roles.require_visible(tx.actor, case)
        raise NotFound("opinion", str(opinion)[:64])
    return found


def _update_read_access(tx: Transaction, case: Case, opinions: list[Opinion]) -> None:
    """Give read access to the advisers of these open questions, and remove it from all other advisers.

    The case keeps its version, because what officers have read is still true.
    """
    advisers = advisers_in(opinions)
    if advisers != case.advisers:
        cases.save_change(tx, Change(replace(case, advisers=advisers), (), tx.actor))


def _notify_adviser(tx: Transaction, case: Case, opinion: Opinion) -> None:
    """Notify whoever was asked that the question has ended, unless they have ended it themselves."""
    if opinion.officer != tx.actor.hand:
        _notify(tx, OpinionEnded, case, opinion.department, opinion.officer)


def _notify_of_end(tx: Transaction, event: type[WorkNotice], case: Case, opinion: Opinion) -> None:
    """Notify the officer who has the case now, because they decide it. If nobody has it, notify whoever has asked."""
    if case.officer is None:
        _notify(tx, event, case, opinion.asked_from, opinion.asked_by)
    else:
        _notify(tx, event, case, case.handled_by, case.officer)


def _notify(tx: Transaction, event: type[WorkNotice], case: Case, department: str, account: str | None) -> None:
    about: dict[str, Any] = {"number": case.number, "item": case.item, "region": case.region}
    notice = event(notice=str(uuid.uuid4()), department=department, account=account or "-", **about)
    actor = tx.actor.as_staff(states.OFFICER) if roles.is_staff(tx.actor) else locking_and_history.as_platform(tx.actor)
    outbox.add(tx.session, notice, sequence=1, actor=actor)

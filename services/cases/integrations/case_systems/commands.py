"""Supervisors choose which system gets the cases of a service item, and officers take cases back from it.

A system may have thousands of open cases. The first ones change hands in the RPC itself, so that officers see the
effect at once, and a scheduled event continues with the others.
"""

from __future__ import annotations

import uuid
from datetime import timedelta
from typing import Any, Final

from chassis.db import job_scheduler
from chassis.db.job_scheduler import Due
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted
from onehall.contracts.regions import area_of
from services.cases.catalogue import store as catalogue
from services.cases.catalogue.cache import POLL_SECONDS
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import bulk_store
from services.cases.core import store as cases
from services.cases.core.handling import assignable_officers
from services.cases.core.signing.case_systems import announce_choice, can_assign_to_system, can_give_open_cases
from services.cases.core.transaction import Transaction
from services.cases.integrations.case_systems import store
from services.cases.integrations.case_systems.officer_scope import own_items, scope_of
from services.cases.lists.bulk_assignment import change_by
from services.cases.lists.worklist import require_officer
from services.cases.rules.validation import field_error
from services.cases.rules.workflow.action_context import Details
from services.cases.rules.workflow.case import Case, Change
from services.cases.rules.workflow.states import OFFICER, SUPERVISOR

MOVE: Final = "cases-of-system"
"""The name of the scheduled event that continues giving cases to a system, or taking them back."""
BATCH_SIZE: Final = 50
"""How many cases one transaction may lock."""
_RETRY_DELAY: Final = timedelta(seconds=1)
_PROPAGATION_DELAY: Final = timedelta(seconds=2 * POLL_SECONDS)
"""How long another process may still give new cases to a system that officers no longer want."""
_MAX_ITEMS: Final = 1_000


def choose_system(tx: Transaction, items: object, system: str | None, with_open: bool = False) -> dict[str, Any]:
    """Let a system get the new cases of these items. None stands for the officers.

    `with_open` also gives it the open cases on which nobody works. Return how many have been `moved`, and whether there
    are `more`, which follow in the next seconds. Only supervisors may choose, and only a system that serves the regions
    of the items and has called before.
    """
    require_officer(tx.actor)
    if not tx.actor.has_role(SUPERVISOR):
        raise NotPermitted("choose_system")
    chosen = _own_items(tx, items)
    if system is None:
        store.end_choice(tx.session, list(chosen))
    else:
        known = _require_system(tx, system)
        if any(not known.serves(item.region) for item in chosen.values()):
            raise InvalidInput([field_error("/system", "systemRegion", True)])
        if with_open and not can_give_open_cases(tx, chosen.values()):
            raise InvalidInput([field_error("/open", "openBySigner", True)])
        announce_choice(tx, chosen.values(), system)
        store.choose(tx.session, list(chosen), system)
    catalogue.increment_revision(tx.session)
    if system is None or not with_open:
        return {"moved": 0, "more": False}
    return _move(tx, str(uuid.uuid4()), {"system": system, "items": list(chosen)})


def take_back_cases(tx: Transaction, system: str) -> dict[str, Any]:
    """Take all open cases back from a system, so that officers can work on them. It gets no new ones, either, until a
    supervisor chooses it again.

    An officer at a region's hall takes back the cases of that region. Return the same as `choose_system`.
    """
    require_officer(tx.actor)
    _require_system(tx, system)
    store.end_choice(tx.session, [item.code for item in own_items(tx)], system)
    catalogue.increment_revision(tx.session)
    bulk_store.forget_system(tx.session, scope_of(tx.actor), system)
    return _move(tx, f"{system} {area_of(tx.actor) or ''}", {"system": system, "began": tx.now.isoformat()})


def continue_moving(tx: Transaction, due: Due) -> None:
    """Move the next cases, in the name of the officer who has begun this."""
    who = due.data["by"]
    by = Actor(
        who["subject"],
        client="",
        roles=(OFFICER,),
        department=who["department"],
        region=who["region"],
        successors=tx.places.successors,
    )
    _move(tx.acting_as(by), due.key, due.data)


def _own_items(tx: Transaction, codes: object) -> dict[str, ServiceItem]:
    if not isinstance(codes, list) or not codes:
        raise InvalidInput([field_error("/items", "required", True)])
    if len(codes) > _MAX_ITEMS:
        raise InvalidInput([field_error("/items", "maxItems", _MAX_ITEMS)])
    own = {item.code: item for item in own_items(tx)}
    if not own.keys() >= set(map(str, codes)):
        raise InvalidInput([field_error("/items", "known", sorted(own)[:100])])
    return {code: own[code] for code in codes}


def _require_system(tx: Transaction, system: str) -> catalogue.ChosenSystem:
    """Return a system that has called for the officer's department."""
    for row in store.list_systems(tx.session, scope_of(tx.actor)):
        if row.subject == system:
            return catalogue.ChosenSystem(system, str(tx.actor.department), row.area, row.township)
    raise NotFound("system", str(system)[:64])


def _move(tx: Transaction, key: str, job: dict[str, Any]) -> dict[str, Any]:
    """Assign the next batch of unassigned cases of `items` to the `system`. Without items, take the next batch of cases
    back from it.

    A case that somebody has locked is tried again later. Items for which the system is no longer chosen are left out.
    After taking cases back, this checks once more for those that have reached the system since then (`is_last`).
    """
    system, items, after, is_left = job["system"], job.get("items"), job.get("after", ""), job.get("is_left", False)
    began, is_last = job.get("began"), job.get("is_last", False)
    who = scope_of(tx.actor)
    if items is None:
        numbers = store.list_held(tx.session, who, system, after, BATCH_SIZE, began if is_last else None)
    else:
        items = store.list_still_chosen(tx.session, items, system)
        numbers = store.list_free(tx.session, who, items, after, BATCH_SIZE)
    moved = 0
    for number in numbers:
        case = cases.try_lock_case(tx.session, number)
        is_left = is_left or case is None
        change = _change(tx, case, system, is_given=items is not None) if case is not None else None
        if change is not None:
            cases.save_change(tx, change)
            moved += 1
    has_more = len(numbers) == BATCH_SIZE
    by = {"subject": tx.actor.subject, "department": tx.actor.department, "region": tx.actor.region}
    next_job = {"system": system, "items": items, "by": by, "began": began, "is_last": is_last}
    if has_more:
        job_scheduler.at(tx.session, tx.now, MOVE, key, next_job | {"after": numbers[-1], "is_left": is_left})
    elif is_left:
        job_scheduler.at(tx.session, tx.now + _RETRY_DELAY, MOVE, key, next_job)
    elif began and not is_last:
        job_scheduler.at(tx.session, tx.now + _PROPAGATION_DELAY, MOVE, key, next_job | {"is_last": True})
    return {"moved": moved, "more": has_more or is_left}


def _change(tx: Transaction, case: Case, system: str, *, is_given: bool) -> Change | None:
    if not is_given:
        return change_by(tx, case, "release") if case.assignee == system else None
    if case.assignee is not None or not can_assign_to_system(tx, case):
        return None
    change = change_by(tx, case, "assign", Details(to=system))
    try:
        return assignable_officers.assigned_to_colleague(tx, change) if change is not None else None
    except InvalidInput:
        # the case has moved to a region that the system does not serve
        return None

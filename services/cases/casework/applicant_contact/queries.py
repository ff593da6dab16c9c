"""Gives the contact details that belong to a case to the officer who calls, and to the one who prints a letter."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import Final

from chassis.domain.audit_log import DataAccess, Viewer, record_all
from chassis.domain.responses.case_file import CallView
from onehall.contracts import access
from onehall.contracts.actors import Actor
from onehall.contracts.errors import Fault, InvalidInput, NotPermitted
from onehall.contracts.events import DataViewed
from services.cases.core import contact_details, store
from services.cases.core.joint_parts import store as joint_cases
from services.cases.core.transaction import Transaction
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import call_tasks, roles, states, undelivered_request_hold
from services.cases.rules.workflow.case import Case

MAX_CASES: Final = 100


def call_view(tx: Transaction, case: Case) -> CallView | None:
    """Return what the reader needs to reach the applicant. Return None unless the case waits for this, and the reader
    works on it."""
    is_held = undelivered_request_hold.is_held(case)
    about = call_tasks.find_open(case)
    if not (is_held or about) or not roles.may_work_on(tx.actor, case):
        return None
    found = contact_details.load(tx, [case])[case.number]
    if about and not is_held:
        return CallView(
            reach=undelivered_request_hold.UNREACHED, about=about, phone=found.phone, postal_address=found.postal
        )
    return CallView(reach=str(case.reach), phone=found.phone, postal_address=found.postal)


def list_postal_addresses(tx: Transaction, numbers: Sequence[str], printer: Mapping[str, str | None]) -> dict[str, str]:
    """Return the postal addresses that belong to these cases, for letters that the officer `printer` prints now. The
    access log of each applicant names this officer."""
    require_sender(tx.actor, numbers)
    valid = [number for number in numbers if is_case_number(number)]
    first_parts = joint_cases.map_first_parts(tx.session, valid)
    case_numbers = {number: first_parts.get(number, number) for number in valid}
    cases = store.load_cases(tx.session, set(case_numbers.values()))
    found = {
        number: each.postal for number, each in contact_details.load(tx, list(cases.values())).items() if each.postal
    }
    viewer = Viewer(str(printer["subject"]), states.OFFICER, access.DELIVERY)
    data_accesses = [
        DataAccess(viewer, cases[number].applicant, access.CONTACT, number, access.DELIVERY) for number in found
    ]
    if data_accesses:
        record_all(tx.session, DataViewed, replace(tx.actor, department=printer["department"]), data_accesses, tx.now)
    return {asked: found[number] for asked, number in case_numbers.items() if number in found}


def require_sender(actor: Actor, numbers: Collection[str]) -> None:
    """Raise `NotPermitted` for everybody but the platform's own process that sends messages, and `InvalidInput` for too
    many cases."""
    if not actor.has_scope("contacts") or actor.subject != actor.client:
        raise NotPermitted("reach_applicants")
    if len(numbers) > MAX_CASES:
        raise InvalidInput([Fault(pointer="/numbers", rule="maxItems", value=MAX_CASES)])

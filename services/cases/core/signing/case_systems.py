"""Says who may give a case to a department's own system, which decides it without the office's signing rule."""

from __future__ import annotations

from collections.abc import Iterable

from services.cases.catalogue.service_item import ServiceItem
from services.cases.core.signing import notifications, rule_store
from services.cases.core.signing.requirement import describe_work, find_requirement
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case


def can_assign_to_system(tx: Transaction, case: Case) -> bool:
    """Return whether the actor may. Under a rule only a signer may, even if the system is chosen for the service: like
    a lowered level, that choice holds only for cases filed afterwards."""
    return not _can_handler_decide(tx, case) or not find_requirement(tx, case).lacks_signer(tx.actor.subject)


def can_give_open_cases(tx: Transaction, items: Iterable[ServiceItem]) -> bool:
    """Return whether the actor is a signer of each of these services that needs a signature today."""
    book = rule_store.load_book(tx.session)
    for item in items:
        if book.find_requirement(describe_work(item), tx.places.successors).lacks_signer(tx.actor.subject):
            return False
    return True


def announce_choice(tx: Transaction, items: Iterable[ServiceItem], system: str) -> None:
    """Notify the signers of the services that the system decides from now on."""
    book = rule_store.load_book(tx.session)
    signers: set[str] = set()
    for item in items:
        if tx.catalogue.systems.get(item.code) != system:
            signers.update(book.find_requirement(describe_work(item), tx.places.successors).signers)
    notifications.warn_of_easing(tx, signers)


def _can_handler_decide(tx: Transaction, case: Case) -> bool:
    """A department that only helps with a step, such as an inspection, may use its system for that."""
    if case.handler is None:
        return True
    procedure = tx.item(case.item, case.item_version).procedure
    for step in procedure.steps.values():
        if not procedure.decides(step):
            continue
        for department in (procedure.department_of(step), *step.delegates):
            if tx.places.successors.current(department, case.region, case.item) == case.handled_by:
                return True
    return False

"""Says how many people a decision takes, and who may review and sign it. It does not depend on who asks."""

from __future__ import annotations

from dataclasses import replace

from onehall.contracts.region_code import RegionCode
from services.cases.catalogue.service_item import ServiceItem
from services.cases.catalogue.stakes import Stake, find_stake
from services.cases.core.signing import rule_store
from services.cases.core.signing.rule import Level, Requirement, Work
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case, Change


def find_requirement(tx: Transaction, case: Case) -> Requirement:
    """Return what a decision on the case requires. The case must have been loaded from the database.

    This needs a statement only once after a rule has changed, so a list may ask it for each row.
    """
    floor = Level(case.signing_floor)
    if case.signing_revision is None:
        return Requirement(floor)
    book = rule_store.get_book(tx.session, case.signing_revision)
    region = case.township or RegionCode(case.region).county
    work = Work(case.department, region, case.item, has_stake(tx.item(case.item, case.item_version)))
    return book.find_requirement(work, tx.places.successors, case.submitted_at, floor)


def find_service_requirement(tx: Transaction, item: ServiceItem) -> Requirement:
    """Return what a case of this service would require if it were filed now."""
    return rule_store.load_book(tx.session).find_requirement(describe_work(item), tx.places.successors)


def describe_work(item: ServiceItem) -> Work:
    return Work(item.department, item.region, item.code, has_stake(item))


def has_stake(item: ServiceItem) -> bool:
    """An unknown stake counts, because most imported services have one."""
    return find_stake(item) is not Stake.NEITHER


def keep_level(tx: Transaction, before: Case, transfer: Change) -> Change:
    """Return the transfer of a case that keeps its level, whatever the rule of the other office is."""
    level = find_requirement(tx, before).level
    return replace(transfer, case=replace(transfer.case, signing_floor=int(level)))

"""What an officer reads for the table. The cases are searched once, and their rows are then read in batches."""

from __future__ import annotations

import logging
from collections.abc import Iterable
from datetime import date

from chassis.domain.audit_log import DataAccess, Viewer, record_all
from chassis.domain.responses.granted_cases import (
    BATCH_SIZE,
    MAX_CASES,
    GrantedCases,
    GrantedRows,
    GrantedServices,
    OwnService,
)
from onehall.contracts import access
from onehall.contracts.errors import Fault, InvalidInput, NotFound, NotPermitted
from onehall.contracts.events import DataViewed
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.core import store as cases
from services.cases.core.transaction import Transaction
from services.cases.item_editing.access import is_officer
from services.cases.lists.filters import parse_day
from services.cases.lists.granted_cases import domain, store
from services.cases.lists.granted_cases.views import GrantedCase, describe_rows, is_of_office
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.states import OFFICER

log = logging.getLogger(__name__)


def list_granted_services(tx: Transaction) -> GrantedServices:
    """List the services of which the office has cases, including withdrawn ones."""
    _require_officer(tx)
    services: list[OwnService] = []
    for code in store.list_items(tx):
        if code in tx.catalogue:
            item = tx.catalogue.get(code)
            services.append({"code": code, "name": item.name, "region_name": tx.places.name_of(item.region)})
    return {
        "services": services,
        "last_day": domain.find_last_completed_day(tx.now).isoformat(),
        "max_days": domain.MAX_DAYS,
    }


def list_granted_cases(tx: Transaction, item: str, first_day: str, last_day: str) -> GrantedCases:
    _require_officer(tx)
    if not item:
        raise InvalidInput([Fault(pointer="/item", rule="required", value=True)])
    days = _require_days(tx, first_day, last_day)
    service = tx.catalogue.get(item)
    numbers = store.list_numbers(tx, service.code, days, MAX_CASES + 1)
    if len(numbers) > MAX_CASES:
        raise InvalidInput([Fault(pointer="/from", rule="maxGrantedCases", value=MAX_CASES)])
    # an empty table of another office's service would say that nothing was granted
    if not numbers and not store.has_cases(tx, service.code):
        raise NotFound("item", item)
    log.info("officer %s downloads granted cases of %s, %s to %s", tx.actor.subject, item, days.first, days.last)
    return {"item_name": service.name, "numbers": numbers}


def list_granted_rows(tx: Transaction, numbers: list[str], first_day: str, last_day: str) -> GrantedRows:
    _require_officer(tx)
    days = _require_days(tx, first_day, last_day)
    if len(numbers) > BATCH_SIZE:
        raise InvalidInput([Fault(pointer="/numbers", rule="maxItems", value=BATCH_SIZE)])
    loaded = cases.load_many_to_show(tx, numbers)
    grants = store.load_grants(tx, list(loaded))
    readable = {}
    for number, found in sliced(loaded.items()):
        if any(is_of_office(tx.actor, found.case, grant) for grant in grants.get(number, ())):
            readable[number] = found.case
    from_offers = store.select_from_offers(tx, list(readable))
    items = tx.find_items(readable.values())
    _log_access(tx, readable.values())
    rows = []
    for number in sliced(sorted(readable)):
        granted = GrantedCase(loaded[number], items[number], grants[number], number in from_offers)
        rows += describe_rows(tx, granted, days)
    return {"rows": rows, "withheld": [number for number in numbers if number not in readable]}


def _require_officer(tx: Transaction) -> None:
    if not is_officer(tx.actor):
        raise NotPermitted("export_cases")


def _require_days(tx: Transaction, first_day: str, last_day: str) -> domain.DayRange:
    return domain.require_completed(_require_day(first_day, "/from"), _require_day(last_day, "/until"), tx.now)


def _require_day(typed: str, pointer: str) -> date:
    day = parse_day(typed, pointer)
    if day is None:
        raise InvalidInput([Fault(pointer=pointer, rule="format", value="date")])
    return day


def _log_access(tx: Transaction, read: Iterable[Case]) -> None:
    viewer = Viewer(tx.actor.subject, OFFICER, access.HANDLING)
    entries = [DataAccess(viewer, case.applicant, access.CASE, case.number, viewer.purpose) for case in read]
    record_all(tx.session, DataViewed, tx.actor, entries, tx.now)

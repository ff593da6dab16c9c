"""Checks and saves a list in batches. Nobody sees it until its last row has arrived."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal
from typing import Any, Final

from chassis.db import job_scheduler
from chassis.domain.responses.offers import (
    BATCH_SIZE,
    MAX_DAYS,
    MAX_ROWS,
    MAX_TITLE,
    MAX_UNREAD_SECTIONS,
    UNREAD_PAGE_SIZE,
    MatchedRow,
    NewList,
    ReviewedList,
    SheetRow,
    UnreadPage,
)
from onehall.contracts import typed
from onehall.contracts.errors import Fault, InvalidInput, NotFound
from onehall.contracts.listed_numbers import normalize_listed
from services.cases.casework.offer_amounts import grants_nothing
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.draft_access import require_id
from services.cases.core.offers import list_store, store, unread_store
from services.cases.core.offers.domain import Entitlement, OfferList
from services.cases.core.signing.notifications import ask_to_approve_list
from services.cases.core.signing.requirement import find_service_requirement
from services.cases.core.transaction import Transaction
from services.cases.documents.results import money_format
from services.cases.documents.results.money_format import list_amounts
from services.cases.item_editing.offer_lists import jobs
from services.cases.item_editing.offer_lists.access import require_listed_item
from services.cases.rules import validation
from services.cases.rules.case_number import filing_day
from services.cases.rules.validation import field_error

_MAX_NAME: Final = 200
_UPLOAD_TIME: Final = timedelta(days=1)


def get_offer_faults(tx: Transaction, new: NewList, rows: Sequence[SheetRow]) -> list[Fault]:
    """Return the errors of rows, at `/rows/<line>/…`. Raise `InvalidInput` for an error of the list itself."""
    offer_list = _require_valid(tx, new, rows)
    return _read_rows(tx.item(offer_list.item, offer_list.item_version), rows)[1]


def save_offer_rows(tx: Transaction, new: ReviewedList, rows: Sequence[MatchedRow]) -> None:
    """This is idempotent, so an upload that was interrupted can be sent again."""
    sent = _require_valid(tx, new, rows)
    item = tx.item(sent.item, sent.item_version)
    entitlements, faults = _read_rows(item, rows)
    if faults:
        raise InvalidInput(faults)
    saved = _lock_own(tx, sent)
    if saved.status != "uploading":
        return
    keys = {entitlement.key for entitlement in entitlements.values()}
    if len(keys) < len(rows) or store.find_lines(tx, saved.id, keys).difference(entitlements):
        raise InvalidInput([field_error("/rows", "uniqueItems", True)])
    lines = store.insert(tx, saved.id, entitlements, {row["line"]: row for row in rows})
    saved = replace(saved, totals=add_amounts(item, saved.totals, [entitlements[line] for line in lines]))
    count = store.count_rows(tx.session, saved.id)
    if count > saved.row_count:
        raise InvalidInput([field_error("/rows", "maxItems", saved.row_count)])
    if count == saved.row_count:
        saved = replace(saved, status="in-review")
        requirement = find_service_requirement(tx, tx.catalogue.get(saved.item))
        ask_to_approve_list(tx, saved.item, requirement.signers)
        if "sheet_review" in new:
            list_store.save_sheet_review(tx.session, saved.id, new["sheet_review"])
    list_store.update(tx.session, saved)


def save_unread_cells(tx: Transaction, new: NewList, page: UnreadPage) -> None:
    """All pages come before the rows, so nobody can approve a list without them. This is idempotent, too."""
    sent = _require_valid(tx, new, ())
    if not 0 < page["number"] <= page["page_count"] <= MAX_UNREAD_SECTIONS:
        raise InvalidInput([field_error("/page/number", "maximum", MAX_UNREAD_SECTIONS)])
    if sum(len(section["values"]) for section in page["sections"]) > UNREAD_PAGE_SIZE:
        raise InvalidInput([field_error("/page/sections", "maxItems", UNREAD_PAGE_SIZE)])
    if _lock_own(tx, sent).status == "uploading":
        unread_store.insert(tx, sent.id, page)


def _lock_own(tx: Transaction, sent: OfferList) -> OfferList:
    """The first call of an upload creates its list."""
    if list_store.insert(tx.session, sent):
        job_scheduler.at(tx.session, tx.now + _UPLOAD_TIME, jobs.CLEAN_UP, sent.id, {})
    saved = list_store.lock(tx.session, sent.id)
    expected = (sent.uploaded_by, sent.item, sent.item_version)
    if not saved or (saved.uploaded_by, saved.item, saved.item_version) != expected:
        raise NotFound("offer-list", sent.id)
    return saved


def add_amounts(
    item: ServiceItem, totals: Mapping[str, str], entitlements: Iterable[Entitlement], factor: int = 1
) -> dict[str, str]:
    amounts = list_amounts(item.description)
    sums = {name: Decimal(total) for name, total in totals.items()}
    for entitlement in entitlements:
        for name in amounts:
            amount = money_format.number_in(entitlement.granted.get(name))
            if amount is not None:
                sums[name] = sums.get(name, Decimal(0)) + factor * amount
    return {name: f"{total:f}" for name, total in sums.items()}


def _require_valid(tx: Transaction, new: NewList, rows: Sequence[SheetRow]) -> OfferList:
    item = require_listed_item(tx, new["item"])
    title = validation.require_text(new["title"], "/title", MAX_TITLE) or ""
    faults = []
    if not title:
        faults.append(field_error("/title", "required", True))
    day = new["last_day"]
    if not validation.is_day(day) or not 0 <= (date.fromisoformat(day) - filing_day(tx.now)).days <= MAX_DAYS:
        faults.append(field_error("/last_day", "maximum", MAX_DAYS))
    if not 0 < new["row_count"] <= MAX_ROWS or len(rows) > BATCH_SIZE:
        faults.append(field_error("/rows", "maxItems", MAX_ROWS))
    if faults:
        raise InvalidInput(faults)
    return OfferList(
        id=require_id(new["id"]),
        item=item.code,
        item_version=new["item_version"],
        title=title,
        last_day=date.fromisoformat(day),
        status="uploading",
        row_count=new["row_count"],
        totals={},
        uploaded_by=tx.actor.subject,
        uploaded_at=tx.now,
    )


def _read_rows(item: ServiceItem, rows: Sequence[SheetRow]) -> tuple[dict[int, Entitlement], list[Fault]]:
    entitlements = {}
    faults = []
    for row in sliced(rows):
        pointer = f"/rows/{row['line']}"
        name = typed.text(row["name"])
        if not name:
            faults.append(field_error(f"{pointer}/name", "required", True))
        if len(name) > _MAX_NAME:
            faults.append(field_error(f"{pointer}/name", "maxLength", _MAX_NAME))
        number = normalize_listed(row["number"], is_company=row["is_company"])
        if number is None:
            faults.append(field_error(f"{pointer}/number", "format", "number"))
        granted = validation.as_filed(dict(row["granted"]), item.granted_validator)
        faults += _list_granted_faults(item, granted, f"{pointer}/granted")
        entitlements[row["line"]] = Entitlement(name, number or "", row["is_company"], granted)
    return entitlements, faults


def _list_granted_faults(item: ServiceItem, granted: Mapping[str, Any], pointer: str) -> list[Fault]:
    """A value that is computed from the application is not known yet."""
    questions = item.granted_validator.form.questions
    unknown = [f"{pointer}/{name}" for name, question in questions.items() if question.computed and name not in granted]
    faults = validation.errors_in(granted, item.granted_validator, pointer)
    faults = [fault for fault in faults if fault["pointer"] not in unknown]
    if not faults and grants_nothing(item.description, granted):
        name = next(name for name in list_amounts(item.description) if name in granted)
        return [field_error(f"{pointer}/{name}", "exclusiveMinimum", 0)]
    return faults

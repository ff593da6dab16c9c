"""What a department reads about its lists. Reading rows is logged for everybody on them who has an account."""

from __future__ import annotations

import logging
from collections.abc import Collection, Mapping, Sequence
from typing import Any, Final

from chassis.domain.audit_log import DataAccess, Viewer, record_all
from chassis.domain.for_whom import ACCOUNT, BANK, HOLDER
from chassis.domain.responses.offers import (
    BATCH_SIZE,
    ExportedRow,
    Field,
    ListDetail,
    ListedItem,
    ListSummary,
    OfferLists,
    OfferRow,
)
from onehall.contracts import access as accesses
from onehall.contracts.events import DataViewed
from services.cases.casework.offer_views import describe_listed
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.result_fields import granted_in, schema_of_granted
from services.cases.core import store as cases
from services.cases.core.handling.assignable_officers import names_of
from services.cases.core.offers import list_store, store
from services.cases.core.offers.domain import Offer, OfferList
from services.cases.core.offers.matching import takes_lists
from services.cases.core.transaction import Transaction
from services.cases.documents.results import store as results
from services.cases.documents.results.domain import Content
from services.cases.documents.results.particular_rows import list_entry_columns
from services.cases.documents.results.value_grounds import is_answer_stated
from services.cases.documents.results.views import describe_values
from services.cases.item_editing.access import is_editor
from services.cases.item_editing.offer_lists import access
from services.cases.rules.case_number import filing_day
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.states import OFFICER

log = logging.getLogger(__name__)

PAGE_SIZE: Final = 50
_UNUSED: Final = ("open", "cancelled")
_ACCOUNT_COLUMNS: Final = {
    ACCOUNT: {"x-title": {"zh-Hans": "银行账号", "zh-Hant": "銀行帳號", "en": "Account number"}},
    HOLDER: {"x-title": {"zh-Hans": "户名", "zh-Hant": "戶名", "en": "Account holder"}},
    BANK: {"x-title": {"zh-Hans": "开户银行", "zh-Hant": "開戶銀行", "en": "Bank"}},
}


def get_offer_lists(tx: Transaction, page: int = 1) -> OfferLists:
    access.require_officer(tx)
    own = [code for code in list_store.list_items(tx.session) if access.is_own_item(tx, code)]
    lists = list_store.list_for_items(tx.session, own, max(page - 1, 0) * PAGE_SIZE, PAGE_SIZE + 1)
    items = []
    if is_editor(tx.actor):
        listed = (item for item in sliced(tx.catalogue.all()) if takes_lists(tx.catalogue, item.code))
        items = [_describe_item(tx, item) for item in listed if access.is_own_item(tx, item.code)]
    summaries = [_summarize(tx, offer_list) for offer_list in lists[:PAGE_SIZE]]
    return {"items": items, "lists": summaries, "has_more": len(lists) > PAGE_SIZE}


def get_listed_item(tx: Transaction, item: str) -> ListedItem:
    return _describe_item(tx, access.require_listed_item(tx, item))


def get_offer_list_summary(tx: Transaction, list_id: str) -> ListSummary:
    return _summarize(tx, access.require_list(tx, list_id))


def get_offer_list(tx: Transaction, list_id: str, first_line: int = 0) -> ListDetail:
    offer_list = access.require_list(tx, list_id)
    offers = store.load_page(tx, offer_list.id, first_line, PAGE_SIZE + 1)
    next_line = offers.pop().line if len(offers) > PAGE_SIZE else None
    _log_access(tx, offers)
    counts = store.count_by_state(tx.session, offer_list.id)
    names = names_of(tx, (offer_list.uploaded_by, offer_list.approved_by))
    fields = granted_in(tx.item(offer_list.item, offer_list.item_version).description)
    return {
        **_summarize(tx, offer_list),
        "uploaded_by": names.get(offer_list.uploaded_by),
        "approved_by": names.get(offer_list.approved_by or ""),
        "totals": describe_values(fields, offer_list.totals),
        "counts": {count.state: count.rows for count in counts},
        "without_account": sum(count.rows - count.accounts for count in counts if count.state == "open"),
        "rows": [_describe_row(tx, offer) for offer in offers],
        "next_line": next_line,
        "is_own": offer_list.uploaded_by == tx.actor.subject,
        "may_cancel": access.can_cancel(tx, offer_list),
        "lacks_signer": offer_list.status == "in-review" and access.lacks_signer(tx, offer_list),
    }


def get_offer_export(tx: Transaction, list_id: str, first_line: int = 0) -> list[ExportedRow]:
    """Return the next batch. Only granted rows have answers, and only if the officer may open their case."""
    offer_list = access.require_list(tx, list_id)
    log.info("officer %s downloads offer list %s from line %d", tx.actor.subject, offer_list.id, first_line)
    offers = store.load_page(tx, offer_list.id, first_line, BATCH_SIZE)
    granted = cases.load_cases(tx.session, [offer.case for offer in offers if offer.case and offer.state == "granted"])
    readable = {number: case for number, case in granted.items() if roles.roles_of(tx.actor, case)}
    forms = cases.load_readable_forms(tx, readable)
    contents = results.load_newest_contents(tx.session, tx.ciphers.results, list(readable))
    _log_access(tx, [offer for offer in offers if offer.case not in readable], readable.values())
    rows = []
    for offer in sliced(offers):
        case = readable.get(offer.case or "")
        is_unreadable = case is not None and case.number not in forms
        row: ExportedRow = {
            **_describe_row(tx, offer),
            "is_unreadable": is_unreadable,
            "granted": [],
            "answers": [],
            "unconfirmed": [],
        }
        if case and not is_unreadable:
            item = tx.item(case.item, case.item_version)
            asked = {name: question.schema for name, question in item.form.questions.items() if not question.columns}
            row["answers"] = describe_values(asked, forms[case.number])
            if content := contents.get(case.number):
                row["granted"] = describe_values(granted_in(item.description), content.fields)
                row["granted"] += list_entry_columns(content)
                row["unconfirmed"] = content.unconfirmed
                for answer in row["answers"]:
                    answer["is_statement"] = is_answer_stated(content, answer["name"], asked[answer["name"]])
                row["answers"] += _describe_account(content, forms[case.number])
        rows.append(row)
    return rows


def _describe_account(content: Content, form: Mapping[str, Any]) -> list[Field]:
    """Return the result's bank account, unless the form has it."""
    account = content.particulars.account if content.particulars else None
    if account is None or account.number in form.values():
        return []
    values = {ACCOUNT: account.number, HOLDER: account.holder, BANK: account.bank}
    return describe_values(_ACCOUNT_COLUMNS, {name: value for name, value in values.items() if value})


def _describe_item(tx: Transaction, item: ServiceItem) -> ListedItem:
    schema = schema_of_granted(item.description)
    return {
        "code": item.code,
        "version": item.version,
        "name": item.name,
        "region_name": tx.places.name_of(item.region),
        "audience": item.description["audience"],
        "granted": schema | {"x-order": list(schema["properties"])},
    }


def _summarize(tx: Transaction, offer_list: OfferList) -> ListSummary:
    has_ended = offer_list.status != "cancelled" and offer_list.last_day < filing_day(tx.now)
    return {
        "id": offer_list.id,
        "item_name": tx.catalogue.name_of(offer_list.item),
        "title": offer_list.title,
        "last_day": offer_list.last_day.isoformat(),
        "status": "ended" if has_ended else offer_list.status,
        "row_count": offer_list.row_count,
    }


def _describe_row(tx: Transaction, offer: Offer) -> OfferRow:
    return {
        "line": offer.line,
        "name": offer.entitlement.name,
        "number": offer.entitlement.number,
        "state": offer.state,
        "case": None if offer.state in _UNUSED else offer.case,
        "is_available": offer.is_available,
        "has_account": offer.account is not None,
        "listed": describe_listed(tx, offer),
    }


def _log_access(tx: Transaction, offers: Sequence[Offer], read: Collection[Case] = ()) -> None:
    viewer = Viewer(tx.actor.subject, OFFICER, accesses.HANDLING)
    entries = [DataAccess(viewer, case.applicant, accesses.CASE, case.number, viewer.purpose) for case in read]
    accounts = [offer.account for offer in offers if offer.account]
    entries += [DataAccess(viewer, account, accesses.PROFILE, "-", viewer.purpose) for account in accounts]
    record_all(tx.session, DataViewed, tx.actor, entries, tx.now)

"""The rows of a granted case: one for each approval, with what its result states."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Final

from chassis.domain.responses.granted_cases import GrantedPayment, GrantedRow, PaidAccount, RowKind
from chassis.domain.responses.offers import Field
from onehall.contracts.actors import Actor
from onehall.contracts.collection import OUTCOMES
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.holdings.scope import may_pay
from services.cases.core.store import LoadedCase
from services.cases.core.transaction import Transaction
from services.cases.documents.results.money_format import list_amounts, number_in
from services.cases.documents.results.particulars import Particulars, Payment
from services.cases.documents.results.payee import find_payee
from services.cases.documents.results.payments import states_amount
from services.cases.documents.results.plan import ResultPlan
from services.cases.documents.results.views import fields_with_holder
from services.cases.lists.granted_cases.domain import DayRange, Grant, find_corrected
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case

_PAYABLE: Final = ("new", "unconfirmed", "correction", "transferred")


@dataclass(frozen=True, slots=True)
class GrantedCase:
    loaded: LoadedCase
    item: ServiceItem
    grants: Sequence[Grant]
    is_from_offer: bool


def describe_rows(tx: Transaction, case: GrantedCase, days: DayRange) -> list[GrantedRow]:
    own = [grant for grant in case.grants if is_of_office(tx.actor, case.loaded.case, grant)]
    return [_describe(tx, case, grant) for grant in own if grant.is_in(days)]


def is_of_office(actor: Actor, case: Case, grant: Grant) -> bool:
    """Return whether the actor is an officer who could open the case where it was when it was granted."""
    then = replace(case, department=grant.result.department, region=grant.result.region, handler=None)
    return roles.is_officer(actor, then)


def _describe(tx: Transaction, case: GrantedCase, grant: Grant) -> GrantedRow:
    result = grant.result
    particulars = grant.content.particulars or Particulars()
    concerned = particulars.concerned
    corrected = find_corrected(grant, case.grants)
    kind = _classify(tx, case, grant)
    account = _describe_account(tx, case, grant)
    row: GrantedRow = {
        "kind": kind,
        "case": result.number,
        "document": result.document_number,
        "issued_on": result.issued_on.isoformat(),
        "revoked_on": _format_day(grant.revoked_on),
        "end_reason": result.end_reason,
        "corrects": corrected.result.document_number if corrected else None,
        "valid_from": _format_day(result.valid_from),
        "valid_until": _format_day(result.valid_until),
        "fields": _describe_fields(case.item, grant),
        "situation": dict(particulars.situation or grant.content.situation),
        "concerned_name": concerned.name if concerned else None,
        "concerned_number": concerned.id_number if concerned else None,
        "granted_line": particulars.granted_line,
        "payment": _describe_payment(particulars.payment),
        "account": account,
        "lacks_account": account is None and kind in _PAYABLE and _states_payment(tx, case, grant),
        "unconfirmed": grant.content.unconfirmed,
    }
    if grant.content.collection and grant.content.collection in OUTCOMES:
        row["collection"] = grant.content.collection
    return row


def _classify(tx: Transaction, case: GrantedCase, grant: Grant) -> RowKind:
    if grant is not case.grants[-1] and is_of_office(tx.actor, case.loaded.case, case.grants[-1]):
        return "replaced"
    if grant.revoked_on:
        return "revoked"
    if case.is_from_offer:
        return "offer"
    if grant.content.is_lost or case.loaded.is_form_unreadable:
        return "unreadable"
    if corrected := find_corrected(grant, case.grants):
        return "correction" if is_of_office(tx.actor, case.loaded.case, corrected) else "transferred"
    usual: RowKind = "unconfirmed" if grant.content.unconfirmed else "new"
    has_amount = states_amount(ResultPlan.of(case.item), grant.content)
    has_account = grant.content.particulars and grant.content.particulars.account
    if not (has_amount or has_account or may_pay(tx.catalogue, case.item)):
        return usual
    # such a result repeats or alters the amount of an earlier case
    if case.item.result and case.item.result.effect_for(case.loaded.form) in ("replaces", "ends"):
        return "change"
    return usual if has_amount else "no-amount"


def _states_payment(tx: Transaction, case: GrantedCase, grant: Grant) -> bool:
    """A licence's amount, such as a capital, is no payment."""
    if grant.content.particulars and grant.content.particulars.payment:
        return True
    return may_pay(tx.catalogue, case.item) and states_amount(ResultPlan.of(case.item), grant.content)


def _describe_fields(item: ServiceItem, grant: Grant) -> list[Field]:
    """A granted amount becomes a number even if its field is a text, so that the office can add the column up."""
    fields = fields_with_holder(grant.result, grant.content, item)
    amounts = list_amounts(item.description)
    for field in fields:
        if field["name"] in amounts and (amount := number_in(field["value"])) is not None:
            field.update({"value": str(amount), "format": "amount"})
    return fields


def _describe_payment(payment: Payment | None) -> GrantedPayment | None:
    if payment is None:
        return None
    return {
        "amount": payment.amount,
        "period": payment.period,
        "first_month": payment.first_month,
        "last_month": payment.last_month,
    }


def _describe_account(tx: Transaction, case: GrantedCase, grant: Grant) -> PaidAccount | None:
    """A row that must not be paid from this table has no account."""
    if grant.revoked_on or case.is_from_offer or case.loaded.is_form_unreadable:
        return None
    payee = find_payee(tx, case.item, case.loaded)
    # a result without particulars records no account
    account = payee.account if payee else None
    if grant.content.particulars:
        account = grant.content.particulars.account
    if account is None:
        return None
    return {
        "number": account.number,
        "holder": account.holder,
        "expected_holder": payee.expected_holder if payee and not account.holder else None,
        "bank": account.bank,
        "entered_by": payee.entered_by if payee else None,
        "is_half_replaced": payee is not None and payee.is_half_replaced,
        "is_statement": grant.content.is_automatic,
    }


def _format_day(day: date | None) -> str | None:
    return day.isoformat() if day else None

"""Finds the open services whose payments the check for earlier payments can judge only roughly, or not at all."""

from __future__ import annotations

from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.diagnostics.findings import Finding, State
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.catalogue.in_memory import Catalogue
from services.cases.catalogue.stakes import Stake, find_stake
from services.cases.catalogue.validation.payment_warnings import decides_with_amount

_WITH_MEDICAL_FORM: Final = text(
    "SELECT item FROM service_additions WHERE additions #>> '{form,code}' = 'medical-costs'"
)


def find(session: Session, catalogue: Catalogue) -> list[Finding]:
    with_medical_form = set(session.execute(_WITH_MEDICAL_FORM).scalars())
    without_rule = []
    without_invoices = []
    with_amount = []
    for item in sliced(catalogue.all()):
        if not item.is_online or item.result is None:
            continue
        if find_stake(item) is Stake.PAYS:
            if item.result.once_per is None:
                without_rule.append(item.code)
        elif decides_with_amount(item.description):
            with_amount.append(item.code)
        if item.code in with_medical_form and not item.counts_once:
            without_invoices.append(item.code)
    return [
        *_report("once-per-missing", without_rule),
        *_report("invoices-uncompared", without_invoices),
        *_report("decides-with-amount", with_amount),
    ]


def _report(code: str, items: list[str]) -> list[Finding]:
    if not items:
        return []
    return [Finding(State.NOTE, code, {"count": len(items), "items": ", ".join(items)})]

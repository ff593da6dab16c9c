"""Keeps the copies of the companies that `identity` has."""

from __future__ import annotations

from chassis.db.database import Session
from onehall.contracts.events import CompanyChanged
from services.cases.core.parties import store
from services.cases.core.transaction import Transaction
from services.cases.rules.company import Company


def save_announced(session: Session, event: CompanyChanged) -> None:
    company = Company(
        account=event.company,
        credit_code=event.credit_code,
        name=event.company_name,
        address=event.company_address,
        is_deregistered=event.state == "deregistered",
        members=[] if event.members == "-" else event.members.split(),
        version=event.version,
    )
    store.link_cases(session, company)
    store.save_company(session, company)


def save_applicant(tx: Transaction) -> None:
    """Copy the company that files or corrects, because its event may still be on its way."""
    facts = (tx.account or {}).get("company")
    if not facts:
        return
    company = Company(tx.actor.subject, facts["credit_code"], facts["name"], facts["address"], facts["is_deregistered"])
    stored = store.load_company(tx.session, company.account)
    if stored is None or not stored.is_announced:
        store.save_company(tx.session, company)

"""Publishes companies to the services that keep a copy."""

from __future__ import annotations

import uuid
from datetime import datetime
from typing import Final

from chassis.db import feature_gates, job_scheduler
from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.messaging import outbox
from onehall.contracts.actors import SYSTEM
from onehall.contracts.events import CompanyChanged
from services.identity.delegation.companies import store

BATCH_SIZE: Final = 100


def announce(session: Session, company: str, now: datetime) -> None:
    """Publish a locked company as it is now."""
    facts = store.get_facts(session, company)
    members = [str(member.person) for member in store.list_members(session, company, now) if not member.is_invitation]
    event = CompanyChanged(
        notice=str(uuid.uuid4()),
        company=company,
        version=store.next_version(session, company),
        credit_code=facts["credit_code"],
        company_name=facts["name"],
        company_address=facts["address"],
        state="deregistered" if facts["is_deregistered"] else "registered",
        members=" ".join(members) or "-",
    )
    outbox.add(session, event, sequence=1, actor=SYSTEM)


def announce_existing(session: Session, due: Due, now: datetime) -> None:
    """Publish a batch of the companies that release 0.5 has stored, and schedule the next batch."""
    companies = store.list_unannounced(session, due.data.get("after", ""), BATCH_SIZE)
    # others who lock several companies do so in this order, too
    for company in sorted(companies):
        store.lock(session, company)
        announce(session, company, now)
    if companies:
        job_scheduler.at(session, now, feature_gates.FINISHED, due.key, {"after": companies[-1]})

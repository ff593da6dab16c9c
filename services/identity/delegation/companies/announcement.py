"""Publishes companies to the services that keep a copy."""

from __future__ import annotations

import uuid
from datetime import datetime

from chassis.db.database import Session
from chassis.messaging import outbox
from onehall.contracts.actors import SYSTEM
from onehall.contracts.events import CompanyChanged
from services.identity.delegation.companies import store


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

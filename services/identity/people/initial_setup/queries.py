"""The state of staff and email, for the operators' checklist."""

from __future__ import annotations

from chassis.domain.responses.launch_readiness import StaffReadiness
from services.identity.core.accounts.roles import require_operator
from services.identity.core.transaction import Transaction
from services.identity.people.initial_setup import store


def get_readiness(tx: Transaction) -> StaffReadiness:
    require_operator(tx.actor)
    rows, confirmed_at = store.count_staff(tx.session), store.get_email_confirmed_at(tx.session)
    return {
        "people": sum(row.people for row in rows),
        "officers": {row.department: row.officers for row in rows if row.officers and row.department},
        "email_confirmed_at": confirmed_at.isoformat() if confirmed_at else None,
    }

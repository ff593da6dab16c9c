"""Gives the code that talks to upstreams what it needs to know about staff (`asker.Staff`)."""

from __future__ import annotations

from services.identity.staff import office_store, offices
from services.identity.staff.office_rules import Rules
from services.identity.transaction import Transaction


class StaffOfOffices:
    def get_rules(self, tx: Transaction, upstream: str) -> Rules | None:
        office = office_store.get(tx.session, upstream)
        return office.rules if office else None

    def get_sign_out_hint(self, tx: Transaction, upstream: str, their_subject: str) -> str | None:
        return offices.open_sign_out_hint(tx, upstream, their_subject)

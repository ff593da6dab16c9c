"""Looks up role mapping rules and sign-out hints of staff for the code that calls upstreams. It implements
`request_handler.Staff`."""

from __future__ import annotations

from services.identity.core.transaction import Transaction
from services.identity.people.staff import role_mapping_store, role_sync
from services.identity.people.staff.role_mapping_rules import Rules


class StaffLookup:
    def get_rules(self, tx: Transaction, upstream: str) -> Rules | None:
        office = role_mapping_store.get(tx.session, upstream)
        return office.rules if office else None

    def get_sign_out_hint(self, tx: Transaction, upstream: str, their_subject: str) -> str | None:
        return role_sync.decrypt_sign_out_hint(tx, upstream, their_subject)

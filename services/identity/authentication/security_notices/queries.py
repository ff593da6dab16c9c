"""Returns security notices that must be sent. Only the client that sends them may read them."""

from __future__ import annotations

from typing import Any

from onehall.contracts.errors import Fault, InvalidInput
from services.identity.authentication.otp.commands import require_sender
from services.identity.authentication.security_notices import store
from services.identity.core.identifiers.store import try_to_decrypt
from services.identity.core.transaction import Transaction

MAX_NOTICES = 100


def get_security_notices(tx: Transaction, ids: list[str]) -> dict[str, dict[str, Any]]:
    """Return what is needed to send these security notices, by id: `change`, `at`, `addresses` (by the kind of
    message), `code` or None, `locale` and `name`. The invitation of new staff has their user name as `invited_as`.

    If a notice is missing from the result, it need not be sent any more. The call is idempotent and returns the same
    codes. Raise `NotPermitted`, `InvalidInput`.
    """
    session = tx.session
    require_sender(tx.actor, "get_security_notices")
    if len(ids) > MAX_NOTICES:
        raise InvalidInput([Fault(pointer="/notices", rule="maxItems", value=MAX_NOTICES)])
    addresses: dict[str, dict[str, str]] = {}
    for row in store.list_addresses(session, ids):
        address = try_to_decrypt(tx.keys.vault, row)
        if address is not None:
            addresses.setdefault(row.notice, {})[store.channel_of(row)] = address
    return {
        row.id: {
            "change": row.change,
            "at": row.told_at.isoformat(),
            "addresses": addresses.get(row.id, {}),
            "code": _code(tx, row),
            "locale": row.locale,
            "name": row.name,
        }
        | ({"invited_as": row.invited_as} if row.invited_as and row.recovery else {})
        for row in store.list_live(session, ids, tx.now)
    }


def _code(tx: Transaction, row: Any) -> str | None:
    if row.code_hash is None:
        return make_code(tx, row.id)
    return tx.keys.notices.recompute(row.id, row.code_hash, row.sealed_code)


def make_code(tx: Transaction, notice: str) -> str:
    """Make the code for a security notice, save its hash and return the code."""
    code, code_hash = tx.keys.notices.make(notice)
    store.save_hash(tx.session, notice, code_hash)
    return code

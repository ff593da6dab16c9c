"""Returns what a person sees on the security page of their account."""

from __future__ import annotations

from typing import Any

from services.identity.authentication.auth_factors import passkeys, store, upstream_links
from services.identity.authentication.auth_factors.domain import needs_second_factor
from services.identity.authentication.auth_factors.reauthentication import is_fresh_owner, is_fresh_session
from services.identity.authentication.auth_factors.sign_in_methods import may_add_first_address
from services.identity.authentication.otp.domain import ADDRESS_OF
from services.identity.authentication.sessions.queries import require_owner
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import mask
from services.identity.core.transaction import Transaction
from services.identity.people.account_recovery import store as recovery_store
from services.identity.people.account_recovery.store import Recovery


def get_security(tx: Transaction, secret: str) -> dict[str, Any]:
    """Return the second factors of the account that is signed in with this session, the addresses that could be used as
    one, the external logins that are linked with it, and a recovery that is under way. Raise `SessionEnded`.

    `is_fresh` and `may_change_address` say whether the person can change these without signing in again.
    `needs_second_factor` says that they must keep one.
    """
    signed_in = require_owner(tx, secret)
    subject, session = signed_in.account.subject, tx.session
    factors = store.get_factors(session, subject)
    totp = store.get_totp(session, subject)
    particulars = dict(persons.decrypt_particulars(session, tx.keys.vault, subject).items())
    codes = {row.kind: row for row in store.list_code_factors(session, subject)}
    waiting = recovery_store.list_of(session, subject)
    is_fresh = is_fresh_owner(signed_in, factors, tx.now)
    is_recent = is_fresh_session(signed_in, factors, tx.now)
    return {
        "is_fresh": is_fresh,
        "may_change_address": is_fresh or (is_recent and may_add_first_address(tx, subject)),
        "needs_second_factor": needs_second_factor(signed_in.account.roles, tx.configuration.environment),
        "recovery": _recovery(min(waiting, key=lambda each: each.ready_at)) if waiting else None,
        "has_second_factor": not factors.is_empty,
        "totp": _times(totp) if totp else None,
        "passkeys": [{"id": row.id, "name": row.name} | _times(row) for row in store.list_passkeys(session, subject)],
        "can_have_passkeys": passkeys.relying_party(tx.configuration.base_url) is not None,
        "codes": {
            kind: {
                "address": mask(named, particulars[named]) if named in particulars else None,
                "is_factor": kind in codes,
            }
            for kind, named in ADDRESS_OF.items()
        },
        "recovery_codes": factors.recovery_codes,
    } | upstream_links.shown(tx, subject)


def _recovery(recovery: Recovery) -> dict[str, str]:
    return {"begun_at": recovery.begun_at.isoformat(), "ready_at": recovery.ready_at.isoformat()}


def _times(row: Any) -> dict[str, str | None]:
    return {"added_at": row.added_at.isoformat(), "used_at": row.used_at.isoformat() if row.used_at else None}

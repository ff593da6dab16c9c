"""Lets a form that replaces a secret work once. The secret is in the response to its POST, so a reload sends the form
again, and would end the secret that was just written down."""

from __future__ import annotations

from datetime import timedelta

from chassis.db import rate_limits
from onehall.contracts.errors import IdempotencyKeyReused
from services.identity.core.transaction import Transaction

_ONCE = rate_limits.Rule("secret-form", 1, timedelta(days=30))


def require_first_use(tx: Transaction, form_key: str, owner: str) -> None:
    """Raise `IdempotencyKeyReused` if this form has already made a secret for `owner`, an account or a client. The use
    counts only if the transaction commits."""
    if rate_limits.take(tx.session, [tx.keys.limits.bucket(_ONCE, form_key, owner)], tx.now):
        raise IdempotencyKeyReused(form_key)

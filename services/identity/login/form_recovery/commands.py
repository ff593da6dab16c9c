"""Form recovery: saves a form that a person sent after their session had ended, and gives it back to them when they
have signed in again."""

from __future__ import annotations

import json
from typing import Any

from onehall.contracts.errors import Fault, InvalidInput, NotFound, NotPermitted
from services.identity.core import store as identity_store
from services.identity.core.encryption import DecryptionError, new_secret
from services.identity.core.transaction import Transaction
from services.identity.login.form_recovery import store
from services.identity.login.form_recovery.domain import MAX_BYTES, MAX_FORMS, PURPOSE, is_awaited_by, is_typed_by


def keep_form(tx: Transaction, subject: str, clerk: str | None, form: dict[str, Any]) -> str:
    """Save a form that was sent after the session had ended, and return its id.

    Nobody is signed in now, so the gateway says whose form it was. Raise `NotFound` for a closed account, and
    `InvalidInput` for data that is longer than any form.
    """
    session = tx.session
    if any(identity_store.get_account(session, each) is None for each in (subject, clerk) if each is not None):
        raise NotFound("account", "")
    payload = json.dumps(form, ensure_ascii=False).encode()
    if len(payload) > MAX_BYTES:
        raise InvalidInput([Fault(pointer="/form", rule="maxLength", value=MAX_BYTES)])
    form_id = new_secret()
    encrypted = tx.keys.cipher(PURPOSE).encrypt(payload, form_id.encode())
    store.add(session, {"id": form_id, "subject": subject, "clerk": clerk, "sealed": encrypted, "kept_at": tx.now})
    store.remove_older(session, subject, clerk, MAX_FORMS)
    return form_id


def get_form(tx: Transaction, form_id: str) -> dict[str, Any]:
    """Return a form that the caller sent after their session had ended. Raise `NotFound` if it no longer exists, and
    `NotPermitted` if it is not the caller's.

    A form from a counter belongs to the clerk and the citizen together. So if a clerk has signed in again, the result
    is empty until the citizen has shown their card again.
    """
    actor = tx.actor
    row = store.get(tx.session, form_id, tx.now)
    if row is None:
        raise NotFound(PURPOSE, "")
    if is_awaited_by(actor, row.clerk):
        return {}
    if not is_typed_by(actor, row.subject, row.clerk):
        raise NotPermitted("get_unsent_form")
    try:
        form: dict[str, Any] = json.loads(tx.keys.cipher(PURPOSE).decrypt(bytes(row.sealed), form_id.encode()))
    except DecryptionError:
        raise NotFound(PURPOSE, "") from None
    return form


def discard_form(tx: Transaction, form_id: str) -> None:
    """Delete a saved form, because the person has sent it again."""
    actor = tx.actor
    if is_typed_by(actor, actor.subject, actor.act):
        store.remove(tx.session, form_id, actor.subject, actor.act)

"""Shows which mandates (permissions to act for a person) were given with an app, and ends them together with the app's
access."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from services.identity.authentication.sessions import own_sessions
from services.identity.core.transaction import Transaction
from services.identity.delegation.mandates import domain, store
from services.identity.delegation.mandates.queries import view


def get_app(tx: Transaction, secret: str, client_id: str) -> dict[str, Any]:
    """Return one of the caller's apps, and the `mandates` that may have been given with it. `app` is None if this app
    has no access. Raise the errors of `own_sessions.list_sessions`."""
    apps = own_sessions.list_sessions(tx, secret)["apps"]
    app = next((each for each in apps if each["client"] == client_id), None)
    # no other scope lets an app give such permissions
    may_have_given = app is not None and "cases" in app["scopes"]
    return {"app": app, "mandates": _given_with(tx, client_id) if may_have_given else []}


def _given_with(tx: Transaction, client_id: str) -> list[dict[str, Any]]:
    """Return the permissions to act for the caller (mandates) that have not ended, and that may have been given with
    this app.

    `is_certain` is false for those that were given before the platform recorded the app.
    """
    subject, now = domain.require_own(tx.actor), tx.now
    return [
        view(each, subject, now) | {"is_certain": each.mandate.client is not None}
        for each in store.list_of(tx.session, subject)
        if each.mandate.principal == subject
        and each.mandate.kind == domain.AUTHORISATION
        and each.mandate.client in (client_id, None)
        and each.mandate.status(now) != domain.ENDED
    ]


def end_app(tx: Transaction, secret: str, client_id: str, mandates: Collection[str]) -> None:
    """End everything that the caller has allowed an app, and also the permissions to act for the caller that `mandates`
    names. Raise the errors of `own_sessions.list_sessions`."""
    own_sessions.end_app(tx, secret, client_id)
    store.end_given(tx.session, domain.require_own(tx.actor), mandates, tx.now)

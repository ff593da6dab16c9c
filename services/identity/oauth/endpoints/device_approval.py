"""Lets a person confirm on their phone that they want to sign in at a device, such as a kiosk (RFC 8628, section 3.3).
The functions return which page the person must see."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from services.identity.authentication.device_flow import store
from services.identity.authentication.device_flow.domain import (
    MAX_WRONG,
    MAX_WRONG_OF_ALL,
    Decision,
    DeviceAuthorization,
    normalize_user_code,
)
from services.identity.authentication.sessions import store as sessions
from services.identity.authentication.sessions.domain import BrowserSession
from services.identity.authentication.upstreams import login_buttons
from services.identity.core.encryption import hash_secret
from services.identity.oauth.server import Provider

Page = dict[str, Any]

_DECISIONS = {"allow": Decision.APPROVED, "deny": Decision.DENIED}
_EVERYBODY = "*"


def answer_device(provider: Provider, session_secret: str | None, user_code: str | None, decision: str | None) -> Page:
    """Return the page that the person must see when they sign in at a device: `login`, `enter` (for the code that the
    device shows), `confirm` or `done`.

    `enter` has an error code, `fault`: None, `unknown`, or `limited` after too many wrong codes. The page does not say
    whether an unknown code never existed, has expired or was used.
    """
    # lock the session before a decision. Whoever ends it then also ends what was allowed in it
    this = (provider.session, hash_secret(session_secret or ""), provider.now)
    signed_in = sessions.use_browser_session(*this, lock=decision in _DECISIONS)
    if signed_in is None:
        return {"page": "login"} | login_buttons.offered(provider.session, needs_fresh=False)
    if not user_code:
        return {"page": "enter", "fault": None}
    subject = signed_in.account.subject
    # count the code as wrong first and take this back if it is right. So guesses at the same time are all counted
    if not _may_try(provider, subject):
        return {"page": "enter", "fault": "limited"}
    device = _find(provider, user_code)
    client = provider.query_client(device.client_id) if device else None
    if device is None and (decided := _find_decided(provider, user_code, subject)):
        # the button was pressed twice, or the page was loaded again
        store.refund_wrong(provider.session, subject)
        return _done(decided)
    if device is None or client is None:
        store.count_wrong(provider.session, _EVERYBODY, provider.now)
        return {"page": "enter", "fault": "unknown"}
    store.refund_wrong(provider.session, subject)
    if decision in _DECISIONS:
        return _decide(provider, device, signed_in, _DECISIONS[decision])
    return provider.issuer.extra_permissions(client.registration, signed_in.account, signed_in.amr) | {
        "page": "confirm",
        "user_code": normalize_user_code(user_code),
        "client_id": device.client_id,
        "client": client.registration.name,
        "device_name": device.device_name,
        "scopes": device.scope.split(),
        "requested_at": device.created_at.isoformat(),
        "username": signed_in.account.shown,
    }


def _may_try(provider: Provider, subject: str) -> bool:
    session, now = provider.session, provider.now
    wrong = store.count_wrong(session, subject, now)
    return wrong <= MAX_WRONG and store.get_wrong(session, _EVERYBODY, now) < MAX_WRONG_OF_ALL


def _find(provider: Provider, user_code: str) -> DeviceAuthorization | None:
    code = normalize_user_code(user_code)
    return store.find_undecided(provider.session, hash_secret(code), provider.now) if code else None


def _find_decided(provider: Provider, user_code: str, subject: str) -> DeviceAuthorization | None:
    code = normalize_user_code(user_code)
    return store.find_decided(provider.session, hash_secret(code), subject, provider.now) if code else None


def _done(device: DeviceAuthorization) -> Page:
    decision = Decision.DENIED if device.decision == Decision.DENIED else Decision.APPROVED
    return {"page": "done", "decision": str(decision), "device_name": device.device_name}


def _decide(provider: Provider, device: DeviceAuthorization, signed_in: BrowserSession, decision: Decision) -> Page:
    decided = replace(
        device,
        decision=decision,
        subject=signed_in.account.subject,
        signed_in_at=signed_in.auth_time,
        amr=signed_in.amr,
    )
    store.decide(provider.session, decided)
    return _done(decided)

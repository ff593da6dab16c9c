"""Visits of citizens at a counter. During a visit, the clerk acts for the citizen on the pages of the hall.

A visit begins when the clerk proves that the citizen is there. It ends with the clerk's session, or after
`MAX_DURATION`. Its tokens are valid for only a few minutes. The gateway gets each new one here, and the browser gets
none.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from authlib.oauth2 import OAuth2Error
from sqlalchemy import delete, insert, select, update

from chassis.db.database import Session
from chassis.domain.access_keys import find_family_id
from onehall.contracts import access
from onehall.contracts.errors import NotFound, NotPermitted, SessionEnded
from services.identity.authentication.counter_presence.domain import (
    AUTHORITY,
    CLERK,
    ID_NUMBER,
    TOKEN_TYPE,
    mask_name,
    require_clerk,
)
from services.identity.authentication.counter_presence.identity_checks import level_at_counter
from services.identity.authentication.counter_presence.store import find_visitor, remove_code_proofs
from services.identity.authentication.counter_presence.tables import visits
from services.identity.core import store as identity_store
from services.identity.core.audit_log.commands import record_action
from services.identity.core.audit_log.domain import DataAccess
from services.identity.core.encryption import hash_secret, new_secret
from services.identity.core.transaction import Transaction
from services.identity.delegation.companies import store as companies
from services.identity.delegation.mandate_requests.store import list_first
from services.identity.delegation.mandates import store as mandates
from services.identity.delegation.mandates.counter_guardianships import require_guardian
from services.identity.oauth import store as oauth_store
from services.identity.oauth.delegation import ExchangeRequest, exchange
from services.identity.oauth.server import Provider
from services.identity.oauth.tokens import ExchangedToken, issue_exchanged_token
from services.identity.oauth.web_sessions.store import is_verified

MAX_DURATION = timedelta(minutes=20)
_CLIENT = "hall"


def open_visit(provider: Provider, access_token: str, presence_token: str) -> str | None:
    """Begin a citizen's visit at a counter, and return its secret. `presence_token` proves that the citizen is there.
    Return None if this proof or the clerk's access token is not valid."""
    client = provider.query_client(_CLIENT)
    if client is None:
        return None
    request = ExchangeRequest(presence_token, TOKEN_TYPE, access_token)
    try:
        token = exchange(provider, client.registration, request)
    except OAuth2Error:
        # the caller is no longer a clerk, or has read the citizen's card too long ago
        return None
    claims = provider.issuer.read_access_token(token["access_token"], provider.now)
    assert claims is not None  # noqa: S101  it was issued a line above
    secret = new_secret()
    row = {
        "secret_hash": hash_secret(secret),
        "subject": claims["sub"],
        "clerk": claims["act"]["sub"],
        "family_id": find_family_id(claims),
        "scope": token["scope"],
        "checks": claims.get("checks", []),
        "began_at": provider.now,
        "ends_at": provider.now + MAX_DURATION,
    }
    provider.session.execute(insert(visits).values(row))
    # the visit now stands for the phone's code, which must not count after the visit's end
    remove_code_proofs(provider.session, claims["act"]["sub"], claims["sub"])
    return secret


def open_company_visit(tx: Transaction, visit: str, membership: str) -> str:
    """Begin a visit for a company whose member is at the counter in the visit `visit`, and return its secret.

    The token names the clerk, so the access log names the member. Handlers for named services are refused, because a
    clerk's token has no restrictions.
    """
    require_clerk(tx.actor)
    person = find_visitor(tx.session, hash_secret(visit), tx.actor.subject, tx.now)
    if person is None:
        raise SessionEnded
    member = companies.load_accepted(tx.session, membership, person, tx.now)
    if member is None:
        raise NotFound("company")
    if member.items or companies.has_conflict(tx.session, tx.actor.subject, member.company, tx.now):
        raise NotPermitted("open_company_visit")
    return _open_on_behalf(tx, visit, member.company, membership=member.id)


def open_ward_visit(tx: Transaction, visit: str, guardianship: str) -> str:
    """Begin a visit for a ward whose guardian is at the counter in the visit `visit`, and return its secret."""
    guardian = require_guardian(tx, visit)
    mandate = mandates.load_guardianship(tx.session, guardianship, tx.now)
    if mandate is None or mandate.agent != guardian or mandate.principal == tx.actor.subject:
        raise NotFound("mandate")
    # the guardian's card must not pass for the ward's
    return _open_on_behalf(tx, visit, mandate.principal, guardianship=mandate.id, checks=[])


def _open_on_behalf(tx: Transaction, visit: str, subject: str, **columns: object) -> str:
    """Copy a person's visit for the account that they represent, and name them and the clerk in its access log."""
    row = tx.session.execute(select(visits).where(visits.c.secret_hash == hash_secret(visit))).first()
    if row is None:
        raise SessionEnded
    secret = new_secret()
    changes = {"secret_hash": hash_secret(secret), "subject": subject, "ends_at": tx.now + MAX_DURATION}
    tx.session.execute(insert(visits).values(row._asdict() | changes | columns))
    served = DataAccess.by(tx.actor, subject, access.IDENTITY, role=CLERK, purpose=access.COUNTER)
    record_action(tx, served)
    record_action(tx, replace(served, viewer=row.subject, role=access.AGENT, department=None, purpose=access.ON_BEHALF))
    return secret


def get_visit(provider: Provider, secret: str) -> dict[str, Any]:
    """Return a new access token for a citizen's visit, the citizen's masked name, and the clerk's name and roles:
    `{"access_token", "name", "ends_at", "clerk"}`. Raise `SessionEnded`."""
    row = provider.session.execute(select(visits).where(visits.c.secret_hash == hash_secret(secret))).first()
    client = provider.query_client(_CLIENT)
    if row is None or client is None or provider.now >= row.ends_at:
        raise SessionEnded
    family = oauth_store.get_family(provider.session, row.family_id)
    clerk = identity_store.get_account(provider.session, row.clerk)
    citizen = identity_store.get_account(provider.session, row.subject)
    is_clerk = clerk is not None and CLERK in clerk.usable_roles
    if family is None or family.revoked_at is not None or clerk is None or citizen is None or not is_clerk:
        raise SessionEnded
    actor = {"sub": row.clerk, "jti": f"{row.family_id}."}
    level, is_absent = level_at_counter(row.checks, citizen.assurance), AUTHORITY in row.checks
    if row.guardianship:
        # as online, a guardian does not lend the ward their own level
        level, is_absent = citizen.assurance, True
    exchanged = ExchangedToken(
        row.subject,
        actor,
        row.scope,
        level,
        hall=clerk.hall,
        visit=row.secret_hash,
        checks=row.checks,
        visitor=_require_representative(provider, row),
        delegation=row.membership or row.guardianship,
        ends_at=row.ends_at,
    )
    token = issue_exchanged_token(provider, client.registration, exchanged)
    return {
        "access_token": token["access_token"],
        "name": citizen.name if row.membership else mask_name(citizen.name),
        "ends_at": row.ends_at.isoformat(),
        "is_verified": _is_verified(provider.session, row),
        "clerk": {"name": clerk.name, "roles": list(clerk.usable_roles)},
        # these can be confirmed only by somebody who is there
        **({"family": [], "companies": []} if is_absent else list_first(provider.session, row.subject, provider.now)),
    }


def _require_representative(provider: Provider, visit: Any) -> str | None:
    """Return the member or guardian who is at the counter, if any. Raise `SessionEnded` once that role has ended."""
    if visit.membership:
        member = companies.load(provider.session, visit.membership, provider.now)
        if member is None:
            raise SessionEnded
        return member.person
    if visit.guardianship:
        mandate = mandates.load_guardianship(provider.session, visit.guardianship, provider.now)
        if mandate is None:
            raise SessionEnded
        return mandate.agent
    return None


def _is_verified(session: Session, visit: Any) -> bool | None:
    """Return None for a company, where the member counts. A document that the clerk has read verifies its holder."""
    if visit.membership:
        return None
    if ID_NUMBER in visit.checks and AUTHORITY not in visit.checks:
        return True
    return is_verified(session, visit.subject)


def move(session: Session, clerk: str, before: str, family_id: str) -> None:
    """Let the visits that a clerk is serving continue after the clerk has signed in again. They then end together with
    the tokens of the new sign-in (the token family `family_id`). Visits of other clerks still end with the tokens of
    the old sign-in (`before`)."""
    moved = update(visits).where(visits.c.clerk == clerk, visits.c.family_id == before).values(family_id=family_id)
    session.execute(moved)


def end_visit(session: Session, secret: str) -> None:
    session.execute(delete(visits).where(visits.c.secret_hash == hash_secret(secret)))


def remove_expired(session: Session, now: datetime) -> None:
    session.execute(delete(visits).where(visits.c.ends_at < now))

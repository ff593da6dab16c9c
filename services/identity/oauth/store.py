"""Loads and saves authorization codes, tokens, and consents. Callers pass secrets as hashes."""

from __future__ import annotations

from dataclasses import dataclass, fields
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import Column, and_, bindparam, delete, exists, insert, or_, select, text, update
from sqlalchemy.dialects.postgresql import insert as upsert

from chassis.db.database import Session
from chassis.db.pipelining import with_next
from chassis.db.prepared_statements import Prepared
from services.identity.authentication.sessions.domain import SESSION_ABSOLUTE, SESSION_IDLE
from services.identity.core import tables
from services.identity.core.accounts.domain import Account
from services.identity.core.clients.domain import ACCESS_TOKEN_SECONDS
from services.identity.core.store import ACCOUNT_DETAILS, IS_OPEN, account_of
from services.identity.oauth.domain import AuthorizationCode, TokenFamily

_CODE = [tables.authorization_codes.c[field.name] for field in fields(AuthorizationCode)]
_FAMILY = [tables.token_families.c[field.name] for field in fields(TokenFamily)]

# these statements are built once, because every sign-in runs them. SQLAlchemy takes longer to build them than
# PostgreSQL takes to run them
_ADD_CODE = with_next(insert(tables.authorization_codes))
_TAKEN = (
    delete(tables.authorization_codes)
    .where(
        tables.authorization_codes.c.code_hash == bindparam("of"),
        tables.authorization_codes.c.client_id == bindparam("by"),
    )
    .returning(*_CODE)
    .cte("taken")
)
_TAKE_CODE = Prepared.of(
    "take_code",
    select(_TAKEN, *ACCOUNT_DETAILS).outerjoin(
        tables.accounts, and_(tables.accounts.c.subject == _TAKEN.c.subject, *IS_OPEN)
    ),
)
_ADD_FAMILY = with_next(insert(tables.token_families))
_GET_FAMILY = (
    select(*_FAMILY)
    .join(tables.accounts, tables.accounts.c.subject == tables.token_families.c.subject)
    .where(tables.token_families.c.id == bindparam("of"), *IS_OPEN)
)
_ADD_DISCLOSURE = text(
    """
    UPDATE token_families AS family SET told = array_append(told, :digest) WHERE id = :of
    RETURNING EXISTS (
        SELECT FROM token_families AS known
        WHERE known.told @> CAST(ARRAY[:digest] AS text[])
            AND (known.id = family.id OR (known.sid = family.sid AND known.client_id = family.client_id))
    )
    """
)
_ADD_REFRESH_TOKEN = with_next(insert(tables.refresh_tokens))
_LOCK_FAMILY = (
    select(*_FAMILY)
    .where(
        tables.token_families.c.id
        == select(tables.refresh_tokens.c.family_id)
        .where(tables.refresh_tokens.c.token_hash == bindparam("token"))
        .scalar_subquery()
    )
    .with_for_update()
)
_GET_REFRESH_TOKEN = text("SELECT expires_at, spent_at, successor FROM refresh_tokens WHERE token_hash = :token")
_SPEND_REFRESH_TOKEN = text(
    "UPDATE refresh_tokens SET spent_at = :now, successor = :successor WHERE token_hash = :token"
)
_GET_REVOKED = select(tables.revoked_access_tokens.c.jti).where(tables.revoked_access_tokens.c.jti == bindparam("jti"))
_IS_DISABLED = exists().where(tables.clients.c.is_disabled)
_GET_FAMILY_OF_TOKEN = Prepared.of(
    "family_of_token",
    _GET_FAMILY.add_columns(*ACCOUNT_DETAILS).where(
        tables.token_families.c.revoked_at.is_(None),
        ~_GET_REVOKED.exists(),
        ~_IS_DISABLED.where(tables.clients.c.id == tables.token_families.c.client_id),
    ),
)

_GET_CONSENT = Prepared.of(
    "consent",
    select(tables.consents.c.scopes).where(
        tables.consents.c.subject == bindparam("by"), tables.consents.c.client_id == bindparam("to")
    ),
)


def _values(found: Any, columns: list[Column[Any]]) -> dict[str, Any]:
    """Return the values of an object for these columns, as a row to save. `dataclasses.asdict` would copy every value,
    which takes as long as a statement in the database."""
    return {column.name: getattr(found, column.name) for column in columns}


def _read(row: Any, columns: list[Column[Any]]) -> dict[str, Any]:
    """Return the values of a row for these columns. Prepared statements give arrays as lists, and our objects have
    tuples."""
    return {name: tuple(value) if isinstance(value, list) else value for name, value in _values(row, columns).items()}


def add_code(session: Session, code: AuthorizationCode) -> None:
    session.execute(_ADD_CODE, _values(code, _CODE))


def take_code(session: Session, code_hash: str, client_id: str) -> tuple[AuthorizationCode, Account | None] | None:
    """Return the client's authorization code and delete it, so that it works only once, even if two requests come at
    the same time.

    The second value is the person's account, or None if it is closed or disabled.
    """
    row = _TAKE_CODE.execute(session, {"of": code_hash, "by": client_id}).first()
    if row is None:
        return None
    return AuthorizationCode(**_read(row, _CODE)), account_of(row) if row.username is not None else None


def revoke_family_of_code(session: Session, code_hash: str, now: datetime) -> None:
    family = tables.token_families
    session.execute(
        update(family).where(family.c.code_hash == code_hash, family.c.revoked_at.is_(None)).values(revoked_at=now)
    )


def add_family(session: Session, family: TokenFamily) -> None:
    session.execute(_ADD_FAMILY, _values(family, _FAMILY))


def get_family(session: Session, family_id: str) -> TokenFamily | None:
    """Return the family with this id, which is all tokens from one sign-in. Return None if there is none, or if the
    person's account is closed or disabled."""
    row = session.execute(_GET_FAMILY, {"of": family_id}).first()
    return TokenFamily(**row._mapping) if row else None


def get_family_of_token(session: Session, family_id: str, jti: str) -> tuple[TokenFamily, Account] | None:
    """Return the family of an access token, which is all tokens from the same sign-in, and the person's account. Return
    None if the account is closed, the account or the client is disabled, or this token or its family was revoked."""
    row = _GET_FAMILY_OF_TOKEN.execute(session, {"of": family_id, "jti": jti}).first()
    return (TokenFamily(**_read(row, _FAMILY)), account_of(row)) if row else None


def lock_family_of_refresh_token(session: Session, token_hash: str) -> TokenFamily | None:
    """Return the family of a refresh token, which is all tokens from the same sign-in, or None. Its row stays locked
    until the transaction ends. So if the token is used twice at the same time, the second request finds that it was
    used."""
    row = session.execute(_LOCK_FAMILY, {"token": token_hash}).first()
    return TokenFamily(**row._mapping) if row else None


def revoke_family(session: Session, family_id: str, now: datetime) -> None:
    family = tables.token_families
    session.execute(
        update(family).where(family.c.id == family_id, family.c.revoked_at.is_(None)).values(revoked_at=now)
    )


def add_disclosure(session: Session, family_id: str, digest: str) -> bool:
    """Save that the client reads these values about the person now. Return whether it has read them before in the same
    session."""
    return bool(session.execute(_ADD_DISCLOSURE, {"of": family_id, "digest": digest}).scalar())


def add_refresh_token(session: Session, token_hash: str, family_id: str, expires_at: datetime) -> None:
    row = {"token_hash": token_hash, "family_id": family_id, "expires_at": expires_at}
    session.execute(_ADD_REFRESH_TOKEN, row)


@dataclass(frozen=True, slots=True)
class RefreshToken:
    """A refresh token as the database has it. If it was used, it contains the next token in encrypted form
    (`successor`)."""

    expires_at: datetime
    spent_at: datetime | None
    successor: bytes | None


def get_refresh_token(session: Session, token_hash: str) -> RefreshToken:
    """Return the refresh token with this hash. Call `lock_family_of_refresh_token` first, so that no other request uses
    the token at the same time."""
    row = session.execute(_GET_REFRESH_TOKEN, {"token": token_hash}).one()
    return RefreshToken(row.expires_at, row.spent_at, None if row.successor is None else bytes(row.successor))


def spend_refresh_token(session: Session, token_hash: str, successor: bytes, now: datetime) -> None:
    session.execute(_SPEND_REFRESH_TOKEN, {"token": token_hash, "successor": successor, "now": now})


def use_proof(session: Session, proof_id: str, expires_at: datetime) -> bool:
    """Save that a client's proof for its key (DPoP) was used. Return False if it was used before, also by a request at
    the same time."""
    row = {"id": proof_id, "expires_at": expires_at}
    added = upsert(tables.dpop_proofs).values(row).on_conflict_do_nothing()
    return session.execute(added.returning(tables.dpop_proofs.c.id)).first() is not None


def revoke_access_token(session: Session, jti: str, expires_at: datetime) -> None:
    row = {"jti": jti, "expires_at": expires_at}
    session.execute(upsert(tables.revoked_access_tokens).values(row).on_conflict_do_nothing())


def is_client_token_live(session: Session, client_id: str, jti: str, generation: int) -> bool:
    """Return whether a machine client's token is not revoked, and its client is enabled and in the same generation."""
    client = tables.clients.c
    has_ended = exists().where(client.id == client_id, client.is_disabled | (client.generation != generation))
    is_dead = or_(_GET_REVOKED.exists(), has_ended)
    return not session.execute(select(is_dead), {"jti": jti}).scalar_one()


def add_pushed_request(session: Session, uri_hash: str, client_id: str, parameters: str, expires_at: datetime) -> None:
    row = {"uri_hash": uri_hash, "client_id": client_id, "parameters": parameters, "expires_at": expires_at}
    session.execute(insert(tables.pushed_requests).values(row | {"is_opened": False}))


def open_pushed_request(session: Session, uri_hash: str, client_id: str, now: datetime, until: datetime) -> str | None:
    """Return the parameters of a pushed authorization request, or None if it is unknown or has expired. Its row stays
    locked until the transaction ends. When the browser comes for the first time, the request is kept until `until`."""
    pushed = tables.pushed_requests
    is_it = (
        pushed.c.uri_hash == uri_hash,
        pushed.c.client_id == client_id,
        pushed.c.expires_at > now,
        pushed.c.answer.is_(None),
    )
    row = session.execute(select(pushed.c.parameters, pushed.c.is_opened).where(*is_it).with_for_update()).first()
    if row is None:
        return None
    if not row.is_opened:
        session.execute(update(pushed).where(*is_it).values(is_opened=True, expires_at=until))
    return str(row.parameters)


def remove_pushed_request(session: Session, uri_hash: str) -> None:
    session.execute(delete(tables.pushed_requests).where(tables.pushed_requests.c.uri_hash == uri_hash))


def save_pushed_response(session: Session, uri_hash: str, response: bytes, until: datetime) -> None:
    """Save the encrypted response to a pushed authorization request, and keep it for a moment."""
    pushed = tables.pushed_requests
    session.execute(update(pushed).where(pushed.c.uri_hash == uri_hash).values(answer=response, expires_at=until))


def get_pushed_response(session: Session, uri_hash: str, client_id: str, now: datetime) -> bytes | None:
    pushed = tables.pushed_requests.c
    is_it = (pushed.uri_hash == uri_hash, pushed.client_id == client_id, pushed.expires_at > now)
    return session.execute(select(pushed.answer).where(*is_it)).scalar()


def is_code_unused(session: Session, code_hash: str) -> bool:
    code = tables.authorization_codes.c
    return session.execute(select(code.code_hash).where(code.code_hash == code_hash)).first() is not None


def use_assertion(session: Session, client_id: str, jti_hash: str, expires_at: datetime) -> bool:
    """Save that a client has authenticated with this signed assertion. Return False if the client has used one with the
    same id before, also in a request at the same time."""
    row = {"client_id": client_id, "jti_hash": jti_hash, "expires_at": expires_at}
    used = upsert(tables.client_assertions).values(row).on_conflict_do_nothing()
    return session.execute(used.returning(tables.client_assertions.c.jti_hash)).first() is not None


def get_consent(session: Session, subject: str, client_id: str) -> frozenset[str]:
    scopes = _GET_CONSENT.execute(session, {"by": subject, "to": client_id}).scalar()
    return frozenset(scopes or ())


def save_consent(session: Session, subject: str, client_id: str, scopes: frozenset[str], now: datetime) -> None:
    row = {"subject": subject, "client_id": client_id, "scopes": sorted(scopes), "given_at": now}
    session.execute(
        upsert(tables.consents).values(row).on_conflict_do_update(index_elements=["subject", "client_id"], set_=row)
    )


def save_reported_sub(session: Session, subject: str, client_id: str, sub: str) -> None:
    consent = tables.consents.c
    is_outdated = (
        consent.subject == subject,
        consent.client_id == client_id,
        consent.reported_sub.is_distinct_from(sub),
    )
    session.execute(update(tables.consents).where(*is_outdated).values(reported_sub=sub))


def find_consenting_subject(session: Session, client_id: str, sub: str) -> str | None:
    consent = tables.consents.c
    found = select(consent.subject).join(tables.accounts, tables.accounts.c.subject == consent.subject)
    return session.execute(found.where(consent.client_id == client_id, consent.reported_sub == sub, *IS_OPEN)).scalar()


def remove_expired(session: Session, now: datetime) -> None:
    """Delete expired codes, tokens and sessions, which nobody can use any more."""
    for table in (tables.pushed_requests, tables.client_assertions, tables.initial_access_tokens):
        session.execute(delete(table).where(table.c.expires_at < now))
    started, seen = now - SESSION_ABSOLUTE, now - SESSION_IDLE
    web, family = tables.web_sessions.c, tables.token_families.c
    session.execute(delete(tables.web_sessions).where(or_(web.created_at < started, web.seen_at < seen)))
    for table in (tables.authorization_codes, tables.revoked_access_tokens, tables.dpop_proofs):
        session.execute(delete(table).where(table.c.expires_at < now))
    token = tables.refresh_tokens.c
    # keep a family a little longer than its last refresh token, because its last access token may still be valid
    ended = now - timedelta(seconds=ACCESS_TOKEN_SECONDS[1])
    is_live = exists().where(token.family_id == family.id, token.expires_at >= ended)
    old_enough = family.created_at < ended
    session.execute(delete(tables.token_families).where(old_enough, ~is_live))

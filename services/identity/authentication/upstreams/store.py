"""Loads and saves upstreams, and who is linked with them."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from sqlalchemy import delete, func, insert, select, update
from sqlalchemy.dialects.postgresql import JSONB, aggregate_order_by
from sqlalchemy.dialects.postgresql import insert as upsert

from chassis.db.database import Session
from services.identity.authentication.upstreams.domain import WECHAT
from services.identity.authentication.upstreams.tables import upstream_arrivals, upstream_links, upstreams

_UPSTREAM, _LINK, _ARRIVAL = upstreams.c, upstream_links.c, upstream_arrivals.c

_LABEL = func.jsonb_build_object(
    "name", _UPSTREAM.name, "kind", _UPSTREAM.kind, "label", _UPSTREAM.label, "is_open", _UPSTREAM.is_open
)
LABELS = select(
    func.jsonb_agg(aggregate_order_by(_LABEL, _UPSTREAM.added_at, _UPSTREAM.name), type_=JSONB)
).scalar_subquery()
"""The `name`, `kind` and `label` of each upstream, and whether the sign-in page shows its button (`is_open`). It is
None if there is no upstream. It is one value, so that another statement can read it, too."""


@dataclass(frozen=True, slots=True)
class UpstreamRow:
    """An upstream (an external login), as it is stored. `label` is its name on the button, by language. `source` names
    who gives people their ids there, such as the issuer: it cannot change. `options` are the encrypted settings of its
    kind, and `added_options` those that are stored in plain text (`base.added`)."""

    name: str
    kind: str
    label: dict[str, str]
    source: str
    options: bytes
    is_open: bool
    added_at: datetime
    added_options: dict[str, Any] = field(default_factory=dict)


def get(session: Session, name: str) -> UpstreamRow | None:
    row = session.execute(select(upstreams).where(upstreams.c.name == name)).first()
    return _row_of(row) if row else None


def lock(session: Session, name: str) -> None:
    """Let sign-ins with the upstream wait until the transaction ends (`lock_person`)."""
    session.execute(select(_UPSTREAM.name).where(_UPSTREAM.name == name).with_for_update())


def list_all(session: Session) -> list[UpstreamRow]:
    return [_row_of(row) for row in session.execute(select(upstreams).order_by(_UPSTREAM.added_at, _UPSTREAM.name))]


def _row_of(row: Any) -> UpstreamRow:
    values: dict[str, Any] = dict(row._mapping) | {"options": bytes(row.options)}
    return UpstreamRow(**values)


def list_labels(session: Session) -> list[dict[str, Any]]:
    """Return the name and the label of each upstream, and whether it is open (`LABELS`)."""
    return session.execute(select(LABELS)).scalar() or []


def save(session: Session, row: UpstreamRow) -> None:
    """Save a new or changed upstream. A known one stays open or closed, as it was."""
    values = {name: getattr(row, name) for name in UpstreamRow.__slots__}
    changed = {name: values[name] for name in ("label", "options", "added_options")}
    session.execute(upsert(upstreams).values(values).on_conflict_do_update(index_elements=["name"], set_=changed))


def set_open(session: Session, name: str, *, is_open: bool) -> bool:
    """Show or hide the upstream's button. Return False if there is no such upstream."""
    changed = update(upstreams).where(upstreams.c.name == name).values(is_open=is_open)
    return bool(session.execute(changed).rowcount)


def remove(session: Session, name: str) -> bool:
    return bool(session.execute(delete(upstreams).where(upstreams.c.name == name)).rowcount)


def count_links(session: Session) -> dict[str, int]:
    counted = select(_LINK.upstream, func.count().label("links")).group_by(_LINK.upstream)
    return {row.upstream: row.links for row in session.execute(counted)}


# Links between accounts and people at an upstream


def lock_person(session: Session, upstream: str, their_subject: str) -> str | None:
    """Lock this person of the upstream until the transaction ends, so that only one transaction at a time decides which
    account they get. Nobody can remove the upstream until then, either. Return its kind, or None if people cannot
    sign in with it now."""
    lock = func.pg_advisory_xact_lock(func.hashtextextended(f"{upstream}\x1f{their_subject}", 50))
    found = select(_UPSTREAM.is_open, _UPSTREAM.kind, lock).where(_UPSTREAM.name == upstream)
    row = session.execute(found.with_for_update(read=True, key_share=True)).first()
    return row.kind if row and row.is_open else None


def find_account(session: Session, upstream: str, their_subject: str) -> str | None:
    this = (_LINK.upstream == upstream, _LINK.their_subject == their_subject)
    return session.execute(select(_LINK.subject).where(*this)).scalar()


def add_link(session: Session, upstream: str, their_subject: str, subject: str, now: datetime) -> None:
    row = {"upstream": upstream, "their_subject": their_subject, "subject": subject}
    session.execute(insert(upstream_links).values(row | {"linked_at": now, "used_at": now}))


def record_use(session: Session, upstream: str, their_subject: str, now: datetime, *, reports_time: bool) -> bool:
    """Record that this person signs in, and whether the upstream has said when they signed in there. Return False if
    they are not linked with any account."""
    this = (_LINK.upstream == upstream, _LINK.their_subject == their_subject)
    return bool(
        session.execute(update(upstream_links).where(*this).values(used_at=now, tells_time=reports_time)).rowcount
    )


def list_links(session: Session, subject: str) -> list[Any]:
    """Return the upstreams with which the account is linked, with `name`, `kind`, `label`, `is_open`, `linked_at`,
    `used_at` and `tells_time`. Somebody who is linked twice with one upstream gets one entry."""
    found = (
        select(
            upstreams.c.name,
            upstreams.c.kind,
            upstreams.c.label,
            upstreams.c.is_open,
            func.min(_LINK.linked_at).label("linked_at"),
            func.max(_LINK.used_at).label("used_at"),
            # of the kinds, only OpenID providers can report the time of a sign-in
            func.coalesce(func.bool_or(_LINK.tells_time), upstreams.c.kind == "openid").label("tells_time"),
        )
        .join(upstreams, upstreams.c.name == _LINK.upstream)
        .where(_LINK.subject == subject)
        .group_by(upstreams.c.name)
        .order_by(upstreams.c.name)
    )
    return list(session.execute(found))


def list_openids(session: Session, subject: str, upstream: str | None = None) -> list[str]:
    """Return the OpenIDs with which the account signs in inside WeChat, with this upstream or with any."""
    found = select(_LINK.their_subject).join(upstreams, _UPSTREAM.name == _LINK.upstream)
    if upstream is not None:
        found = found.where(_LINK.upstream == upstream)
    return list(session.execute(found.where(_LINK.subject == subject, _UPSTREAM.kind == WECHAT)).scalars())


def move_links(session: Session, source: str, subject: str) -> bool:
    """Give the links of the account `source` to another one. Return False if there were none."""
    return bool(session.execute(update(upstream_links).where(_LINK.subject == source).values(subject=subject)).rowcount)


def remove_links(session: Session, subject: str, upstream: str | None = None) -> bool:
    """Remove the account's links with this upstream, or with all. Return False if there were none."""
    is_it = (_LINK.subject == subject, *(() if upstream is None else (_LINK.upstream == upstream,)))
    return bool(session.execute(delete(upstream_links).where(*is_it)).rowcount)


# People who came back, and must still answer a question


def add_arrival(session: Session, secret_hash: str, upstream: str, encrypted: bytes, expires_at: datetime) -> None:
    row = {"secret_hash": secret_hash, "upstream": upstream, "sealed": encrypted, "expires_at": expires_at}
    session.execute(insert(upstream_arrivals).values(row))


def get_arrival(session: Session, secret_hash: str, now: datetime) -> bytes | None:
    this = (_ARRIVAL.secret_hash == secret_hash, _ARRIVAL.expires_at > now)
    encrypted = session.execute(select(_ARRIVAL.sealed).where(*this)).scalar()
    return bytes(encrypted) if encrypted is not None else None


def take_arrival(session: Session, secret_hash: str, now: datetime) -> bytes | None:
    """Delete an arrival and return it. If two requests do this at the same time, only one of them gets it."""
    this = (_ARRIVAL.secret_hash == secret_hash, _ARRIVAL.expires_at > now)
    encrypted = session.execute(delete(upstream_arrivals).where(*this).returning(_ARRIVAL.sealed)).scalar()
    return bytes(encrypted) if encrypted is not None else None


def remove_expired(session: Session, now: datetime) -> None:
    session.execute(delete(upstream_arrivals).where(_ARRIVAL.expires_at <= now))

"""Loads and saves mandate requests (requests to act for another person)."""

from __future__ import annotations

import uuid
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, fields
from datetime import datetime
from typing import Any, Final

from sqlalchemy import delete, insert, or_, select, text, update

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from chassis.domain.responses.companies import MAX_COMPANIES
from services.identity.core import tables
from services.identity.core.assurance import CHECKED
from services.identity.core.identifiers.domain import PHONE
from services.identity.core.identifiers.tables import identifiers
from services.identity.delegation.companies.domain import INVITATION_LIFETIME
from services.identity.delegation.mandate_requests.domain import (
    AGREED,
    ANSWER_PERIOD,
    COUNTER_PERIOD,
    DECLINED,
    RETENTION,
    TAKEN_BACK,
    MandateRequest,
)
from services.identity.delegation.mandate_requests.tables import mandate_requests
from services.identity.delegation.mandates.domain import OFFER_LIFETIME

_ROW = [mandate_requests.c[field.name] for field in fields(MandateRequest)]
_MAX_INVITATIONS: Final = 20
MAX_SESSION_MANDATES: Final = 200
"""An agent's tasks, bookings and links rest on the mandates in their session, so the limit is above what a community
worker holds. Guardianships come first, then the newest."""

_FIRST = Prepared(
    "family_of_session",
    """
    WITH own AS MATERIALIZED (
        SELECT blind_index FROM identifiers WHERE subject = :subject AND kind = 'phone' AND confirmed_at IS NOT NULL
    )
    SELECT *, NULL::json AS company,
        CASE WHEN kind = 'acts' THEN (SELECT principal FROM mandates WHERE id = shown.id::uuid) END AS account
    FROM (
        (SELECT asked.id::text, 'asks' AS kind, agent.name, asked.item, NULL AS number, asked.asked_at AS at
        FROM mandate_requests AS asked JOIN accounts AS agent ON agent.subject = asked.agent
        WHERE asked.phone_index = (SELECT blind_index FROM own) AND asked.answer IS NULL
            AND asked.agent <> :subject AND asked.asked_at > :waits_since AND agent.closed_at IS NULL
        ORDER BY asked.asked_at DESC, asked.id LIMIT 5)
        UNION ALL
        (SELECT id::text, 'asked', named, item, NULL, asked_at
        FROM mandate_requests WHERE agent = :subject AND answer IS NULL AND asked_at > :waits_since
        ORDER BY asked_at DESC, id LIMIT 5)
        UNION ALL
        (SELECT agreed.id::text, 'counter', other.name, NULL, NULL, agreed.answered_at
        FROM mandate_requests AS agreed
        JOIN accounts AS other ON other.subject IN (agreed.agent, agreed.principal) AND other.subject <> :subject
        WHERE (agreed.agent = :subject OR agreed.principal = :subject)
            AND agreed.answer = 'agreed' AND agreed.mandate IS NULL AND agreed.answered_at > :agreed_since
        ORDER BY agreed.answered_at DESC, agreed.id LIMIT 5)
        UNION ALL
        (SELECT offer.id::text, 'offers', principal.name, offer.item, offer.number, offer.created_at
        FROM mandates AS offer JOIN accounts AS principal ON principal.subject = offer.principal
        WHERE (
            offer.agent = :subject OR offer.named_index = ANY (
                ARRAY(SELECT blind_index FROM identifiers WHERE subject = :subject AND confirmed_at IS NOT NULL)
            )
        ) AND offer.kind = 'authorisation' AND offer.accepted_at IS NULL AND offer.ended_at IS NULL
            AND offer.created_at > :offered_since AND offer.ends_at > :now AND offer.principal <> :subject
        ORDER BY offer.created_at DESC, offer.id LIMIT 5)
        UNION ALL
        (SELECT held.id::text, 'acts', principal.name, held.item, held.number, held.accepted_at
        FROM mandates AS held JOIN accounts AS principal ON principal.subject = held.principal
        WHERE held.agent = :subject AND held.accepted_at IS NOT NULL AND held.ended_at IS NULL AND held.ends_at > :now
            AND principal.closed_at IS NULL
        ORDER BY held.kind = 'guardianship' DESC, held.accepted_at DESC, held.id LIMIT :max_mandates)
        UNION ALL
        -- mandates that have ended, too: the history of a case still names their agents
        (SELECT agent.subject, 'helps', agent.name, NULL, NULL, max(coalesce(held.accepted_at, held.created_at))
        FROM mandates AS held JOIN accounts AS agent ON agent.subject = held.agent
        WHERE held.principal = :subject AND (held.accepted_at IS NOT NULL OR held.rests_since IS NOT NULL)
            AND agent.closed_at IS NULL
        GROUP BY agent.subject
        ORDER BY max(coalesce(held.accepted_at, held.created_at)) DESC, agent.subject LIMIT 20)
    ) AS shown
    UNION ALL
    (SELECT member.id::text, 'company', company.name, NULL, NULL, member.offered_at, json_build_object(
        'company', member.company, 'items', member.items, 'needs_review', member.needs_review,
        'is_invitation', member.accepted_at IS NULL, 'role', member.role,
        'credit_code', (SELECT credit_code FROM companies WHERE subject = member.company)
    ), NULL
    FROM company_members AS member JOIN accounts AS company ON company.subject = member.company
    WHERE member.ended_at IS NULL AND (member.accepted_at IS NOT NULL OR member.offered_at > :invited_since) AND (
        member.person = :subject OR member.person IS NULL AND member.accepted_at IS NULL AND member.named_index = ANY (
            ARRAY(SELECT blind_index FROM identifiers WHERE subject = :subject AND confirmed_at IS NOT NULL)
        )
    )
    ORDER BY member.accepted_at DESC NULLS LAST, member.id LIMIT :max_companies)
    """,
)


_REPLACE = text(
    """
    UPDATE mandate_requests SET phone_index = changed.new
    FROM unnest(CAST(:old AS bytea[]), CAST(:new AS bytea[])) AS changed (old, new) WHERE phone_index = changed.old
    """
)


@dataclass(frozen=True, slots=True)
class NamedRequest:
    """A request to act for another person, with the names of both people. `is_checked` says whether the identity of the
    person who asks was checked."""

    request: MandateRequest
    agent: str
    is_checked: bool
    principal: str | None


def list_first(session: Session, subject: str, now: datetime) -> dict[str, list[dict[str, Any]]]:
    """Return what the pages show about the people who help this person or whom they help: requests and permissions to
    act for somebody (`family`). All their `companies` come with the same statement, so that people without one pay
    nothing for them.

    `kind` says what each entry is: somebody asks the person (`asks`), the person has asked somebody (`asked`), a clerk
    has to see documents (`counter`), somebody offers a mandate (`offers`), the person may act for somebody (`acts`),
    or somebody may act for the person or has done so (`helps`). `id` is the id of the request or permission. For
    `helps` it is the account of the other person, which `acts` has as `account`.
    """
    times = {"waits_since": now - ANSWER_PERIOD, "agreed_since": now - COUNTER_PERIOD, "now": now}
    times["offered_since"] = now - OFFER_LIFETIME
    limits = {"invited_since": now - INVITATION_LIFETIME, "max_companies": MAX_COMPANIES + _MAX_INVITATIONS}
    limits["max_mandates"] = MAX_SESSION_MANDATES
    rows = _FIRST.execute(session, {"subject": subject, **limits, **times}).all()
    companies = [{"id": row.id, "name": row.name} | row.company for row in rows if row.company]
    invitations = [company for company in companies if company["is_invitation"]]
    memberships = [company for company in companies if not company["is_invitation"]]
    return {
        "family": [
            {"id": row.id, "kind": row.kind, "name": row.name, "item": row.item, "number": row.number}
            | ({"account": row.account} if row.account else {})
            for row in rows
            if not row.company
        ],
        "companies": invitations[:_MAX_INVITATIONS] + memberships,
    }


def add(session: Session, request: MandateRequest) -> None:
    session.execute(insert(mandate_requests).values(asdict(request)))


def load(session: Session, request_id: object) -> MandateRequest | None:
    """Return the request with this id, or None. Its row stays locked until the transaction ends. If the text is not an
    id, the result is None, too."""
    try:
        known = str(uuid.UUID(str(request_id)))
    except ValueError:
        return None
    row = session.execute(select(*_ROW).where(mandate_requests.c.id == known).with_for_update()).first()
    return MandateRequest(**row._mapping) if row else None


def find_open(
    session: Session, agent: str, phone_indexes: Sequence[bytes], item: str | None, now: datetime
) -> MandateRequest | None:
    """Return the request that this person has already made to the same phone number about the same service item, if it
    still waits for an answer. Otherwise return None."""
    row = mandate_requests.c
    same = (row.agent == agent, row.phone_index.in_(phone_indexes), row.item.is_not_distinct_from(item))
    waits = (row.answer.is_(None), row.asked_at > now - ANSWER_PERIOD)
    found = session.execute(select(*_ROW).where(*same, *waits).limit(1)).first()
    return MandateRequest(**found._mapping) if found else None


def index_of_holder(session: Session, phone_indexes: Sequence[bytes]) -> bytes | None:
    """Return the blind index under which somebody has confirmed a phone number, or None. `phone_indexes` are those that
    it may have during key rotation."""
    row = identifiers.c
    held = (row.kind == PHONE, row.blind_index.in_(phone_indexes), row.confirmed_at.is_not(None))
    # the lock makes `replace_indexes` wait for the new request
    return session.execute(select(row.blind_index).where(*held).with_for_update(read=True)).scalar()


def replace_indexes(session: Session, indexes: Mapping[bytes, bytes]) -> None:
    """Replace the blind indexes of phone numbers in requests, so that those that still wait are found after key
    rotation. `indexes` maps the old indexes to the new ones."""
    if indexes:
        session.execute(_REPLACE, {"old": list(indexes), "new": list(indexes.values())})


def was_declined(session: Session, agent: str, phone_indexes: Sequence[bytes]) -> bool:
    row = mandate_requests.c
    refused = (row.agent == agent, row.phone_index.in_(phone_indexes), row.answer == DECLINED)
    return session.execute(select(row.id).where(*refused).limit(1)).first() is not None


def holds(session: Session, subject: str, phone_index: bytes) -> bool:
    """Return whether this phone number is the person's own, which they must have confirmed."""
    return session.execute(_own_phone(subject).where(identifiers.c.blind_index == phone_index)).first() is not None


def list_of(session: Session, subject: str) -> list[NamedRequest]:
    """Return the requests to act for somebody that concern this person, the newest first. The person has made them, has
    agreed to them, or owns the phone number to which they were made and has not answered yet. Rate
    limits and `RETENTION` keep the list short."""
    row, agent, principal = mandate_requests.c, tables.accounts.c, tables.accounts.alias("principal")
    is_mine = or_(
        row.agent == subject,
        row.principal == subject,
        (row.phone_index == _own_phone(subject).scalar_subquery()) & row.answer.is_(None),
    )
    found = (
        select(*_ROW, agent.name.label("agent_name"), agent.assurance, principal.c.name.label("principal_name"))
        .join(tables.accounts, agent.subject == row.agent)
        .outerjoin(principal, (principal.c.subject == row.principal) & (row.answer == AGREED))
    )
    found = found.where(is_mine, agent.closed_at.is_(None))
    rows = session.execute(found.order_by(row.asked_at.desc(), row.id))
    return [_named(each) for each in rows]


def _own_phone(subject: str) -> Any:
    row = identifiers.c
    return select(row.blind_index).where(row.subject == subject, row.kind == PHONE, row.confirmed_at.is_not(None))


def _named(row: Any) -> NamedRequest:
    values = dict(row._mapping)
    agent, assurance, principal = (values.pop(name) for name in ("agent_name", "assurance", "principal_name"))
    return NamedRequest(MandateRequest(**values), agent, assurance >= CHECKED, principal)


def answer(session: Session, request_id: str, **changes: Any) -> None:
    session.execute(update(mandate_requests).where(mandate_requests.c.id == request_id).values(changes))


def refuse_agreed_since(session: Session, principal: str, since: datetime, now: datetime) -> None:
    """Decline the requests to which the account has agreed after the time `since`. Those that a clerk has already
    confirmed stay."""
    row = mandate_requests.c
    agreed = (row.principal == principal, row.answer == AGREED, row.mandate.is_(None), row.answered_at > since)
    changes = {"answer": DECLINED, "answered_at": now, "principal": None}
    session.execute(update(mandate_requests).where(*agreed).values(changes))


def remove_expired(session: Session, now: datetime) -> None:
    """Remove old requests that nobody has answered. They contain hashes of phone numbers, whose owners may have no
    account."""
    row = mandate_requests.c
    unanswered = or_(row.answer.is_(None), row.answer == TAKEN_BACK)
    session.execute(delete(mandate_requests).where(unanswered, row.asked_at < now - RETENTION))

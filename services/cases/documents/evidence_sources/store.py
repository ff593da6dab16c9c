"""The statements for registers, questions to them, and agreements with sources."""

from __future__ import annotations

import json
import logging
from collections.abc import Collection, Mapping
from dataclasses import asdict, fields
from datetime import datetime
from typing import Any

from sqlalchemy import DateTime, Row, any_, bindparam, delete, func, literal, select, text, update
from sqlalchemy.dialects.postgresql import insert as insert_unless

from chassis.crypto.encryption import DataCipher, DecryptionError
from chassis.db.database import Session
from chassis.webhooks.retry_policy import CircuitBreaker
from services.cases.documents.evidence_sources.agreements import Agreement, Terms
from services.cases.documents.evidence_sources.domain import ClaimedQuestion, Registry
from services.cases.documents.evidence_sources.tables import registries, registry_questions, source_agreements

log = logging.getLogger(__name__)

_REGISTRY = tuple(registries.c[field.name] for field in fields(Registry))

# A process locks a register's row while it takes questions, so that two replicas do not count free slots at the same
# time. A locked row is skipped until the next turn. Only registers with due questions are locked, so nothing is locked
# while there is nothing to do.
_HOLD = text(
    """
    SELECT name FROM registries
    WHERE name = ANY(:usable) AND ended_at IS NULL AND (rests_until IS NULL OR rests_until <= :now) AND EXISTS (
        SELECT FROM registry_questions
        WHERE registry = registries.name AND outcome IS NULL AND next_attempt_at <= :now AND until > :now)
    ORDER BY name FOR NO KEY UPDATE SKIP LOCKED
    """
).bindparams(bindparam("now", type_=DateTime(timezone=True)))

# This is a separate statement after the lock, so that it sees what others have taken. A register that does not respond
# gets one question at a time from all replicas together. `busy` counts questions that this process is still sending
# although they were withdrawn.
_CLAIM = text(
    """
    UPDATE registry_questions SET attempts = attempts + 1, next_attempt_at = :taken_until, taken_until = :taken_until
    WHERE id IN (
        SELECT due.id FROM registries
        LEFT JOIN unnest(CAST(:busy AS text[]), CAST(:taken AS int[])) AS under_way (registry, places)
            ON under_way.registry = registries.name
        CROSS JOIN LATERAL (
            SELECT count(*) AS places FROM registry_questions
            WHERE registry = registries.name AND outcome IS NULL AND taken_until > :now
        ) AS everywhere
        CROSS JOIN LATERAL (
            SELECT id, next_attempt_at FROM registry_questions
            WHERE registry = registries.name AND outcome IS NULL AND next_attempt_at <= :now AND until > :now
            ORDER BY next_attempt_at, id
            LIMIT greatest(0, CASE WHEN failures > 0 THEN 1 ELSE :each END
                - greatest(coalesce(under_way.places, 0), everywhere.places))
            FOR UPDATE SKIP LOCKED
        ) AS due
        WHERE registries.name = ANY(:held)
        ORDER BY due.next_attempt_at, due.id LIMIT :most
    )
    RETURNING CAST(id AS text) AS id, CAST(evidence AS text) AS evidence, number, asks, registry, kind, item,
        attempts, keys, accepts_list,
        (SELECT national_code FROM document_type_sources WHERE type = kind) AS national_code
    """
).bindparams(bindparam("now", type_=DateTime(timezone=True)), bindparam("taken_until", type_=DateTime(timezone=True)))


# Registers


def save_registry(session: Session, registry: Registry, now: datetime) -> None:
    """Save a register. An existing one with this name is replaced, and reopened if it was ended."""
    values = asdict(registry) | {"kinds": list(registry.kinds)}
    saved = insert_unless(registries).values(values | {"made_at": now})
    # leave out the key: setting it, even to its old value, would lock the row against questions that refer to it
    again = {name: value for name, value in values.items() if name != "name"}
    again |= {"ended_at": None, "failures": 0, "rests_until": None}
    session.execute(saved.on_conflict_do_update(index_elements=["name"], set_=again))


def end_registry(session: Session, name: str, now: datetime) -> bool:
    row = registries.c
    ended = update(registries).where(row.name == name, row.ended_at.is_(None)).values(ended_at=now)
    return bool(session.execute(ended).rowcount)


def list_registries(session: Session) -> list[Row[Any]]:
    """List all registers by name with all columns, including ended ones."""
    return list(session.execute(select(registries).order_by(registries.c.name)))


def get_registry(session: Session, name: str) -> Registry | None:
    row = session.execute(select(*_REGISTRY).where(registries.c.name == name)).one_or_none()
    return None if row is None else _registry(row)


def find_registry(session: Session, owner: str, kind: str, *, for_list: bool = False) -> Registry | None:
    """Return the active register that answers for `owner` and has this kind of evidence."""
    row = registries.c
    found = select(*_REGISTRY).where(row.owner == owner, literal(kind) == any_(row.kinds), row.ended_at.is_(None))
    if for_list:
        found = found.where(row.gives_lists)
    first = session.execute(found.order_by(row.name).limit(1)).one_or_none()
    return None if first is None else _registry(first)


def get_breaker(session: Session, name: str) -> CircuitBreaker:
    """Lock and return the state of a register's circuit breaker.

    Because of the lock, replicas do not overwrite each other's results. New questions can still be sent during the
    lock.
    """
    row = registries.c
    found = session.execute(
        select(row.failures, row.rests_until).where(row.name == name).with_for_update(key_share=True)
    ).one()
    return CircuitBreaker(found.failures, found.rests_until)


def save_breaker(session: Session, name: str, breaker: CircuitBreaker) -> None:
    values = {"failures": breaker.failures, "rests_until": breaker.rests_until}
    session.execute(update(registries).where(registries.c.name == name).values(values))


# Questions


def add_question(
    session: Session, cipher: DataCipher, question: ClaimedQuestion, until: datetime, now: datetime
) -> None:
    """Add a question. An existing one stays unchanged."""
    values = {
        "id": question.id,
        "registry": question.registry.name,
        "evidence": question.evidence,
        "number": question.number,
        "asks": question.asks,
        "kind": question.kind,
        "item": question.item,
        "accepts_list": question.accepts_list,
        "keys": cipher.encrypt(json.dumps(dict(question.keys)).encode(), question.id.encode()),
        "next_attempt_at": now,
        "until": until,
        "asked_at": now,
    }
    session.execute(insert_unless(registry_questions).values(values).on_conflict_do_nothing(index_elements=["id"]))


def claim(
    session: Session,
    cipher: DataCipher,
    usable: Collection[str],
    busy: Mapping[str, int],
    each: int,
    limit: int,
    now: datetime,
    taken_until: datetime,
) -> list[ClaimedQuestion]:
    """Claim due questions with a lease until `taken_until`.

    If the process dies before it saves the result, another one takes over. `usable` are the registers that this process
    can ask. `each` limits the open questions to one register over all replicas, and `limit` limits the new questions in
    total. A question that cannot be decrypted is finished.
    """
    held = list(session.execute(_HOLD, {"usable": list(usable), "now": now}).scalars())
    if not held:
        return []
    values = {"held": held, "busy": list(busy), "taken": list(busy.values()), "each": each, "most": limit}
    rows = session.execute(_CLAIM, values | {"now": now, "taken_until": taken_until}).all()
    if not rows:
        return []
    names = {row.registry for row in rows}
    found = session.execute(select(*_REGISTRY).where(registries.c.name.in_(names)))
    by_name = {row.name: _registry(row) for row in found}
    claimed = []
    for row in rows:
        try:
            keys = json.loads(cipher.decrypt(bytes(row.keys), row.id.encode()))
        except DecryptionError:
            log.error("question %s to a register is given up, because another ONEHALL_CASES_KEY encrypted it", row.id)  # noqa: TRY400
            finish(session, row.id, "sealed-otherwise", now)
        else:
            about = (row.id, row.evidence, row.number, row.asks)
            claimed.append(
                ClaimedQuestion(
                    *about,
                    by_name[row.registry],
                    row.kind,
                    row.item,
                    row.attempts,
                    keys,
                    row.national_code,
                    row.accepts_list,
                )
            )
    return claimed


def finish(session: Session, question: str, outcome: str, now: datetime) -> None:
    """Finish a question and delete its search keys."""
    row = registry_questions.c
    over = update(registry_questions).where(row.id == question, row.outcome.is_(None))
    session.execute(over.values(_over(outcome, now)))


def _over(outcome: str, now: datetime) -> dict[str, Any]:
    return {"outcome": outcome, "finished_at": now, "keys": None, "next_attempt_at": None, "taken_until": None}


def finish_of_evidence(session: Session, evidence: str, outcome: str, now: datetime) -> None:
    """Finish all questions about this evidence, and delete their search keys."""
    row = registry_questions.c
    over = update(registry_questions).where(row.evidence == evidence, row.outcome.is_(None))
    session.execute(over.values(_over(outcome, now)))


def postpone(session: Session, question: str, until: datetime) -> None:
    row = registry_questions.c
    still = update(registry_questions).where(row.id == question, row.outcome.is_(None))
    session.execute(still.values(next_attempt_at=until, taken_until=None))


def prolong(session: Session, evidence: str, until: datetime) -> None:
    """Give all open questions about this evidence another deadline."""
    row = registry_questions.c
    still = update(registry_questions).where(row.evidence == evidence, row.outcome.is_(None))
    session.execute(still.values(until=until))


def finish_of_registry(session: Session, registry: str, outcome: str, now: datetime) -> None:
    """Finish all questions to this register, and delete their search keys."""
    row = registry_questions.c
    over = update(registry_questions).where(row.registry == registry, row.outcome.is_(None))
    session.execute(over.values(_over(outcome, now)))


def finish_late(session: Session, now: datetime) -> None:
    """Finish questions whose deadline has passed, at most 100."""
    row = registry_questions.c
    late = select(row.id).where(row.outcome.is_(None), row.until <= now).limit(100).with_for_update(skip_locked=True)
    over = update(registry_questions).where(row.id.in_(late.scalar_subquery())).values(_over("late", now))
    session.execute(over)


def delete_over(session: Session, before: datetime) -> None:
    """Delete questions that were finished before this time, at most 1,000."""
    row = registry_questions.c
    some = select(row.id).where(row.finished_at < before).limit(1_000).scalar_subquery()
    session.execute(delete(registry_questions).where(row.id.in_(some)))


def measure(session: Session) -> tuple[int, Any]:
    """Return the number of open questions and the time of the oldest one."""
    row = registry_questions.c
    count, oldest = session.execute(select(func.count(), func.min(row.asked_at)).where(row.outcome.is_(None))).one()
    return count, oldest


# Agreements


def add_agreement(session: Session, source: str, reference: str, terms: Terms, now: datetime) -> Agreement | None:
    """Add an agreement. Return None if the source already has one with this reference."""
    values = {
        "source": source,
        "reference": reference,
        "documents": _documents(terms),
        "items": list(terms.items),
        "starts_at": terms.starts_at,
        "ends_at": terms.ends_at,
        "made_at": now,
    }
    added = insert_unless(source_agreements).values(values)
    added = added.on_conflict_do_nothing(index_elements=["source", "reference"])
    row = session.execute(added.returning(source_agreements)).one_or_none()
    return None if row is None else _agreement(row)


def agreements_of(session: Session, source: str) -> list[Agreement]:
    found = select(source_agreements).where(source_agreements.c.source == source)
    return [_agreement(row) for row in session.execute(found)]


def list_agreements(session: Session) -> list[Agreement]:
    """List all agreements by source, including ended ones."""
    row = source_agreements.c
    statement = select(source_agreements).order_by(row.source, row.made_at, row.reference)
    return [_agreement(found) for found in session.execute(statement)]


def extend_agreement(session: Session, source: str, reference: str, ends_at: datetime) -> Agreement | None:
    """Extend an agreement. Return None if there is no active agreement."""
    return _change_agreement(session, source, reference, {"ends_at": ends_at})


def end_agreement(session: Session, source: str, reference: str, now: datetime) -> Agreement | None:
    """End an agreement. Return None if there is no active agreement."""
    return _change_agreement(session, source, reference, {"ended_at": now})


def _change_agreement(session: Session, source: str, reference: str, values: Mapping[str, Any]) -> Agreement | None:
    row = source_agreements.c
    conditions = (row.source == source, row.reference == reference, row.ended_at.is_(None))
    changed = update(source_agreements).where(*conditions).values(**values).returning(source_agreements)
    found = session.execute(changed).one_or_none()
    return None if found is None else _agreement(found)


def _documents(terms: Terms) -> dict[str, list[str] | None]:
    return {kind: None if fields is None else list(fields) for kind, fields in terms.documents.items()}


def _agreement(row: Row[Any]) -> Agreement:
    documents = {kind: None if fields is None else tuple(fields) for kind, fields in row.documents.items()}
    terms = Terms(documents, tuple(row.items), row.starts_at, row.ends_at)
    return Agreement(row.id, row.source, row.reference, terms, row.ended_at)


def _registry(row: Row[Any]) -> Registry:
    values = dict(row._mapping)
    values["kinds"] = tuple(row.kinds)
    return Registry(**values)

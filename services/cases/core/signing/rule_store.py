"""The table of the offices' rules. Rows are only added, so the table is also the log of changes."""

from __future__ import annotations

import json
import uuid
from dataclasses import asdict
from typing import Any, Final

from sqlalchemy import Row, text

from chassis.db.database import Session
from onehall.contracts.successors import Successors
from services.cases.core.signing.rule import Level, Named, Rule
from services.cases.core.signing.rule_book import RuleBook

_CACHE_SIZE: Final = 4
_books: dict[str, RuleBook] = {}

_SELECT: Final = (
    "SELECT serial, department, region, level, saved_at, saved_by, reviewers, signers, services, handovers"
    " FROM signing_rules"
)
_ALL: Final = text(f"{_SELECT} ORDER BY serial")
_UP_TO: Final = text(
    f"{_SELECT} WHERE serial <= (SELECT serial FROM signing_rules WHERE revision = :revision) ORDER BY serial"  # noqa: S608
)
_LOCK: Final = text("SELECT pg_advisory_xact_lock(hashtext('signing_rules'), 0)")
_ADD: Final = text(
    """
    INSERT INTO signing_rules
        (serial, revision, department, region, level, saved_at, saved_by, reviewers, signers, services, handovers)
    VALUES (
        :serial, :revision, :department, :region, :level, :saved_at, :saved_by, CAST(:reviewers AS jsonb),
        CAST(:signers AS jsonb), CAST(:services AS jsonb), CAST(:handovers AS jsonb)
    )
    """
)


def load_book(session: Session) -> RuleBook:
    return RuleBook(_read(row) for row in session.execute(_ALL))


def lock_book(session: Session) -> RuleBook:
    """Return the rules, to which nobody else can add before the transaction ends."""
    session.execute(_LOCK)
    return load_book(session)


def get_book(session: Session, revision: str) -> RuleBook:
    """Return the rules as they were at a revision (`Case.signing_revision`). That never changes, so it is cached."""
    book = _books.get(revision)
    if book is None:
        book = RuleBook(_read(row) for row in session.execute(_UP_TO, {"revision": revision}))
        if len(_books) >= _CACHE_SIZE:
            _books.clear()
        _books[revision] = book
    return book


def add(session: Session, rule: Rule) -> None:
    """Call `lock_book` first. The revision is random, because a restored database uses serials again."""
    values = {
        "serial": rule.serial,
        "revision": str(uuid.uuid4()),
        "department": rule.department,
        "region": rule.region,
        "level": int(rule.level),
        "saved_at": rule.saved_at,
        "saved_by": rule.saved_by,
        "reviewers": _write_people(rule.reviewers),
        "signers": _write_people(rule.signers),
        "services": json.dumps(dict(rule.services)),
        "handovers": json.dumps(rule.handovers.handovers),
    }
    session.execute(_ADD, values)


def _write_people(people: tuple[Named, ...]) -> str:
    return json.dumps([asdict(person) for person in people])


def _read_people(people: list[dict[str, Any]]) -> tuple[Named, ...]:
    return tuple(Named(**person) for person in people)


def _read(row: Row[Any]) -> Rule:
    return Rule(
        serial=row.serial,
        department=row.department,
        region=row.region,
        level=Level(row.level),
        saved_at=row.saved_at,
        saved_by=row.saved_by,
        reviewers=_read_people(row.reviewers),
        signers=_read_people(row.signers),
        services={item: Level(level) for item, level in row.services.items()},
        handovers=Successors(row.handovers),
    )

"""Deduplication: recent claims are cached by the connections that saw them, and stored in the database. Both keep only
what was committed."""

from __future__ import annotations

import uuid
from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import text
from sqlalchemy.exc import IntegrityError

from chassis.db import cooldown_keys
from chassis.db.database import Database, Session
from tests.support.checks.sql_counter import counting

NOW = datetime(2026, 3, 2, 9, tzinfo=UTC)
WINDOW = timedelta(minutes=10)


@pytest.fixture
def key() -> bytes:
    return cooldown_keys.key_of("test", str(uuid.uuid4()))


def claim(database: Database, key: bytes, now: datetime = NOW) -> bool:
    with database.transaction() as session:
        return bool(cooldown_keys.claim(session, [key], WINDOW, now))


def fail_at_commit(session: Session) -> None:
    """Let the commit of this transaction fail, and leave its connection as it is."""
    session.execute(text("CREATE TEMP TABLE alone (id int UNIQUE DEFERRABLE INITIALLY DEFERRED) ON COMMIT DROP"))
    session.execute(text("INSERT INTO alone VALUES (1), (1)"))


def test_a_failed_commit_releases_its_claims(cases_database: Database, key: bytes) -> None:
    with pytest.raises(IntegrityError), cases_database.transaction() as session:  # noqa: PT012 it fails at its end
        assert cooldown_keys.claim(session, [key], WINDOW, NOW)
        fail_at_commit(session)
    assert claim(cases_database, key)
    assert not claim(cases_database, key)


def test_rolling_back_a_savepoint_releases_its_claims(cases_database: Database, key: bytes) -> None:
    with cases_database.transaction() as session, session.begin_nested() as savepoint:
        assert cooldown_keys.claim(session, [key], WINDOW, NOW)
        savepoint.rollback()
    assert claim(cases_database, key)


def test_a_claim_made_with_a_clock_hours_ahead_does_not_block_the_key(cases_database: Database, key: bytes) -> None:
    assert claim(cases_database, key, NOW + timedelta(hours=8))
    assert claim(cases_database, key)
    assert not claim(cases_database, key)
    cases_database.dispose()
    assert not claim(cases_database, key), "also for a connection that does not remember it"


def test_a_connection_remembers_a_claim_of_another_until_it_expires(cases_database: Database, key: bytes) -> None:
    assert claim(cases_database, key)
    cases_database.dispose()
    assert not claim(cases_database, key, NOW + WINDOW / 2)
    with counting(cases_database) as statements:
        assert not claim(cases_database, key, NOW + WINDOW / 2)
    assert not statements
    assert claim(cases_database, key, NOW + WINDOW)

"""Prepared statements, which are planned once, on a pool of one connection."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from unittest.mock import Mock

import pytest
from sqlalchemy import Integer, bindparam, literal_column, select, text
from sqlalchemy.exc import DataError, NotSupportedError

from chassis.db import prepared_statements
from chassis.db.database import Database
from chassis.db.pipelining import PipelinedCursor
from chassis.db.prepared_statements import CombinedQuery, Prepared
from cli.local.platform import Platform
from onehall.contracts.errors import ServiceUnavailable
from tests.support.checks.sql_counter import counting

WORDS = Prepared("two_words", "SELECT CAST(:first AS text) || :second || CAST(:first AS text) AS words")


def run_statement(database: Database) -> None:
    with database.transaction() as session:
        WORDS.execute(session, {"first": "a", "second": "b"})


@pytest.fixture
def database(servers: Platform) -> Iterator[Database]:
    database = Database(servers.environment["ONEHALL_RATING_DATABASE_URL"], 1)
    yield database
    database.dispose()


def test_a_statement_is_prepared_once_for_each_connection(database: Database) -> None:
    with counting(database) as statements:
        for second in ("b", "'; --", "%s :first"):
            with database.transaction() as session:
                found = WORDS.execute(session, {"first": "a", "second": second, "other": 1}).scalar_one()
            assert found == f"a{second}a"
    assert [each.split()[0] for each in (*statements.once, *statements)] == ["SELECT", "PREPARE", *["EXECUTE"] * 3]
    database.dispose()
    with counting(database) as statements, database.transaction() as session:
        WORDS.execute(session, {"first": "a", "second": "b"})
    assert len(statements.once) == 2, "the new connection has no prepared statements"


def test_behind_a_pooler_nothing_is_prepared(database: Database, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(prepared_statements, "is_direct", lambda _: False)
    with counting(database) as statements, database.transaction() as session:
        assert WORDS.execute(session, {"first": "a", "second": "'%s"}).scalar_one() == "a'%sa"
    assert [each.split()[0] for each in statements] == ["SELECT"]


def test_a_prepared_statement_survives_a_rollback(database: Database) -> None:
    with suppress(ZeroDivisionError), database.transaction() as session:
        WORDS.execute(session, {"first": "a", "second": "b"})
        raise ZeroDivisionError
    with database.transaction() as session:
        assert WORDS.execute(session, {"first": "a", "second": "b"}).scalar_one() == "aba"


def test_a_lost_connection_raises_service_unavailable_and_the_pool_recovers(database: Database) -> None:
    with pytest.raises(ServiceUnavailable), database.transaction() as session:
        session.execute(text("SELECT pg_terminate_backend(pg_backend_pid())"))
    with database.transaction() as session:
        assert session.scalar(text("SELECT 1")) == 1


def test_a_failed_statement_raises_without_values_and_rolls_back_its_savepoint(database: Database) -> None:
    number = Prepared("number_of", "SELECT CAST(CAST(:words AS text) AS int) AS number")
    with database.transaction() as session:
        session.execute(text("SELECT pg_advisory_xact_lock(1)"))
        with pytest.raises(DataError) as raised, session.begin_nested():
            number.execute(session, {"words": "Zhang San"})
        assert number.execute(session, {"words": "7"}).one().number == 7
    assert "Zhang" not in f"{raised.value!r} {raised.value} {raised.value.orig!r}"


def test_a_connection_interrupted_during_a_statement_is_discarded(database: Database) -> None:
    class Ended(BaseException):
        """As when a thread is killed."""

    run_statement(database)
    with database.transaction() as session:
        first = session.scalar(text("SELECT pg_backend_pid()"))
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(PipelinedCursor, "execute", Mock(side_effect=Ended))
        with pytest.raises(Ended):
            run_statement(database)
    with database.transaction() as session:
        assert session.scalar(text("SELECT pg_backend_pid()")) != first


def test_a_migration_changes_what_a_prepared_statement_returns(database: Database) -> None:
    statement = Prepared("of_migrated", "SELECT one FROM migrated")
    with database.transaction() as session:
        session.execute(text("CREATE TABLE migrated AS SELECT 1 AS one"))
    try:
        with database.transaction() as session:
            assert statement.execute(session, {}).scalar_one() == 1
        with database.transaction() as session:
            session.execute(text("ALTER TABLE migrated ALTER one TYPE text"))
        with pytest.raises(ServiceUnavailable), database.transaction() as session:
            statement.execute(session, {})
        with database.transaction() as session:
            assert statement.execute(session, {}).scalar_one() == "1"
    finally:
        with database.transaction() as session:
            session.execute(text("DROP TABLE migrated"))


def test_a_not_supported_error_is_not_taken_for_an_outage(database: Database) -> None:
    """It has the same code as an outdated statement. An event would wait for ever, and never become a dead letter."""
    part = Prepared("part_of_day", "SELECT extract(hour FROM CAST(:day AS date))")
    with database.transaction() as session:
        first = session.scalar(text("SELECT pg_backend_pid()"))
    with pytest.raises(NotSupportedError), database.transaction() as session:
        part.execute(session, {"day": "2026-01-01"})
    with database.transaction() as session:
        assert session.scalar(text("SELECT pg_backend_pid()")) == first


def test_a_statement_that_sqlalchemy_has_built_takes_parameters_only(database: Database) -> None:
    doubled = select((bindparam("number", type_=Integer) * literal_column("2")).label("twice"))
    with database.transaction() as session:
        assert Prepared.of("doubled", doubled).execute(session, {"number": 4}).one().twice == 8
    with pytest.raises(ValueError, match="param_1"):
        Prepared.of("plus_one", select(bindparam("number", type_=Integer) + 1))


def test_several_reads_are_sent_as_one(database: Database) -> None:
    numbers = Prepared("numbers_to", "SELECT n, n * 2 AS twice FROM generate_series(1, CAST(:most AS int)) AS n")
    both = CombinedQuery("numbers_and_words", numbers=numbers, words=WORDS)
    values = {"most": 2, "first": "a", "second": "b"}
    with database.transaction() as session:
        both.execute(session, values)
    with counting(database) as statements, database.transaction() as session:
        found = [both.execute(session, values | {"most": count}) for count in (2, 0)]
    assert found[0] == {"numbers": [{"n": 1, "twice": 2}, {"n": 2, "twice": 4}], "words": [{"words": "aba"}]}
    assert found[1] == {"numbers": [], "words": [{"words": "aba"}]}
    assert len(statements) == 2


@pytest.mark.parametrize("is_direct", [True, False])
def test_a_statement_may_contain_a_percent_sign(
    database: Database, monkeypatch: pytest.MonkeyPatch, is_direct: bool
) -> None:
    monkeypatch.setattr(prepared_statements, "is_direct", lambda _: is_direct)
    statement = Prepared("with_percent_sign", "SELECT CAST(:share AS text) || '%'")
    with database.transaction() as session:
        assert statement.execute(session, {"share": "5"}).scalar_one() == "5%"

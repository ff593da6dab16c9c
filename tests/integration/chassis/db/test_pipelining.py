"""Pipelining: a transaction is still committed or rolled back as a whole, although some of its statements are sent
together."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing
from typing import Any

import pytest
from sqlalchemy import text
from sqlalchemy.exc import DBAPIError, IntegrityError

from chassis.db.database import Database
from chassis.db.pipelining import with_next
from chassis.db.postgres import listen
from chassis.db.prepared_statements import Prepared
from cli.local.platform import Platform
from onehall.contracts.errors import ServiceUnavailable
from tests.support.checks import rollback_leaks
from tests.support.checks.sql_counter import counting
from tests.support.servers.processes import wait_until

ADD = text("INSERT INTO inbox_cursor (source, subject, sequence) VALUES ('test', :subject, 1)")
ADD_WITH_NEXT = with_next(ADD)
PREPARED_ADD = Prepared(
    "test_kept", "INSERT INTO inbox_cursor (source, subject, sequence) VALUES ('test', :subject, 1)"
)
WRONG = (text("SELECT 1 / 0"), {})
SUBJECTS = [{"subject": "joined-1"}, {"subject": "joined-2"}]


@pytest.fixture
def database(servers: Platform) -> Iterator[Database]:
    database = Database(servers.environment["ONEHALL_RATING_DATABASE_URL"], 1)
    yield database
    with database.transaction() as session:
        session.execute(text("DELETE FROM inbox_cursor WHERE source = 'test'"))
    database.dispose()


def count(database: Database) -> int:
    with database.transaction() as session:
        return int(session.execute(text("SELECT count(*) FROM inbox_cursor WHERE source = 'test'")).scalar_one())


def run(database: Database, *steps: tuple[Any, Any]) -> None:
    """Run statements with their values in one transaction."""
    with database.transaction() as session:
        for statement, values in steps:
            session.execute(statement, values)


def test_an_error_rolls_back_all_statements(database):
    with pytest.raises(IntegrityError):
        run(database, (ADD, SUBJECTS[0]), (ADD, SUBJECTS[0]))
    assert count(database) == 0


@pytest.mark.parametrize("before", [[], [(text("SELECT 1"), {})]])
def test_a_bulk_insert_is_rolled_back_too(database, before):
    with pytest.raises(DBAPIError):
        run(database, *before, (ADD, SUBJECTS), WRONG)
    assert count(database) == 0
    run(database, *before, (ADD, SUBJECTS))
    assert count(database) == 2


@pytest.mark.parametrize("wrong", ["SELEC", "SELECT 1 / 0"])
def test_the_connection_works_after_its_first_statement_has_failed(database, wrong):
    with pytest.raises(DBAPIError):
        run(database, (text(wrong), {}))
    assert count(database) == 0


def test_a_deferred_statement_runs_before_the_next_one(database):
    with database.transaction() as session:
        for subject in SUBJECTS:
            session.execute(ADD_WITH_NEXT, subject)
        found = session.execute(text("SELECT subject FROM inbox_cursor WHERE subject LIKE 'joined-%' ORDER BY subject"))
        assert [row.subject for row in found] == ["joined-1", "joined-2"]
        session.execute(ADD_WITH_NEXT, {"subject": "100 % joined"})
    assert count(database) == 3


def test_a_deferred_statement_is_rolled_back_with_the_transaction(database):
    with pytest.raises(DBAPIError):
        run(database, (ADD_WITH_NEXT, SUBJECTS[0]), WRONG)
    assert count(database) == 0


@pytest.mark.parametrize("more", [[], [(ADD, SUBJECTS[1])], [(ADD, SUBJECTS)]])
def test_an_error_of_a_deferred_statement_rolls_back_everything(database, more):
    with pytest.raises(IntegrityError):
        run(database, (ADD, SUBJECTS[0]), (ADD_WITH_NEXT, SUBJECTS[0]), *more)
    assert count(database) == 0


def test_a_read_takes_one_round_trip_and_a_write_one_more_to_commit(database):
    with counting(database) as statements:
        count(database)
    assert (len(statements), statements.trips) == (1, 1)
    with counting(database) as statements:
        run(database, (ADD, SUBJECTS[0]))
    assert (len(statements), statements.trips) == (1, 2)
    with counting(database) as statements:
        run(database, (ADD_WITH_NEXT, {"subject": "joined-3"}), (ADD_WITH_NEXT, {"subject": "joined-4"}))
    assert (len(statements), statements.trips) == (2, 1)
    assert count(database) == 3


def test_a_savepoint_rolls_back_only_what_came_after_it(database):
    def fail(session):
        with session.begin_nested():
            session.execute(ADD_WITH_NEXT, SUBJECTS[0])
            session.execute(*WRONG)

    with database.transaction() as session:
        session.execute(ADD_WITH_NEXT, SUBJECTS[1])
        with pytest.raises(DBAPIError):
            fail(session)
        session.execute(ADD_WITH_NEXT, {"subject": "joined-3"})
    assert count(database) == 2


def test_a_savepoint_rolls_back_its_last_statement_too(database):
    with database.transaction() as session:
        session.execute(ADD, SUBJECTS[0])
        with pytest.raises(IntegrityError), session.begin_nested():
            session.execute(ADD_WITH_NEXT, SUBJECTS[0])
        session.execute(ADD, SUBJECTS[1])
    assert count(database) == 2


def test_a_lock_that_a_read_takes_holds_until_the_end(servers):
    database = Database(servers.environment["ONEHALL_RATING_DATABASE_URL"], 2)
    lock = text("SELECT pg_try_advisory_xact_lock(4711)")
    with database.transaction() as session, database.transaction() as another:
        assert session.execute(lock).scalar_one()
        assert not another.execute(lock).scalar_one()
    database.dispose()


@pytest.fixture
def adding(database: Database) -> Iterator[tuple[Any, Any]]:
    """A read whose function writes."""
    body = "INSERT INTO inbox_cursor (source, subject, sequence) VALUES ('test', 'unseen', 1)"
    run(database, (text(f"CREATE FUNCTION add_unseen() RETURNS void LANGUAGE sql AS $$ {body} $$"), {}))
    yield text("SELECT add_unseen()"), {}
    run(database, (text("DROP FUNCTION add_unseen"), {}))


def test_a_write_that_a_rollback_would_keep_fails_the_test_in_which_it_happens(database, adding):
    with pytest.raises(ServiceUnavailable):
        run(database, adding)
    with pytest.raises(AssertionError, match="add_unseen"):
        rollback_leaks.require_none()
    rollback_leaks.require_none()
    run(database, (ADD, SUBJECTS[0]), adding)
    assert count(database) == 2


def test_a_notification_is_sent_by_the_commit_alone(database):
    notify = text("SELECT pg_notify('outbox', :said)")
    with closing(listen(database.url, ["outbox"], "test")) as listening:
        with pytest.raises(DBAPIError):
            run(database, (notify, {"said": "undone"}), WRONG)
        run(database, (notify, {"said": "done"}))
        assert wait_until("it is heard", lambda: payloads_of(listening)) == ["done"]


def payloads_of(listening):
    listening.poll()
    return [each.payload for each in listening.notifies if each.payload]


def test_a_prepared_statement_without_a_result_is_sent_with_the_next_one(database):
    with database.transaction() as session:
        PREPARED_ADD.execute_with_next(session, SUBJECTS[0])
    with counting(database) as statements, database.transaction() as session:
        PREPARED_ADD.execute_with_next(session, SUBJECTS[1])
    assert (len(statements), statements.trips, count(database)) == (1, 1, 2)


def test_a_prepared_statement_fails_in_the_savepoint_that_it_belongs_to(database):
    with database.transaction() as session:
        PREPARED_ADD.execute_with_next(session, SUBJECTS[0])
        with pytest.raises(IntegrityError), session.begin_nested():
            PREPARED_ADD.execute_with_next(session, SUBJECTS[0])
        PREPARED_ADD.execute_with_next(session, SUBJECTS[1])
    assert count(database) == 2


def test_the_engine_has_no_connection_event_listeners(database):
    """A single listener of SQLAlchemy's events for connections makes each transaction a quarter slower."""
    # the class has such a mark, too, if another test has listened to all engines
    assert "_has_events" not in vars(database._engine)

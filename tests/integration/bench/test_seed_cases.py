"""`make bench` fills today's tables with many cases."""

from __future__ import annotations

import os
from collections.abc import Iterator
from pathlib import Path

import pytest
from sqlalchemy import text

from bench import long_history, restore_time
from bench.support import seed_cases
from chassis.db.database import Database
from cli.local.platform import Platform
from services.cases.catalogue.yaml_loader import shipped
from services.cases.reports.findings import aggregation
from tests.support.cases.transactions import transaction
from tests.support.checks.recounted_findings import recount
from tests.support.factories.encryption_keys import KEY
from tests.support.servers import old_schemas

COUNTED = text("SELECT count(*), EXISTS (SELECT FROM findings) AND EXISTS (SELECT FROM finding_figures) FROM cases")
FOUND = text(
    "SELECT concat_ws('.', to_char(month, 'YYYY-MM'), kind, item, nullif(what, '')),"
    " array_agg(number ORDER BY number DESC) FROM findings"
    " WHERE department = 'civil-affairs' AND kind <> 'filed' GROUP BY 1"
)
EVENTS_AND_DOCUMENTS = text(
    "SELECT (SELECT count(*) FROM outbox) = (SELECT count(*) FROM case_history), (SELECT max(position) FROM outbox),"
    " (SELECT count(*) FROM attachments)"
)


@pytest.fixture
def new_database(servers: Platform, monkeypatch: pytest.MonkeyPatch) -> Iterator[Database]:
    with old_schemas.new_database(servers, "cases") as url:
        monkeypatch.setenv("ONEHALL_CASES_DATABASE_URL", url)
        database = Database(url)
        yield database
        database.dispose()


def test_a_long_history_is_measured(new_database: Database) -> None:
    assert len(long_history.measure(new_database.url, count=50, rounds=1)) == 2 * len(long_history.STEPS)


def test_the_cases_of_a_measurement_fit_into_the_tables(new_database: Database) -> None:
    seed_cases.fill(os.environ["ONEHALL_CASES_DATABASE_URL"], "citizen", 1, 200)
    seed_cases.encrypt_forms(new_database.url, KEY)
    with new_database.transaction() as session:
        assert session.execute(COUNTED).one() == (200, True)
        assert session.execute(text("SELECT count(*) FROM case_forms")).scalar_one() == 200


def test_the_seeded_findings_match_a_recount_from_the_histories(new_database: Database) -> None:
    seed_cases.fill(os.environ["ONEHALL_CASES_DATABASE_URL"], "citizen", 1, 3_000)
    with new_database.transaction() as session:
        found = dict(map(tuple, session.execute(FOUND)))
        items = [shipped().get(code).description for code in seed_cases.ITEMS]
        assert found == recount(session.connection.cursor(), "civil-affairs", items)
        assert {name.split(".")[1] for name in found} == {"slow", "document", "counter"}
        session.execute(text("UPDATE findings_counted SET older = '99'"))
        while aggregation.count_batch(transaction(session)):
            pass
        assert dict(map(tuple, session.execute(FOUND))) == found


def test_the_cases_of_a_restore_have_events_and_documents(new_database: Database, tmp_path: Path) -> None:
    url = os.environ["ONEHALL_CASES_DATABASE_URL"]
    for first, end in ((1, 20), (21, 50)):
        seed_cases.fill(url, "citizen", first, end)
        restore_time.add_events_and_documents(url, tmp_path / "files", documents=10)
    with new_database.transaction() as session:
        assert session.execute(EVENTS_AND_DOCUMENTS).one() == (True, -1, 20)
    assert len([*(tmp_path / "files").iterdir()]) == 20

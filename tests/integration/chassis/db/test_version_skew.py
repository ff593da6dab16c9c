"""The databases are migrated under running processes only if these are known to be of the previous release."""

from __future__ import annotations

from contextlib import closing

import psycopg2
import pytest

from chassis import migrate
from onehall.contracts.release import PREVIOUS
from tests.released.release_data import restore
from tests.support.repository import ROOT
from tests.support.servers.old_schemas import empty_database

pytestmark = pytest.mark.slow


@pytest.fixture
def urls(servers, monkeypatch):
    """Two databases in the order of their migration. That of `notify` lacks migrations, and `identity`'s is empty."""
    with empty_database(servers) as notify, empty_database(servers) as identity:
        monkeypatch.setenv("ONEHALL_NOTIFY_DATABASE_URL", notify)
        monkeypatch.setenv("ONEHALL_IDENTITY_DATABASE_URL", identity)
        monkeypatch.setattr("sys.argv", ["chassis.migrate", "notify", "identity"])
        restore(notify, ROOT / "tests/released/0.4/notify.sql.xz")
        yield {"notify": notify, "identity": identity}


def query(url, statement):
    with closing(psycopg2.connect(url)) as connection, connection, connection.cursor() as cursor:
        cursor.execute(statement)
        return cursor.fetchall()


def list_revisions(urls):
    return [query(url, "SELECT version_num FROM alembic_version") for url in urls.values()]


def connected(url, name="onehall"):
    return closing(psycopg2.connect(url, application_name=name))


@pytest.mark.parametrize("release", ["0.4", PREVIOUS], ids=["older", "unfinished"])
def test_nothing_is_migrated_until_the_processes_are_stopped(release, urls, capsys):
    restore(urls["identity"], ROOT / "tests/released" / release / "identity.sql.xz")
    if release == PREVIOUS:
        assert query(urls["identity"], "DELETE FROM finished_releases RETURNING version")
    before = list_revisions(urls)
    with connected(urls["identity"]), pytest.raises(SystemExit, match=r"release by release.* stop all processes"):
        migrate.main()
    assert list_revisions(urls) == before

    with connected(urls["identity"], "psql"):
        migrate.main()
    assert capsys.readouterr().out.count("up to date") == 2
    # the new processes run, and the upgrade is started again
    with connected(urls["identity"]):
        migrate.main()
    assert capsys.readouterr().out.count("up to date") == 2


@pytest.mark.parametrize("is_new", [False, True], ids=["previous", "new"])
def test_processes_may_run_on_a_database_that_is_new_or_of_the_previous_release(is_new, urls, capsys):
    if not is_new:
        restore(urls["identity"], ROOT / "tests/released" / PREVIOUS / "identity.sql.xz")
    with connected(urls["identity"]):
        migrate.main()
    assert capsys.readouterr().out.count("up to date") == 2


def test_an_upgrade_that_has_left_out_rating_is_not_finished(urls, servers, monkeypatch):
    restore(urls["identity"], ROOT / "tests/released" / PREVIOUS / "identity.sql.xz")
    with empty_database(servers) as rating:
        monkeypatch.setenv("ONEHALL_RATING_DATABASE_URL", rating)
        monkeypatch.setattr("sys.argv", ["chassis.migrate", *urls, "rating"])
        restore(rating, ROOT / "tests/released" / PREVIOUS / "rating.sql.xz")
        assert query(rating, "DELETE FROM finished_releases RETURNING version")
        with connected(rating), pytest.raises(SystemExit, match="processes use these databases: rating"):
            migrate.main()

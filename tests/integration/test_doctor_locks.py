"""`onehall doctor` names a forgotten lock in a real database, with the statement that ends it."""

from __future__ import annotations

from contextlib import closing

import psycopg2
import pytest

from cli import locks
from onehall.local.platform import Platform
from tests.processes import wait_until

pytestmark = pytest.mark.slow


def test_a_locked_table_is_named_with_its_holder(servers: Platform, monkeypatch: pytest.MonkeyPatch) -> None:
    url = servers.environment["ONEHALL_CASES_DATABASE_URL"]
    monkeypatch.setenv("ONEHALL_CASES_DATABASE_URL", url)
    with closing(psycopg2.connect(url, application_name="psql")) as forgotten:
        forgotten.cursor().execute("LOCK TABLE cases")
        (finding,) = wait_until("the lock is found", locks.find)
        pid = forgotten.info.backend_pid
    assert [finding.values[name] for name in ("service", "pid", "program", "tables")] == ["cases", pid, "psql", "cases"]
    assert f"pg_terminate_backend({pid})" in str(finding.next)
    wait_until("the lock is gone", lambda: not locks.find())

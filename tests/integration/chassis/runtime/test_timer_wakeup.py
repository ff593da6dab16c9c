"""A timer runs when its table has a new row, long before its interval is over."""

from contextlib import closing

import psycopg2
import pytest

from tests.support.servers.processes import running, wait_until

pytestmark = pytest.mark.slow

SERVICE = ["tests.support.messaging.run_timer_wakeup"]
INSERT = (
    "INSERT INTO escalations (event_id, number, item, department, role, at)"
    " VALUES (gen_random_uuid(), '1', 'x', 'x', 'officer', now())"
)


@pytest.fixture
def cursor(servers):
    with closing(psycopg2.connect(servers.environment["ONEHALL_NOTIFY_DATABASE_URL"])) as connection:
        connection.autocommit = True
        with connection.cursor() as cursor:
            yield cursor
            cursor.execute("DELETE FROM escalations WHERE number = '1'")


def test_a_new_row_wakes_the_timer_also_on_a_new_connection(servers, cursor, tmp_path):
    runs = tmp_path / "runs"
    runs.touch()

    def count():
        return len(runs.read_text())

    with running(SERVICE, servers.environment, ONEHALL_HTTP_PORT=str(servers.ports["notify"]), RUNS=str(runs)):
        # the timer runs once when it begins to listen, because rows may have arrived before
        wait_until("it listens", lambda: count() == 1)
        for expected in (2, 3):
            cursor.execute(INSERT)
            wait_until("the row has woken it", lambda expected=expected: count() == expected)
        cursor.execute(
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'onehall-waker'"
        )
        wait_until("it listens again", lambda: count() == 4)
        cursor.execute(INSERT)
        wait_until("the row has woken it", lambda: count() == 5)

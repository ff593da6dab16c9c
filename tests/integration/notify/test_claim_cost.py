"""A burst of messages comes while PostgreSQL's statistics still say that none is pending."""

import pytest
from sqlalchemy import text

from chassis.db.database import Database
from services.notify.sender import store

BURST = 2000
BATCH = 10

ADD = text(
    """
    INSERT INTO deliveries (id, event_id, event, recipient, channel, number, status)
    SELECT gen_random_uuid(), gen_random_uuid(), 'case.closed', :status || n, 'mail',
        CASE WHEN :has_case THEN :status || n END, :status
    FROM generate_series(1, :count) AS n
    """
)
ROWS_READ = text(
    "SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables WHERE relid = 'deliveries'::regclass"
)


@pytest.fixture
def database(servers):
    database = Database(servers.environment["ONEHALL_NOTIFY_DATABASE_URL"], 1)
    yield database
    database.dispose()


@pytest.mark.parametrize("has_case", [True, False])
def test_a_claim_does_not_read_the_backlog_for_each_message(database, has_case):
    with database.transaction() as session:
        # it hides the real table, and autovacuum never corrects its statistics
        session.execute(text("CREATE TEMPORARY TABLE deliveries (LIKE deliveries INCLUDING ALL) ON COMMIT DROP"))
        session.execute(ADD, {"status": "sent", "has_case": True, "count": 20_000})
        session.execute(text("ANALYZE deliveries"))
        session.execute(ADD, {"status": "pending", "has_case": has_case, "count": BURST})
        before = session.execute(ROWS_READ).scalar_one()
        assert len(store.claim(session, {"mail": BATCH}, 60)) == BATCH
        assert session.execute(ROWS_READ).scalar_one() - before < BURST

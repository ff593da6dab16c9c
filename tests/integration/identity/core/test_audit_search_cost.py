"""A search of the access log for rare entries does not read the others."""

import pytest
from sqlalchemy import text

from chassis.db.database import Database
from services.identity.core.audit_log.search import Filters, _load

FILL = text(
    """
    INSERT INTO access_log (id, at, account, viewer, client, role, department, channel, what, purpose)
    SELECT gen_random_uuid(), now(), 'citizen-' || n, 'officer', 'web', 'officer', 'busy', 'web', 'case', 'handling'
    FROM generate_series(1, 5000) AS n
    """
)
ROWS_READ = text("SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables WHERE relname = 'access_log'")


@pytest.fixture
def session(identity_database_url):
    database = Database(identity_database_url, pool_size=1)
    with database.transaction() as session:
        yield session
        session.rollback()
    database.dispose()


@pytest.mark.parametrize("filters", [Filters(department="quiet"), Filters(what="erasure")])
def test_a_rare_entry_is_found_without_reading_the_others(session, filters):
    session.execute(FILL)
    session.execute(text("ANALYZE access_log"))
    before = session.execute(ROWS_READ).scalar_one()
    _load(session, filters, None, 50)
    assert session.execute(ROWS_READ).scalar_one() - before < 100

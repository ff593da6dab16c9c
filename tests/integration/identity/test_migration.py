from __future__ import annotations

from alembic.autogenerate import compare_metadata
from alembic.migration import MigrationContext

import services.identity.service  # noqa: F401 (it imports the tables of every area)
from services.identity.core.tables import metadata

CHASSIS = (
    *("history", "replays", "queue_positions", "rate_limits", "schedule", "recently"),
    *("changes", "process_starts", "queue_dead_letters"),
    *("queue_requests", "dead_letter_listings", "conversions"),
)


def test_the_migrations_make_the_tables_that_the_code_expects(identity_database):
    with identity_database.transaction() as transaction:
        context = MigrationContext.configure(transaction, opts={"compare_type": True, "include_name": _is_compared})
        ours = [change for change in compare_metadata(context, metadata) if not _is_chassis(change)]
    assert ours == []


def _is_compared(name, kind, _parents):
    """Only plain SQL uses `access_changes`, because SQLAlchemy lacks its type `xid8`."""
    return (kind, name) != ("table", "access_changes")


def _is_chassis(change):
    """Return whether a table belongs to the chassis: the outbox with its partitions, the inbox, and the tables of the
    relay."""
    subject = change[1]
    name = getattr(getattr(subject, "table", subject), "name", "")
    return name.startswith(("outbox", "inbox")) or name in CHASSIS

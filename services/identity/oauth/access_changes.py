"""The changes that end or narrow access (`chassis.domain.access_keys`). Triggers write them, and gateways poll them.

Transactions commit in another order than that of their ids or times. So the cursor is a PostgreSQL snapshot: the next
poll gets exactly the rows that this snapshot could not see.
"""

from __future__ import annotations

from datetime import datetime
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.access_keys import KEPT_SECONDS, AccessChangePage
from services.identity.core.transaction import Transaction

PAGE_SIZE: Final = 10_000

# After a failover or a restore, the server may use transaction ids again. So a cursor names the server's start and the
# database, and any other cursor gets all rows. Restored rows can have ids that lie in the future, and must not come
# with every poll.
_LIST = text(
    """
    WITH server AS (
        SELECT extract(epoch FROM pg_postmaster_start_time()) || '-' || CAST('access_changes' AS regclass)::oid AS name
    ), known AS MATERIALIZED (
        SELECT CAST(CASE WHEN name = :server THEN CAST(:snapshot AS text) END AS pg_snapshot) AS snapshot FROM server
    ), unseen AS MATERIALIZED (
        -- materialized, or the planner would walk the primary key through the whole table at every poll
        SELECT id, key FROM access_changes, known
        WHERE transaction_id >= coalesce(pg_snapshot_xmin(snapshot), '0') AND (
            snapshot IS NULL OR (
                NOT pg_visible_in_snapshot(transaction_id, snapshot)
                AND pg_visible_in_snapshot(transaction_id, pg_current_snapshot())
            )
        )
    )
    SELECT server.name || '/' || pg_current_snapshot() AS cursor, found.id, found.key
    FROM server LEFT JOIN (SELECT id, key FROM unseen WHERE id > :after ORDER BY id LIMIT :size) AS found ON true
    ORDER BY found.id
    """
)
_REMOVE = text("DELETE FROM access_changes WHERE changed_at < now() - make_interval(secs => :seconds)")


def list_access_changes(tx: Transaction, cursor: str | None = None, after: int = 0) -> AccessChangePage:
    """Return what has changed since `cursor`, or all that still matters without one.

    For a further page, pass the same cursor and the page's `after`. The next poll needs the first page's cursor.
    """
    server, _, snapshot = (cursor or "").partition("/")
    values = {"server": server, "snapshot": snapshot or None, "after": after, "size": PAGE_SIZE}
    rows = tx.session.execute(_LIST, values).all()
    keys = [row.key for row in rows if row.key is not None]
    return {"keys": keys, "cursor": rows[0].cursor, "after": rows[-1].id if len(keys) == PAGE_SIZE else None}


def remove_expired(session: Session, _: datetime) -> None:
    """The triggers use the database's clock, so this does, too."""
    session.execute(_REMOVE, {"seconds": KEPT_SECONDS})

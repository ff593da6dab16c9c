"""Some migrations list the rows to convert in the table `schedule`, where no service has a handler for them."""

from __future__ import annotations

from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from cli.upgrade.conversion import BATCH_SIZE

_TAKE: Final = text(
    """
    WITH taken AS (
        DELETE FROM schedule WHERE name = :name AND key = ANY (ARRAY(
            SELECT key FROM schedule WHERE name = :name AND key > :after ORDER BY key LIMIT :most
        ))
        RETURNING key
    )
    SELECT key FROM taken ORDER BY key
    """
)


def take_jobs(session: Session, name: str, after: str) -> list[str]:
    """Delete the next batch of these jobs, and return their keys in order."""
    return list(session.execute(_TAKE, {"name": name, "after": after, "most": BATCH_SIZE}).scalars())

"""Reports to `cases` whether its requests have reached the applicants, because a case must not lapse otherwise.

The result follows from the stored messages and deliveries, and `messages.reach` is what was reported last. So a
report that fails is repeated, and a mail that bounces days later changes the result.
"""

from __future__ import annotations

import logging
from collections.abc import Callable, Mapping
from typing import Final

from sqlalchemy import text

from chassis.db.database import Database
from services.notify.domain import EXTRA_CHANNELS
from services.notify.gateway_api_client import ApiUnavailable
from services.notify.preferences.topics import REMINDERS, REQUESTS

log = logging.getLogger(__name__)

BATCH: Final = 100

# The latest request of a case and its reminders count together, and the newest of these messages has the result. It is
# pending while a message may still arrive, but for one day at most. A notice on an extra channel may never be seen.
# Deliveries are deleted after some time, which does not change a result. A company is reached if any member is
_CHANGED = text(
    """
    SELECT CAST(newest.id AS text) AS id, newest.number, result.reach
    FROM messages AS newest
    CROSS JOIN LATERAL (
        SELECT max(at) FILTER (WHERE event <> ALL (CAST(:reminders AS text[]))) AS requested_at, max(at) AS last_at
        FROM messages
        WHERE recipient = newest.recipient AND number = newest.number AND event = ANY (CAST(:asking AS text[]))
    ) AS times
    CROSS JOIN LATERAL (
        SELECT CASE
            WHEN bool_or(m.read_at IS NOT NULL OR d.status IN ('sent', 'delivered')) THEN 'reached'
            WHEN count(d.id) = 0 AND newest.reach = 'reached' THEN 'reached'
            WHEN bool_and(d.status = 'failed') OR min(m.at) < now() - interval '1 day'
                OR newest.answer_by <= current_date THEN 'unreached'
            ELSE 'pending'
        END AS reach
        FROM messages AS own
        JOIN messages AS m ON m.event_id = own.event_id AND (m.id = own.id OR starts_with(own.recipient, 'company:'))
        LEFT JOIN deliveries AS d ON d.event_id = m.event_id AND d.recipient = m.recipient
            AND d.channel <> ALL (CAST(:extra AS text[]))
        WHERE own.recipient = newest.recipient AND own.number = newest.number
          AND m.event = ANY (CAST(:asking AS text[]))
          AND m.at >= coalesce(times.requested_at, '-infinity')
    ) AS result
    WHERE newest.answer_by >= current_date - 1 AND newest.event = ANY (CAST(:asking AS text[]))
      AND newest.at = times.last_at AND NOT EXISTS (
          SELECT FROM messages WHERE event_id = newest.event_id AND id <> newest.id
              AND starts_with(recipient, 'company:')
      )
      AND result.reach IS DISTINCT FROM newest.reach
    ORDER BY newest.answer_by, newest.id LIMIT :batch
    """
)
_SAVE = text(
    """
    UPDATE messages SET reach = reported.reach
    FROM unnest(CAST(:ids AS uuid[]), CAST(:results AS text[])) AS reported (id, reach)
    WHERE messages.id = reported.id
    """
)


def report_changes(database: Database, report: Callable[[Mapping[str, str]], None]) -> bool:
    """Call `report` with the results that have changed, by case number. Return whether there may be more."""
    values = {"asking": list(REQUESTS), "reminders": list(REMINDERS), "extra": list(EXTRA_CHANNELS), "batch": BATCH}
    with database.transaction() as session:
        changed = session.execute(_CHANGED, values).all()
    if not changed:
        return False
    try:
        report({row.number: row.reach for row in changed})
    except ApiUnavailable as error:
        log.warning("whether %d requests have reached their applicants cannot be reported now: %s", len(changed), error)
        return False
    with database.transaction() as session:
        session.execute(_SAVE, {"ids": [row.id for row in changed], "results": [row.reach for row in changed]})
    return len(changed) == BATCH

"""Channel fallback: sends a notification on another channel if its own has been down for a day, for example because the
contract with the provider has ended. Otherwise, somebody would miss a deadline while their email address works.

This is only done for what people must do. All other notifications wait until the provider works again. Letters take
work, so they are only written three days after the notification was queued. If no other channel delivers, the
notification waits on its own again (`fall_back`).
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence

from sqlalchemy import text

from chassis.db.database import Session
from services.notify.channels.base import Provider
from services.notify.deliveries import LONG_OUTAGE, TRY_LOCK, fall_back
from services.notify.domain import BY_HAND, EXTRA_CHANNELS
from services.notify.kinds.table import URGENT_LETTERS, events_of
from services.notify.kinds.topics import ACTION
from services.notify.sender.circuit_breaker import ProviderState

BATCH_SIZE = 500

# while the same notification may still arrive by another channel, it needs no fallback. If none of its channels works,
# it leaves all of them at once. Nobody else may settle it concurrently (`deliveries.lock_notifications`)
_FAIL_OVERDUE = text(
    f"""
    UPDATE deliveries SET status = 'failed', last_error = :outage WHERE id IN (
        SELECT id FROM (
            SELECT id, event_id, recipient FROM deliveries AS late
            WHERE status = 'pending' AND channel = ANY (CAST(:away AS text[])) AND event = ANY (CAST(:urgent AS text[]))
              AND next_attempt_at <= now() AND locked_until IS NULL AND created_at < now() - interval '1 day'
              AND NOT EXISTS (
                  SELECT FROM deliveries AS other
                  WHERE other.event_id = late.event_id AND other.recipient = late.recipient AND other.id <> late.id
                    AND other.status <> 'failed' AND other.channel <> ALL (CAST(:extra AS text[]))
                    AND (other.status <> 'pending' OR other.channel <> ALL (CAST(:away AS text[])))
              )
              AND EXISTS (
                  SELECT FROM unnest(CAST(:working AS text[])) AS way (channel) WHERE NOT EXISTS (
                      SELECT FROM deliveries AS tried
                      WHERE tried.event_id = late.event_id AND tried.recipient = late.recipient
                        AND tried.channel = way.channel
                  ) AND (
                      channel <> ALL (CAST(:by_hand AS text[]))
                      OR late.event = ANY (CAST(:by_letter AS text[])) AND now() - interval '3 days' > (
                          SELECT min(tried.created_at) FROM deliveries AS tried
                          WHERE tried.event_id = late.event_id AND tried.recipient = late.recipient
                      )
                  )
              )
            ORDER BY created_at LIMIT :most FOR UPDATE SKIP LOCKED
        ) AS late WHERE {TRY_LOCK}
    )
    RETURNING CAST(id AS text)
    """  # noqa: S608 - no value is in it
)


def list_unavailable(
    channels: Mapping[str, Sequence[Provider]], conditions: Mapping[str, ProviderState], fallbacks: Collection[str]
) -> list[str]:
    """Return those of the `fallbacks` whose providers are all down now."""
    return [name for name in fallbacks if all(conditions[provider.name].failures for provider in channels[name])]


def reroute(session: Session, unavailable: Collection[str], fallbacks: Collection[str]) -> int:
    """Find urgent notifications that have waited for a day on one of the channels in `unavailable`, and send them on
    the next channel. Return how many there are. A notification for which no other channel works stays where it is."""
    working = [channel for channel in fallbacks if channel not in unavailable]
    values = {"away": list(unavailable), "working": working, "urgent": events_of([ACTION]), "most": BATCH_SIZE}
    traits = {
        "extra": list(EXTRA_CHANNELS),
        "by_hand": list(BY_HAND),
        "by_letter": URGENT_LETTERS,
        "outage": LONG_OUTAGE,
    }
    late = session.execute(_FAIL_OVERDUE, values | traits).scalars().all()
    if late:
        fall_back(session, late, unavailable)
    return len(late)

"""Enriches deliveries that are about to be sent with the unsubscribe token for the topic, and with the notifications
that a digest lists. Each is read once for all deliveries."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import replace

from sqlalchemy import text

from chassis.db.database import Session
from services.notify.booking_times import is_outdated
from services.notify.deliveries import has_left_digest
from services.notify.domain import MAIL
from services.notify.kinds.table import kind_of
from services.notify.kinds.topics import ACTION, DIGEST, DIGESTS
from services.notify.preferences.store import tokens_of
from services.notify.sender.delivery_attempt_types import Claim, Listed

# a digest that an operator sends again leaves out the notifications that have gone on another channel since
_LISTED = text(
    f"""
    SELECT CAST(digest.id AS text) AS digest, listed.event, listed.number, listed.item, listed.department, listed.ticket
    FROM deliveries AS digest JOIN deliveries AS listed ON listed.listed_in = digest.event_id
    WHERE digest.id = ANY (CAST(:digests AS uuid[])) AND NOT {is_outdated("listed")}
      AND NOT (digest.event = '{DIGEST}' AND listed.status = 'failed' AND {has_left_digest("listed")})
    ORDER BY listed.created_at, listed.id
    """  # noqa: S608 - no value is in it
)


def enrich(session: Session, claims: Sequence[Claim]) -> list[Claim]:
    """Return the same deliveries with `token` and `listed` filled in, where they apply."""
    topics = {claim.id: topic for claim in claims if (topic := _optional_topic(claim))}
    tokens = tokens_of(session, {(claim.recipient, topics[claim.id]) for claim in claims if claim.id in topics})
    listed = _find_listed(session, [claim.id for claim in claims if claim.event in DIGESTS])
    return [
        replace(claim, token=tokens.get((claim.recipient, topics.get(claim.id, ""))), listed=listed.get(claim.id, ()))
        if claim.id in topics or claim.id in listed
        else claim
        for claim in claims
    ]


def _optional_topic(claim: Claim) -> str | None:
    """Return the topic that the recipient can switch off with a link in the mail. Return None if there is nothing to
    switch off: for notifications that demand action, for one-time codes and for security notices."""
    if claim.event == DIGEST:
        return DIGEST
    topic = kind_of(claim.event).topic
    return topic if claim.channel == MAIL and topic != ACTION else None


def _find_listed(session: Session, digests: Sequence[str]) -> Mapping[str, Sequence[Listed]]:
    found: dict[str, list[Listed]] = defaultdict(list)
    if digests:
        for row in session.execute(_LISTED, {"digests": list(digests)}):
            found[row.digest].append(Listed(row.event, row.number, row.item, row.department, row.ticket))
    return found

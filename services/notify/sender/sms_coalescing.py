"""Coalesces the text messages that one request causes, such as "accepted" and "approved": only the most important one
is sent. Most providers have one approved text for all of them, and each costs money.

A request or a decision is never dropped, because an officer would then be asked to call the applicant
(`applicant_reached_reports`). The invitation to rate says something else, so it follows a little later.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import timedelta
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from onehall.contracts.events import RatingInvited
from services.notify.domain import SMS
from services.notify.kinds.definition import AtNight
from services.notify.kinds.table import (
    OF_APPOINTMENTS,
    OF_CASES,
    OF_EXTENSIONS,
    OF_OUTCOMES,
    OF_REVOCATIONS,
    REQUESTS,
    kind_of,
)
from services.notify.kinds.topics import ACTION
from services.notify.sender.delivery_attempt_types import Claim

HOLD_SECONDS: Final = 3
"""How long a text message waits for the other events of its request, which arrive one by one."""
INVITATION_SECONDS: Final = 45
"""How long an invitation to rate waits behind a decision. By default, providers take one message for a number in 30
seconds."""
HELD: Final = "deferred coalescing"

_KINDS: Final = OF_CASES | OF_APPOINTMENTS | OF_OUTCOMES | OF_EXTENSIONS | OF_REVOCATIONS
_ESSENTIAL: Final = [*REQUESTS, *OF_OUTCOMES, "question.asked", "case.approved", "case.refused", "case.not-accepted"]
_URGENT: Final = [kind.name for kind in _KINDS.values() if kind.topic == ACTION]

# Of two equally important messages, the earlier one is sent. A timer keeps the correlation id of the request that has
# set it, so the times are compared, too
_COMPARE = text(
    """
    SELECT CAST(own.id AS text) AS id,
        nullif(greatest(own.created_at + make_interval(secs => :hold), now()), now()) AS held_until,
        own.created_at + make_interval(secs => :behind) > now() AS is_fresh,
        ARRAY(
            SELECT other.event FROM deliveries AS other
            WHERE other.recipient = own.recipient AND other.channel = own.channel AND other.status <> 'failed'
              AND other.correlation_id = own.correlation_id AND other.event = ANY (:events)
              AND other.created_at - own.created_at BETWEEN interval '-1 minute' AND interval '1 minute'
              AND (other.number = own.number OR own.event <> ALL (:urgent))
              AND (other.event = ANY (:essential), other.event = ANY (:urgent), own.created_at, own.id)
                > (false, own.event = ANY (:urgent), other.created_at, other.id)
        ) AS outranked_by
    FROM deliveries AS own WHERE own.id = ANY (CAST(:ids AS uuid[]))
    """
)


def coalesce(session: Session, claims: Sequence[Claim]) -> Sequence[Claim]:
    """Return the claims, with a mark on each text message that another one replaces, or may still replace."""
    ids = [claim.id for claim in claims if _can_be_replaced(claim)]
    if not ids:
        return claims
    by_id = {claim.id: claim for claim in claims}
    values = {"ids": ids, "hold": HOLD_SECONDS, "events": list(_KINDS), "essential": _ESSENTIAL, "urgent": _URGENT}
    for row in session.execute(_COMPARE, values | {"behind": INVITATION_SECONDS}):
        claim = by_id[row.id]
        is_first_invitation = claim.event == RatingInvited.type and RatingInvited.type not in row.outranked_by
        if row.outranked_by and is_first_invitation:
            if row.is_fresh:
                by_id[row.id] = replace(claim, held_until=claim.created_at + timedelta(seconds=INVITATION_SECONDS))
        elif row.outranked_by:
            by_id[row.id] = replace(claim, is_over=True)
        elif kind_of(claim.event).at_night is not AtNight.OWN_ACT:
            by_id[row.id] = replace(claim, held_until=row.held_until)
    return list(by_id.values())


def _can_be_replaced(claim: Claim) -> bool:
    if claim.channel != SMS or claim.correlation_id is None:
        return False
    return claim.event in _KINDS and claim.event not in _ESSENTIAL

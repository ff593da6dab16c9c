"""Checks whether a message has become stale while it waited, or still concerns its recipient."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Final

from chassis.util import clock
from onehall.contracts.events import StepDue
from services.notify.contact_and_case_client import Contact
from services.notify.deliveries import NOTIFICATION
from services.notify.domain import EXTRA_CHANNELS
from services.notify.kinds.definition import Audience, DigestPart
from services.notify.kinds.table import TURN_LIFETIME, YOUR_TURN
from services.notify.rendering import Topic
from services.notify.sender.delivery_attempt_types import Claim
from services.notify.sender.quiet_hours import STAFF

NOTICE_AGE: Final = timedelta(days=1)
"""How old a notification may be that is sent on an extra channel, or to a group chat."""


def is_too_late(claim: Claim, now: datetime | None = None) -> bool:
    """Whether a message is too old to be sent, and only repeats what other channels have delivered already. When a
    provider works again after a month, nobody needs the notices of that month."""
    is_addition = claim.delivery_type.kind == STAFF or (
        claim.delivery_type.kind == NOTIFICATION and claim.delivery_type.channel in EXTRA_CHANNELS
    )
    max_age = TURN_LIFETIME if claim.event in YOUR_TURN else NOTICE_AGE
    return is_addition and (now or clock.now()) - (claim.happened_at or claim.created_at) > max_age


def is_still_with(topic: Topic, recipient: str) -> bool:
    """Whether a case is still with the staff who are notified about it. For a text to one officer, this is the officer
    `recipient`. For other texts, it is the department. A step of the applicant must still be theirs to confirm."""
    kind = topic.kind
    case_state = topic.case_state
    if topic.event == StepDue.type:
        return case_state is None or case_state.step != {}
    if not kind.is_in_work_digest or case_state is None:
        return True
    if kind.audience is Audience.OFFICER:
        return case_state.assignee == recipient
    if kind.digest_part is DigestPart.UNCLAIMED and case_state.assignee is not None:
        return False
    # operators look after cases wherever they are
    return kind.digest_part is DigestPart.FURTHER or case_state.handled_by == topic.department


def is_still_for(topic: Topic, contact: Contact) -> bool:
    """Whether the recipient still has the role and the department for which this message is meant."""
    if not topic.kind.is_in_work_digest:
        return True
    if topic.kind.audience is Audience.OPERATORS:
        return "operator" in contact.roles
    # supervisors are officers, too
    return "officer" in contact.roles and topic.department in (None, contact.department)

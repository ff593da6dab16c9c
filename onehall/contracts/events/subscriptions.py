"""The test event of subscriptions."""

from __future__ import annotations

from onehall.contracts.events.base import Event


class SubscriptionTested(Event):
    """Somebody has asked for a test of this subscription. The event has no data, and is about no case.

    It goes only to the subscription that asked. So it is in no history, and not among `EVENTS`, to which queues are
    bound.
    """

    type = "onehall.test"
    source = "cases"

    @property
    def subject(self) -> str:
        return "test"

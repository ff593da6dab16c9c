"""The retry policy: decides after an attempt to send a message whether it counts as sent, is retried with backoff, or
fails."""

from __future__ import annotations

from datetime import timedelta

from chassis.util import clock
from services.notify.channels.base import NotSent, Refused, TextRefused, Unanswered, Unavailable, Underway, Unexplained
from services.notify.deliveries import FAILED, NOTIFICATION, OF_ACCOUNTS, PENDING, SENT, TEXT_REFUSED, TEXT_SECONDS
from services.notify.domain import EXTRA_CHANNELS
from services.notify.letters.domain import PRINTING
from services.notify.sender.content_lookup import RetryPolicy
from services.notify.sender.delivery_attempt_types import Claim, Outcome
from services.notify.sender.provider_failover import SendResult

EXPIRED = "expired"
"""The error that is saved for a message that nobody needs any more. It does not count as a failure."""

NO_ADDRESS = "no-address"
"""The error that is saved for a message to somebody without an address on this channel. It does not count as a failure:
many people have only a phone, and some have nothing. They get the message on the next channel, or at the counter."""

PAUSE_SECONDS = 60.0
"""The pause after the first attempt to which a provider has not responded. Each further pause is ten times as long."""

BEHIND_CODE_SECONDS = 5.0

MAX_UNANSWERED = 3
"""How many attempts may leave it open whether the provider has sent the message. After that, the message fails."""

MAX_UNEXPLAINED_ATTEMPTS = 5
"""How often a message is tried that a provider refuses with a code that we do not know. After that, it fails."""

_WORDS = {
    "NotWanted": EXPIRED,
    "NoAddress": NO_ADDRESS,
    "Refused": "refused",
    "Unreachable": "refused",
    "TextRefused": TEXT_REFUSED,
    "Deferred": "deferred",
    "DailyLimitReached": "deferred",
    "QueueFull": "deferred",
    "Underway": "underway",
    "Interrupted": "interrupted",
    "Unexplained": "interrupted",
    "Unanswered": "unanswered",
    "ByHand": PRINTING,
}


def outcome_of(
    claim: Claim, result: SendResult, version: int | None, retry_policy: RetryPolicy, has_fallbacks: bool
) -> Outcome:
    if result.provider:
        return Outcome(SENT, None, None, result.provider, result.reference, version, clock.now())
    error = result.error
    if isinstance(error, Underway):
        soon = clock.now() + timedelta(seconds=error.seconds or 0.0)
        return Outcome(PENDING, soon, code_of(error), reference=error.reference)
    if error is None or isinstance(error, Unavailable):
        return Outcome(PENDING, error=code_of(error) if error else None)
    if isinstance(error, Refused):
        return Outcome(FAILED, error=code_of(error))
    if isinstance(error, Unanswered):
        return _after_no_response(claim, error)
    if isinstance(error, Unexplained) and claim.attempts >= MAX_UNEXPLAINED_ATTEMPTS:
        return Outcome(FAILED, error=code_of(error))
    if isinstance(error, TextRefused):
        # a digest waits for its text, because it is one email and its notifications would be many messages
        if has_fallbacks and may_fall_back(claim) and claim.delivery_type.kind == NOTIFICATION:
            return Outcome(FAILED, error=code_of(error))
        return retry(claim, code_of(error), retry_policy, _until_text_is_tried(claim, retry_policy))
    return retry(claim, code_of(error), retry_policy, error.seconds)


def retry(claim: Claim, error: str, retry_policy: RetryPolicy, seconds: float | None = None) -> Outcome:
    """Return the outcome of an attempt that failed for a reason that may pass. There is another attempt after a pause,
    unless this was the last one."""
    pause = seconds or retry_policy.after(claim.attempts)
    if pause is None:
        return Outcome(FAILED, error=error)
    return Outcome(PENDING, clock.now() + timedelta(seconds=pause), error)


def behind_code() -> Outcome:
    """Return the outcome for a text message that lets a one-time code to the same phone go first. Providers take few
    messages for one number, by default one in 30 seconds. This does not count as an attempt."""
    return Outcome(PENDING, clock.now() + timedelta(seconds=BEHIND_CODE_SECONDS), "deferred code")


def _after_no_response(claim: Claim, error: Unanswered) -> Outcome:
    if claim.unanswered + 1 >= MAX_UNANSWERED:
        return Outcome(FAILED, error=code_of(error))
    pause = timedelta(seconds=PAUSE_SECONDS * 10**claim.unanswered)
    return Outcome(PENDING, clock.now() + pause, code_of(error))


def _until_text_is_tried(claim: Claim, retry_policy: RetryPolicy) -> float | None:
    """Return how many seconds a message waits before its refused text is tried again. A notification waits until an
    operator has corrected the text. Other messages, such as one-time codes, cannot wait so long. Return None if there
    is no further attempt."""
    if claim.delivery_type.kind == NOTIFICATION:
        return TEXT_SECONDS
    pause = retry_policy.after(claim.attempts)
    return pause and min(pause, TEXT_SECONDS)


def may_fall_back(claim: Claim) -> bool:
    """Whether a message that could not be delivered may be sent on another channel. This is so only for notifications
    and for digests. It is not so for a notification on an extra channel, because it was also sent on the channels that
    people have chosen."""
    return claim.delivery_type.kind in OF_ACCOUNTS and claim.delivery_type.channel not in EXTRA_CHANNELS


def has_failed(outcome: Outcome) -> bool:
    return outcome.status == FAILED and outcome.error != EXPIRED


def waits_for_text(outcome: Outcome) -> bool:
    """Whether a message waits until an operator corrects its text. Operators then see the text once in a list, and not
    every message that has it."""
    return (outcome.error or "").startswith(f"{TEXT_REFUSED} ")


def code_of(error: Exception) -> str:
    """Return an error in the form in which it is stored, for example `refused 550`. Operators see it, and
    `services.notify.delivery_tracking` reads it."""
    return f"{_WORDS.get(type(error).__name__, 'away')} {error.reason if isinstance(error, NotSent) else ''}".strip()


TEXT_WAITS = "text-refused"


def metric_label_of(outcome: Outcome) -> str:
    """Return the label for an outcome in the metric that counts attempts."""
    if waits_for_text(outcome):
        return TEXT_WAITS
    if outcome.error == NO_ADDRESS:
        return NO_ADDRESS
    if outcome.status != PENDING:
        return EXPIRED if outcome.error == EXPIRED else outcome.status
    return "deferred" if outcome.next_attempt_at else "postponed"

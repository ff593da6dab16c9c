"""The delivery worker, which sends every message on every channel.

Deliveries are claimed in one transaction, sent outside of any, and their outcomes are saved in another. So any number
of these processes may run. There are five kinds of failure:

- The message or its address is the cause: it is retried later, or fails.
- The text is the cause: only messages with that text wait (`rejected_templates`).
- A mail server refuses everybody: then no address is the cause, and mails wait until it takes one again.
- The provider is down: it gets no messages for a while, and the next provider of the channel takes the message. If
  there is none, the message waits, and the attempt does not count.
- The API cannot say what to send: all messages wait.
"""

from __future__ import annotations

import asyncio
import logging
import time
from collections import Counter
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import partial

from chassis.db.database import Database, Session
from chassis.observability import statusz, tracing
from chassis.runtime.delivery_worker import POLL_SECONDS, SECONDS_EACH, DeliveryWorker
from chassis.util import clock, failpoints, request_context
from services.notify import metrics
from services.notify.channels.base import (
    ByHand,
    Desk,
    Message,
    NobodyThere,
    Provider,
    Refused,
    TextRefused,
    Unreachable,
)
from services.notify.deliveries import FAILED, OF_ACCOUNTS, PENDING, DeliveryType, fall_back, lock_notifications
from services.notify.domain import EXTRA_CHANNELS, MAIL
from services.notify.gateway_api_client import ApiUnavailable
from services.notify.letters import store as letters
from services.notify.preferences.store import offer
from services.notify.rendering import CODE, TAKEN
from services.notify.sender import channel_fallback, circuit_breaker, store
from services.notify.sender.circuit_breaker import CircuitBreaker, ProviderState
from services.notify.sender.content_lookup import Codes, Contents, NoAddress, NotWanted
from services.notify.sender.daily_limits import DailyLimit, DailyLimits
from services.notify.sender.delivery_attempt_types import Claim, Outcome
from services.notify.sender.lookup_batching import Batcher
from services.notify.sender.provider_failover import RefusesAll, Route, SendResult
from services.notify.sender.quiet_hours import Quiet
from services.notify.sender.retry_policy import (
    EXPIRED,
    TEXT_WAITS,
    behind_code,
    code_of,
    has_failed,
    may_fall_back,
    metric_label_of,
    outcome_of,
    retry,
)
from services.notify.sender.sms_coalescing import HELD
from services.notify.sender.staleness import is_too_late

log = logging.getLogger(__name__)

MAX_CLAIMED = 512
"""How many deliveries a process may have claimed at the same time."""

MAX_CLAIMED_EACH = 100
"""How many deliveries of one kind and on one channel a process may have claimed at the same time."""

TURN_SECONDS = 0.5
"""For how many seconds new messages are collected when there is much to send. They are then handled together, which
takes fewer requests to the API and the database. One-time codes do not wait for this."""

API = "api"
"""The name under which the gateway's API is listed in the table of providers. While the API is down, nothing can be
sent, because texts and addresses come from there."""


@dataclass(frozen=True, slots=True)
class Attempt:
    """What an attempt to send a delivery has shown: its outcome, and in `unavailable` the providers that were down,
    each with the seconds for which it has asked to get no messages.

    `is_needless` means that the recipient cannot get messages on this channel at all, so the delivery is removed.
    `desk` says who sends the message by hand.
    """

    outcome: Outcome
    unavailable: Mapping[str, float] = field(default_factory=dict)
    is_needless: bool = False
    desk: Desk | None = None


NEEDLESS = Attempt(Outcome(FAILED, error=EXPIRED), is_needless=True)


def _record_attempt(span: tracing.Span, claim: Claim, attempt: Attempt) -> None:
    # not the outcome's error, which may quote what a provider has said about an address
    outcome = metric_label_of(attempt.outcome)
    span.set_attributes(
        {
            "onehall.event": claim.event,
            "onehall.attempt": claim.attempts,
            "onehall.provider": attempt.outcome.provider,
            "onehall.outcome": outcome,
        }
    )
    if outcome == FAILED:
        span.fail(FAILED)
    elif attempt.unavailable and not attempt.outcome.provider:
        span.fail("unavailable")


def _count_room(claimed: int) -> int:
    """Return how many more deliveries of one kind and channel may be claimed. There is no room until half of them are
    sent, because each claim costs the same requests to the API, however small it is."""
    if claimed > MAX_CLAIMED_EACH // 2:
        return 0
    return MAX_CLAIMED_EACH - claimed


class DeliverySender(DeliveryWorker[Claim, Attempt]):
    """Sends deliveries until it is stopped.

    - `channels`: the providers of each channel, the preferred one first.
    - `contents`: for each kind of delivery, the object that finds its text and its address.
    - `fallbacks`: the channels on which a notification is sent that has failed on another one.
    - `daily_limits`: by the names of the providers that have any.
    - `mark_unreachable`: called with the accounts whose email address does not exist, each with the time of the mail
      that was refused.
    """

    def __init__(
        self,
        database: Database,
        channels: Mapping[str, Sequence[Provider]],
        contents: Mapping[str, Contents],
        *,
        lease_seconds: int,
        fallbacks: Sequence[str] = (),
        daily_limits: Mapping[str, DailyLimit] | None = None,
        demo_numbers: Mapping[str, Sequence[str]] | None = None,
        mark_unreachable: Callable[[Mapping[str, datetime]], None] = lambda accounts: None,
        turn_seconds: float = TURN_SECONDS,
        seconds_each: float = SECONDS_EACH,
    ) -> None:
        def mark(mails: Collection[tuple[str, datetime]]) -> dict[tuple[str, datetime], None]:
            # in order, so that the newest mail to an account counts
            mark_unreachable(dict(sorted(mails)))
            return {}

        super().__init__(database, MAX_CLAIMED, turn_seconds=turn_seconds, seconds_each=seconds_each)
        self._channels = channels
        self._contents = contents
        self._lease_seconds = lease_seconds
        self._fallbacks = fallbacks
        self._marking = Batcher(mark)
        self._wrong: dict[str, Claim] = {}
        """The refused delivery of each account whose email address was refused. It is kept until a mail server has
        taken a mail for somebody else, because only this shows that the address was the cause."""
        limits = {provider.name: provider.per_minute for each in channels.values() for provider in each}
        self._providers = CircuitBreaker(limits | {API: None})
        self._route = Route(channels, DailyLimits(database, daily_limits or {}), demo_numbers or {})
        self._words = [DeliveryType(kind, channel).stored_value for kind in contents for channel in channels]
        for word in self._words:
            metrics.deliveries.labels(word, FAILED)
            metrics.deliveries.labels(word, TEXT_WAITS)
        self._is_known = False
        self._has_backlog = False
        self._released_at = -POLL_SECONDS
        """The time at which this process last released the deliveries of processes that have died."""

    def owner_of(self, message: Claim) -> str:
        return message.channel

    def take_due(self, session: Session, busy: Mapping[str, int], limit: int, now: datetime) -> list[Claim]:
        if not self._is_known:
            self._providers.add(session)
            offer(session, self._fallbacks)
            store.retry_after_errors(session)
        states = self._route.states = self._providers.read_states(session)
        if time.monotonic() - self._released_at >= POLL_SECONDS:
            store.release_expired_leases(session, self._words, self._lease_seconds)
            if unavailable := channel_fallback.list_unavailable(self._channels, states, self._fallbacks):
                channel_fallback.reroute(session, unavailable, self._fallbacks)
            self._released_at = time.monotonic()
        if states[API].is_backing_off:
            return []
        slots = self._free_slots(states, busy, limit)
        claims = store.claim(session, slots, self._lease_seconds)
        claimed = Counter(claim.channel for claim in claims)
        self._has_backlog = any(claimed[word] >= free for word, free in slots.items())
        firsts = (self._channels[claim.delivery_type.channel] for claim in claims)
        self._providers.spend(session, Counter(each[0].name for each in firsts if each))
        return claims

    def has_backlog(self) -> bool:
        return self._has_backlog

    def _free_slots(self, states: Mapping[str, ProviderState], busy: Mapping[str, int], limit: int) -> dict[str, int]:
        """Return how many more deliveries this process may claim, for each kind and channel
        (`DeliveryType.stored_value`)."""
        slots: dict[str, int] = {}
        for channel, each in self._channels.items():
            words = [DeliveryType(kind, channel).stored_value for kind in self._contents]
            in_flight = sum(busy.get(word, 0) for word in words)
            # a channel without a provider takes all messages, and fails them
            free = max((states[provider.name].free_slots(limit, in_flight) for provider in each), default=limit)
            for word in words:
                slots[word] = min(free, _count_room(busy.get(word, 0)))
        return slots

    def settle(self, session: Session, finished: Sequence[tuple[Claim, Attempt]], now: datetime) -> Callable[[], None]:
        if not finished:
            return partial(self._committed, finished, ())
        took = {attempt.outcome.provider for _, attempt in finished if attempt.outcome.provider}
        if took:
            failpoints.reach("notify.sent")
        failed = [
            claim.id
            for claim, attempt in finished
            if self._fallbacks and may_fall_back(claim) and has_failed(attempt.outcome)
        ]
        if failed:
            lock_notifications(session, failed)
        store.settle(session, [(claim, attempt.outcome) for claim, attempt in finished])
        if needless := [claim.id for claim, attempt in finished if attempt.is_needless]:
            store.remove(session, needless)
        if by_hand := {
            claim.id: (desk.department, desk.halls) for claim, attempt in finished if (desk := attempt.desk)
        }:
            letters.assign_office(session, by_hand)
        unavailable = {name: seconds for _, attempt in finished for name, seconds in attempt.unavailable.items()}
        circuit_breaker.trip(session, unavailable)
        # the API works, too, because it has said what to send
        well = {*took, API} if took else took
        if healed := {name for name in well if self._route.states[name].failures} - unavailable.keys():
            circuit_breaker.reset(session, healed)
        self._route.texts.save(session)
        if failed:
            fall_back(session, failed)
        return partial(self._committed, finished, unavailable.keys())

    def measure_interval(self) -> float:
        return statusz.FRESH_SECONDS if statusz.is_watched() else super().measure_interval()

    def measure(self, session: Session, now: datetime) -> None:
        pending, oldest_seconds = store.count_pending(session)
        metrics.deliveries_pending.set(pending)
        metrics.deliveries_oldest_seconds.set(oldest_seconds)
        due_since = (now - timedelta(seconds=oldest_seconds)).isoformat(timespec="seconds") if oldest_seconds else None
        statusz.add_entry(f"{statusz.MESSAGES}_since", lambda: due_since)
        statusz.show_measurement(statusz.MESSAGES, pending)
        self._route.texts.share(session)

    def _committed(self, finished: Sequence[tuple[Claim, Attempt]], unavailable: Collection[str]) -> None:
        # the rows that `take_due` has added are committed only now
        self._is_known = True
        now = clock.now()
        for claim, attempt in finished:
            outcome = attempt.outcome
            word = metric_label_of(outcome)
            metrics.deliveries.labels(claim.channel, word).inc()
            if word == FAILED:
                log.error("delivery %s by %s was given up: %s", claim.id, claim.channel, outcome.error)
            if outcome.next_attempt_at:
                self.wake_in(max(0.0, (outcome.next_attempt_at - now).total_seconds()))
        for name in unavailable:
            seconds = max(0.0, self._route.states[name].rests_for)
            log.warning("%s cannot be used now; the next attempt is in %.0f s", name, seconds)
            self.wake_in(seconds)
        if self._providers.waits_for:
            self.wake_in(self._providers.waits_for)

    async def send(self, message: Claim) -> Attempt:
        # each message has a task of its own, so this is set for this message only
        request_context.enter(message.correlation_id, message.traceparent)
        failpoints.reach("notify.claimed")
        with tracing.start_span(f"send {message.delivery_type.channel}", "CLIENT", message.traceparent) as span:
            attempt = await self._attempt(message)
            _record_attempt(span, message, attempt)
        return attempt

    async def _attempt(self, claim: Claim) -> Attempt:
        try:
            return await self._deliver(claim, self._contents[claim.delivery_type.kind])
        except NobodyThere:
            return NEEDLESS
        except Quiet as quiet:
            return Attempt(Outcome(PENDING, quiet.until, quiet.reason))
        except (NotWanted, NoAddress, Refused) as error:
            return Attempt(Outcome(FAILED, error=code_of(error)))
        except ApiUnavailable as error:
            log.warning("messages wait, because the API does not answer: %s", error)
            return Attempt(Outcome(PENDING), {API: 0.0})
        except Exception as error:
            # an error in our code for one message must not stop the others; it may be fixed within the day
            log.exception("delivery %s by %s failed, because this program has an error", claim.id, claim.channel)
            return Attempt(
                retry(claim, f"fault {type(error).__name__}", self._contents[claim.delivery_type.kind].retry_policy)
            )

    async def _deliver(self, claim: Claim, contents: Contents) -> Attempt:
        start_by = time.monotonic() + self._lease_seconds / 2
        if claim.delivery_type.channel in EXTRA_CHANNELS and not self._channels[claim.delivery_type.channel]:
            # the channel was switched off, but its provider is still in the table from which
            # `services.notify.store.tell` reads
            return NEEDLESS
        if is_too_late(claim):
            raise NotWanted
        if claim.held_until:
            return Attempt(Outcome(PENDING, claim.held_until, HELD))
        found = await contents.find(claim)
        if await self._is_behind_code(claim, found.address):
            return Attempt(behind_code())
        result = await self._route.send(claim.delivery_type.channel, found, contents.is_urgent, start_by)
        return await self._conclude(claim, contents, found, result)

    async def _is_behind_code(self, claim: Claim, address: str) -> bool:
        codes = self._contents.get(CODE)
        return isinstance(codes, Codes) and await codes.is_waiting_for(address, claim.codes_ahead)

    async def _conclude(self, claim: Claim, contents: Contents, found: Message, result: SendResult) -> Attempt:
        if result.provider:
            log.info("delivery %s by %s was taken by %s", claim.id, claim.channel, result.provider)
            if claim.delivery_type.channel == MAIL:
                await self._mark_unreachable()
            await self._confirm(contents, claim)
        elif isinstance(result.error, NobodyThere) and may_fall_back(claim):
            # the channel has no text for this notification, so the next one is tried
            raise NoAddress
        elif isinstance(result.error, NobodyThere) or (
            found.template == TAKEN and isinstance(result.error, TextRefused)
        ):
            # operators see a refused text in another list, and the texts of codes are not affected
            return NEEDLESS
        elif isinstance(result.error, Unreachable) and claim.delivery_type.kind in OF_ACCOUNTS:
            self._wrong[claim.recipient] = claim
        elif isinstance(result.error, RefusesAll):
            self._wrong.clear()
        desk = found.desk if isinstance(result.error, ByHand) else None
        outcome = outcome_of(claim, result, found.version, contents.retry_policy, has_fallbacks=bool(self._fallbacks))
        return Attempt(outcome, result.unavailable, desk=desk)

    async def _confirm(self, contents: Contents, claim: Claim) -> None:
        try:
            await contents.sent(claim)
        except ApiUnavailable as error:
            log.warning("delivery %s was sent, but the API could not be told: %s", claim.id, error)
        except Exception:
            # otherwise the message would be sent again
            log.exception("delivery %s was sent, but the API could not be told", claim.id)

    async def _mark_unreachable(self) -> None:
        """Report to the API which accounts have an email address that does not exist. If that fails, it is repeated
        when the next notification cannot be sent there."""
        wrong, self._wrong = self._wrong, {}
        if not wrong:
            return
        ids = ", ".join(str(claim.id) for claim in wrong.values())
        try:
            await asyncio.gather(*(self._marking.get((claim.recipient, claim.created_at)) for claim in wrong.values()))
        except ApiUnavailable as error:
            log.warning("deliveries %s have wrong addresses, but the API could not be told: %s", ids, error)
        except Exception:
            # otherwise the mail that was taken would be sent again
            log.exception("deliveries %s have wrong addresses, but the API could not be told", ids)

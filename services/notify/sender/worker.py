"""The delivery worker, which sends every message on every channel.

Deliveries are claimed in one transaction, sent outside of any, and their outcomes are saved in another. So any number
of these processes may run. There are five kinds of failure:

- The message or its address is the cause: it is retried later, or fails.
- The text is the cause: only messages with that text wait (`refused_texts`).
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
from datetime import datetime
from functools import partial

from chassis.db.database import Database, Session
from chassis.observability import statusz
from chassis.runtime.delivery_worker import POLL_SECONDS, SECONDS_EACH, Sending
from chassis.util import clock, failpoints, request_context
from services.notify import metrics
from services.notify.api_client import ApiUnavailable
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
from services.notify.deliveries import FAILED, OF_ACCOUNTS, PENDING, Way, fall_back, hold
from services.notify.domain import EXTRA_CHANNELS, MAIL
from services.notify.letters import store as letters
from services.notify.preferences.store import offer
from services.notify.rendering import CODE, TAKEN
from services.notify.sender import channel_fallback, circuit_breaker, store
from services.notify.sender.batching import Gathering
from services.notify.sender.circuit_breaker import Condition, Providers
from services.notify.sender.claims import Claim, Outcome
from services.notify.sender.content_lookup import Codes, Contents, NoAddress, NotWanted
from services.notify.sender.provider_failover import Passage, RefusesAll, Route
from services.notify.sender.quiet_hours import Quiet
from services.notify.sender.retry_policy import (
    EXPIRED,
    TEXT_WAITS,
    again,
    behind_code,
    code_of,
    is_given_up,
    may_go_otherwise,
    outcome_of,
    word_of,
)
from services.notify.sender.staleness import is_too_late

log = logging.getLogger(__name__)

MOST = 512
"""How many deliveries a process may have claimed at the same time."""

MOST_EACH = 100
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
    away: Mapping[str, float] = field(default_factory=dict)
    is_needless: bool = False
    desk: Desk | None = None


NEEDLESS = Attempt(Outcome(FAILED, error=EXPIRED), is_needless=True)


class DeliverySender(Sending[Claim, Attempt]):
    """Sends deliveries until it is stopped.

    - `channels`: the providers of each channel, the preferred one first.
    - `contents`: for each kind of delivery, the object that finds its text and its address.
    - `fallbacks`: the channels on which a notification is sent that has failed on another one.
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
        mark_unreachable: Callable[[Mapping[str, datetime]], None] = lambda accounts: None,
        turn_seconds: float = TURN_SECONDS,
        seconds_each: float = SECONDS_EACH,
    ) -> None:
        def mark(mails: Collection[tuple[str, datetime]]) -> dict[tuple[str, datetime], None]:
            # in order, so that the newest mail to an account counts
            mark_unreachable(dict(sorted(mails)))
            return {}

        super().__init__(database, MOST, turn_seconds=turn_seconds, seconds_each=seconds_each)
        self._channels = channels
        self._contents = contents
        self._lease_seconds = lease_seconds
        self._fallbacks = fallbacks
        self._marking = Gathering(mark)
        self._wrong: dict[str, Claim] = {}
        """The refused delivery of each account whose email address was refused. It is kept until a mail server has
        taken a mail for somebody else, because only this shows that the address was the cause."""
        limits = {provider.name: provider.a_minute for each in channels.values() for provider in each}
        self._providers = Providers(limits | {API: None})
        self._route = Route(channels)
        self._words = [Way(kind, channel).word for kind in contents for channel in channels]
        for word in self._words:
            metrics.deliveries.labels(word, FAILED)
            metrics.deliveries.labels(word, TEXT_WAITS)
        self._is_known = False
        self._taken_back = -POLL_SECONDS
        """The time at which this process last released the deliveries of processes that have died."""

    def owner_of(self, message: Claim) -> str:
        return message.channel

    def take_due(self, session: Session, busy: Mapping[str, int], most: int, now: datetime) -> list[Claim]:
        if not self._is_known:
            self._providers.add(session)
            offer(session, self._fallbacks)
            store.try_faulty(session)
        conditions = self._route.conditions = self._providers.look(session)
        if time.monotonic() - self._taken_back >= POLL_SECONDS:
            store.take_back(session, self._words, self._lease_seconds)
            if away := channel_fallback.list_away(self._channels, conditions, self._fallbacks):
                channel_fallback.take(session, away, self._fallbacks)
            self._taken_back = time.monotonic()
        if conditions[API].is_resting:
            return []
        claims = store.claim(session, self._free_places(conditions, busy, most), self._lease_seconds)
        firsts = (self._channels[claim.way.channel] for claim in claims)
        self._providers.spend(session, Counter(each[0].name for each in firsts if each))
        return claims

    def _free_places(self, conditions: Mapping[str, Condition], busy: Mapping[str, int], most: int) -> dict[str, int]:
        """Return how many more deliveries this process may claim, for each kind and channel
        (`DeliveryType.stored_value`)."""
        places: dict[str, int] = {}
        for channel, each in self._channels.items():
            words = [Way(kind, channel).word for kind in self._contents]
            in_hand = sum(busy.get(word, 0) for word in words)
            # a channel without a provider takes all messages, and fails them
            free = max((conditions[provider.name].places(most, in_hand) for provider in each), default=most)
            places |= {word: max(0, min(free, MOST_EACH - busy.get(word, 0))) for word in words}
        return places

    def settle(self, session: Session, finished: Sequence[tuple[Claim, Attempt]], now: datetime) -> Callable[[], None]:
        if not finished:
            return partial(self._committed, finished, ())
        took = {attempt.outcome.provider for _, attempt in finished if attempt.outcome.provider}
        if took:
            failpoints.reach("notify.sent")
        given_up = [
            claim.id
            for claim, attempt in finished
            if self._fallbacks and may_go_otherwise(claim) and is_given_up(attempt.outcome)
        ]
        if given_up:
            hold(session, given_up)
        store.settle(session, [(claim, attempt.outcome) for claim, attempt in finished])
        if needless := [claim.id for claim, attempt in finished if attempt.is_needless]:
            store.remove(session, needless)
        if by_hand := {
            claim.id: (desk.department, desk.halls) for claim, attempt in finished if (desk := attempt.desk)
        }:
            letters.address(session, by_hand)
        away = {name: seconds for _, attempt in finished for name, seconds in attempt.away.items()}
        circuit_breaker.rest(session, away)
        # the API works, too, because it has said what to send
        well = {*took, API} if took else took
        if healed := {name for name in well if self._route.conditions[name].failures} - away.keys():
            circuit_breaker.heal(session, healed)
        self._route.texts.save(session)
        if given_up:
            fall_back(session, given_up)
        return partial(self._committed, finished, away.keys())

    def measure(self, session: Session, now: datetime) -> None:
        pending, oldest_seconds = store.count_pending(session)
        metrics.deliveries_pending.set(pending)
        metrics.deliveries_oldest_seconds.set(oldest_seconds)
        statusz.tell("messages", lambda: pending)
        self._route.texts.share(session)

    def _committed(self, finished: Sequence[tuple[Claim, Attempt]], away: Collection[str]) -> None:
        # the rows that `take_due` has added are committed only now
        self._is_known = True
        now = clock.now()
        for claim, attempt in finished:
            outcome = attempt.outcome
            word = word_of(outcome)
            metrics.deliveries.labels(claim.channel, word).inc()
            if word == FAILED:
                log.error("delivery %s by %s was given up: %s", claim.id, claim.channel, outcome.error)
            if outcome.next_attempt_at:
                self.wake_in(max(0.0, (outcome.next_attempt_at - now).total_seconds()))
        for name in away:
            seconds = max(0.0, self._route.conditions[name].rests_for)
            log.warning("%s cannot be used now; the next attempt is in %.0f s", name, seconds)
            self.wake_in(seconds)
        if self._providers.waits_for:
            self.wake_in(self._providers.waits_for)

    async def send(self, message: Claim) -> Attempt:
        # each message has a task of its own, so this is set for this message only
        request_context.enter(message.correlation_id, None)
        failpoints.reach("notify.claimed")
        claim = message
        try:
            return await self._deliver(claim, self._contents[claim.way.kind])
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
            return Attempt(again(claim, f"fault {type(error).__name__}", self._contents[claim.way.kind].patience))

    async def _deliver(self, claim: Claim, contents: Contents) -> Attempt:
        start_by = time.monotonic() + self._lease_seconds / 2
        if claim.way.channel in EXTRA_CHANNELS and not self._channels[claim.way.channel]:
            # the channel was switched off, but its provider is still in the table from which
            # `services.notify.store.tell` reads
            return NEEDLESS
        if is_too_late(claim):
            raise NotWanted
        found = await contents.find(claim)
        if await self._is_behind_code(claim, found.address):
            return Attempt(behind_code())
        passage = await self._route.send(claim.way.channel, found, contents.is_urgent, start_by)
        return await self._conclude(claim, contents, found, passage)

    async def _is_behind_code(self, claim: Claim, address: str) -> bool:
        codes = self._contents.get(CODE)
        return isinstance(codes, Codes) and await codes.is_waiting_for(address, claim.codes_ahead)

    async def _conclude(self, claim: Claim, contents: Contents, found: Message, passage: Passage) -> Attempt:
        if passage.provider:
            log.info("delivery %s by %s was taken by %s", claim.id, claim.channel, passage.provider)
            if claim.way.channel == MAIL:
                await self._mark_unreachable()
            await self._confirm(contents, claim)
        elif isinstance(passage.error, NobodyThere) and may_go_otherwise(claim):
            # the channel has no text for this notification, so the next one is tried
            raise NoAddress
        elif isinstance(passage.error, NobodyThere) or (
            found.template == TAKEN and isinstance(passage.error, TextRefused)
        ):
            # operators see a refused text in another list, and the texts of codes are not affected
            return NEEDLESS
        elif isinstance(passage.error, Unreachable) and claim.way.kind in OF_ACCOUNTS:
            self._wrong[claim.recipient] = claim
        elif isinstance(passage.error, RefusesAll):
            self._wrong.clear()
        desk = found.desk if isinstance(passage.error, ByHand) else None
        outcome = outcome_of(claim, passage, found.version, contents.patience, has_fallbacks=bool(self._fallbacks))
        return Attempt(outcome, passage.away, desk=desk)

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

"""Provider failover: sends each message through the first provider of its channel that accepts it."""

from __future__ import annotations

import asyncio
import time
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

from chassis.observability import dependency_health
from services.notify.channels.base import (
    AccountRefused,
    DailyLimitReached,
    Deferred,
    Interrupted,
    Message,
    NotSent,
    Provider,
    QueueFull,
    Refused,
    TextRefused,
    Unanswered,
    Unavailable,
    Unexplained,
)
from services.notify.domain import MAIL
from services.notify.sender.circuit_breaker import ProviderState
from services.notify.sender.daily_limits import DailyLimits
from services.notify.sender.rejected_templates import ProviderText, RefusedTexts

MAX_INTERRUPTED = 5
"""For how many addresses in a row messages may be interrupted before we assume that the provider does not work. The
retries of one message do not show it."""

MAX_REFUSED = 5
"""How many people in a row may be refused by a mail server before we assume that the cause is ours. Many servers say
`550` to everybody while our address, our domain or their own list of users is wrong."""


class RefusesAll(Deferred):
    """Raised in place of a refusal while a mail server refuses everybody, so that the message is tried again later."""


class BackingOff(Unavailable):
    """Raised when a message was not given to a provider, because the provider was down a moment ago."""


@dataclass(frozen=True, slots=True)
class SendResult:
    """Says what became of a message that was offered to providers: either `provider` has accepted it and has given it
    the id `reference`, or `error` says why none has. If all three are None, there was no time left.

    `unavailable` has the providers that were down, each with the seconds for which it has asked to get no messages.
    """

    provider: str | None = None
    reference: str | None = None
    error: NotSent | None = None
    unavailable: Mapping[str, float] = field(default_factory=dict)


class Route:
    """Gives each message to a provider. `channels` has the providers of each channel, the preferred one first. The
    sender keeps `states` up to date. `demo_numbers` has, by provider, the numbers that it must not get."""

    def __init__(
        self,
        channels: Mapping[str, Sequence[Provider]],
        daily_limits: DailyLimits,
        demo_numbers: Mapping[str, Sequence[str]],
    ) -> None:
        everyone = [provider for each in channels.values() for provider in each]
        self._channels = channels
        self._daily_limits = daily_limits
        self._demo_numbers = demo_numbers
        self.states = {provider.name: ProviderState() for provider in everyone}
        # codes have slots of their own, so that they do not wait for other messages
        self._slots = {
            (provider.name, is_urgent): asyncio.Semaphore(provider.max_concurrent)
            for provider in everyone
            for is_urgent in (True, False)
        }
        self.texts = RefusedTexts()
        self._probing: set[str] = set()
        self._interrupted: defaultdict[str, set[str]] = defaultdict(set)
        self._refused: defaultdict[str, set[str]] = defaultdict(set)
        """The addresses that each mail server has refused since it last took a mail."""

    async def send(self, channel: str, message: Message, is_urgent: bool, start_by: float) -> SendResult:
        """Offer a message to the providers of a channel until one takes it. No attempt begins after `start_by` (on the
        monotonic clock), because another process may then have claimed the message."""
        unavailable: dict[str, float] = {}
        errors: list[NotSent] = []
        for provider in self._channels[channel]:
            if message.address in self._demo_numbers.get(provider.name, ()):
                errors.append(Refused("DemoNumber"))
                continue
            async with self._slots[provider.name, is_urgent]:
                if time.monotonic() > start_by:
                    return SendResult(unavailable=unavailable)
                try:
                    async with self._daily_limits.counting(provider.name, message, is_urgent=is_urgent):
                        reference = await self._try_templates(provider, message)
                    return SendResult(provider.name, reference, unavailable=unavailable)
                except DailyLimitReached as reached:
                    errors.append(reached)
                except NotSent as refusal:
                    error = self._unless_all_refused(channel, provider.name, message, refusal)
                    if self._shows_outage(provider.name, message, error):
                        unavailable[provider.name] = error.seconds or 0.0
                        if isinstance(error, AccountRefused):
                            # the message is not the cause, so it waits until the account works again
                            error = Unavailable(error.reason)
                    errors.append(error)
                    if not _may_try_next_provider(error, is_urgent):
                        break
        return SendResult(error=_verdict(errors), unavailable=unavailable)

    async def _try_templates(self, provider: Provider, message: Message) -> str | None:
        """Offer a message to a provider. A security notice must not wait until its optional template is approved, so it
        falls back to the general one."""
        try:
            return await self._try(provider, message)
        except TextRefused:
            general = replace(message, change="")
            if ProviderText.of(provider, general) == ProviderText.of(provider, message):
                raise
        return await self._try(provider, general)

    async def _try(self, provider: Provider, message: Message) -> str | None:
        state = self.states[provider.name]
        # after the backoff one message probes the provider, and the others take the next one
        if state.is_backing_off or (state.failures and provider.name in self._probing):
            raise BackingOff("resting")
        text_key = ProviderText.of(provider, message)
        self.texts.require_taken(text_key)
        self._probing.add(provider.name)
        try:
            with dependency_health.timed(dependency_health.provider(provider.name), (Unavailable, Interrupted)):
                reference = await provider.send(message)
        except NotSent as error:
            raise self.texts.judge(text_key, message, error) from error
        finally:
            self._probing.discard(provider.name)
        dependency_health.mark_up(dependency_health.provider(provider.name))
        self.texts.take(text_key)
        self._interrupted.pop(provider.name, None)
        self._refused.pop(provider.name, None)
        return reference

    def _unless_all_refused(self, channel: str, name: str, message: Message, error: NotSent) -> NotSent:
        if channel != MAIL or not isinstance(error, Refused):
            return error
        refused = self._refused[name]
        refused.add(message.address)
        return RefusesAll(error.reason) if len(refused) >= MAX_REFUSED or self.states[name].failures else error

    def _shows_outage(self, name: str, message: Message, error: NotSent) -> bool:
        """Whether an error shows that a provider is down, so that it gets no messages for a while. A single interrupted
        message does not show it, because the message may be the cause. Several in a row do."""
        if isinstance(error, Interrupted | QueueFull):
            addresses = self._interrupted[name]
            addresses.add(message.address)
            is_known = isinstance(error, AccountRefused) and self.states[name].failures > 0
            is_down = len(addresses) >= MAX_INTERRUPTED or is_known
            if is_down:
                addresses.clear()
        else:
            is_down = isinstance(error, Unavailable | RefusesAll) and not isinstance(error, BackingOff)
        if is_down:
            dependency_health.mark_down(dependency_health.provider(name), error.reason)
            # changed at once, so that the other messages of this process do not try this provider, too
            state = self.states[name]
            self.states[name] = replace(state, failures=state.failures + 1, rests_for=1.0)
        return is_down


def _may_try_next_provider(error: NotSent, is_urgent: bool) -> bool:
    if isinstance(error, Unexplained | QueueFull):
        return True
    if isinstance(error, Unanswered):
        # people would rather get a code twice than wait
        return is_urgent
    return not isinstance(error, Deferred | Interrupted)


def _verdict(errors: Sequence[NotSent]) -> NotSent:
    """Return the one error that stands for the errors of all providers that were tried. A message counts as refused
    only if all of them refuse it, because each has its own limits for a phone number, its own black list and its own
    templates."""
    if not errors:
        return Refused("NotConfigured")
    if silent := next((error for error in errors if isinstance(error, Unanswered)), None):
        return silent
    if isinstance(errors[-1], Deferred | Interrupted) and not isinstance(errors[-1], DailyLimitReached):
        return errors[-1]
    if passing := next((error for error in errors if isinstance(error, Unexplained | QueueFull)), None):
        return passing
    if reached := next((error for error in errors if isinstance(error, DailyLimitReached)), None):
        # a provider that is down may be back long before tomorrow
        down = next((error for error in errors if isinstance(error, Unavailable)), None)
        return Deferred(down.reason) if down else reached
    text = next((error for error in errors if isinstance(error, TextRefused)), None)
    refusal = text or next((error for error in errors if isinstance(error, Refused)), None)
    if refusal is not None and any(isinstance(error, Unavailable) for error in errors):
        return Deferred(refusal.reason)
    # the error about a text comes first, because an operator can correct the text
    return text or errors[-1]

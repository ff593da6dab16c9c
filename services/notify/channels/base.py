"""The types that all providers of messages share: a message, a provider, and the errors with which an attempt to send
may end."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date, datetime
from typing import Protocol, runtime_checkable

from services.notify.rendering import Text


@dataclass(frozen=True, slots=True)
class Article:
    """What a bulletin's post on another site has besides its text.

    - `link`: leads to the bulletin, and is different for each version.
    - `pictures`: their URLs at our API.
    - `reached`: the last step that the provider has done for this article, as `Underway` said it.
    - `is_unclear`: nobody knows whether the provider has done the step after that.
    - `is_needed`: the post is still needed. If not, no new step is begun.
    """

    link: str
    pictures: tuple[str, ...] = ()
    reached: str | None = None
    is_unclear: bool = False
    is_needed: bool = True


@dataclass(frozen=True, slots=True)
class Desk:
    """Who works on the case that a message is about: a department, and the halls whose officers work on it."""

    department: str
    halls: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Message:
    """One message to one address, as a provider gets it.

    - `id`: the id of the delivery. It is the same at every attempt.
    - `template`: what the message is about: the type of an event, or a word of `services.notify.rendering` such as
      `CODE`.
    - `values`: the parts that change in the text. Providers that send only approved texts need them.
    - `approved`: for each such provider, the approved template, if an operator has set one for this text.
    - `version`: the version of a text that operators have written, or None for a text of this release.
    - `unsubscribe`: the URL that switches such mails off with one request, if people may switch them off.
    - `day`: the last day for an answer, if the message asks for one.
    - `number`: the number of the case, if the message is about one.
    - `desk`: who works on the case. Only channels whose messages are sent by people need it.
    - `how_to_reply`: a line for providers that pass replies on to us.
    - `change`: what a security notice is about, as a word of `contracts.security`.
    """

    id: str
    address: str
    locale: str
    text: Text
    created_at: datetime
    template: str
    values: tuple[str, ...] = ()
    approved: Mapping[str, str] = field(default_factory=dict)
    version: int | None = None
    unsubscribe: str | None = None
    article: Article | None = None
    desk: Desk | None = None
    how_to_reply: str = ""
    day: date | None = None
    expires_at: datetime | None = None
    number: str | None = None
    change: str = ""


class NotSent(Exception):
    """Raised when an attempt to send a message has failed. `reason` is a code, because the text of a provider's error
    may repeat the address.

    `seconds` is how long to wait before the next attempt, if the provider has said so.
    """

    def __init__(self, reason: str, seconds: float | None = None) -> None:
        super().__init__(reason)
        self.reason = reason
        self.seconds = seconds


class Refused(NotSent):
    """Raised when this provider will never send this message to this address."""


class TextRefused(NotSent):
    """Raised when a provider sends a certain text to nobody: its template is missing, not approved or filled in
    wrongly, or a filter refuses it. Messages with other texts are not affected."""


class Unreachable(Refused):
    """Raised when an address does not exist. No other message would reach it either."""


class NobodyThere(Refused):
    """Raised when a person cannot get this message on this channel, for example because they have no browser that takes
    notices. This is expected, and does not count as a failure."""


class Deferred(NotSent):
    """Raised when a provider does not accept this message now. It may accept the same message later, and others now."""


class DailyLimitReached(Deferred):
    """Raised when the rest of a provider's daily limit is reserved for more urgent messages. Another provider may take
    the message. Otherwise it waits for `seconds`, until the next day."""

    def __init__(self, seconds: float) -> None:
        super().__init__("daily-limit", seconds)


class QueueFull(Deferred):
    """Raised when a provider's queue is full, and it does not say whose: this recipient's, or that of all. Another
    provider may take the message. Only several recipients in a row show an outage."""


class Underway(Deferred):
    """Raised when sending takes several steps, and the provider has done one of them. The next attempt continues from
    `reference` after `seconds`."""

    def __init__(self, reference: str, seconds: float = 0.0) -> None:
        super().__init__(reference.partition(" ")[0], seconds)
        self.reference = reference


class ByHand(NotSent):
    """Raised for messages that people send, for example as letters. The message waits for them, and the sender checks
    it again after `seconds`."""


class Interrupted(NotSent):
    """Raised when the connection ended while a message was being sent. The message may have arrived. It may also be the
    reason why the connection ended."""


class Unanswered(Interrupted):
    """Raised when a provider has received the message, and it is not known whether it has sent it: there is no
    response, an unreadable one, or an error that may have come after the sending. Each retry may be a further copy."""


class Unexplained(Interrupted):
    """Raised when a provider refuses a message with a code that we do not know. The address, the text or our account
    may be the cause."""


class AccountRefused(Interrupted):
    """Raised when a provider refuses a message because of our account, its quota or its set-up. It may still take other
    messages: only several such responses in a row show that it sends nothing now."""


class Unavailable(NotSent):
    """Raised when a provider can send no message at all now: it does not respond, or refuses our account. The message
    itself is not the cause."""


class Provider(Protocol):
    """A provider, which sends the messages of one channel.

    - `name`: its name in the database and in metrics.
    - `max_concurrent`: how many messages it accepts at the same time.
    - `per_minute`: its rate limit in messages a minute, or None without such a limit.
    - `sends_notifications`: whether it can also send notifications about events, and not only one-time codes and
      security notices.
    """

    name: str
    max_concurrent: int
    per_minute: int | None
    sends_notifications: bool

    async def send(self, message: Message) -> str | None:
        """Send a message. Return when the provider has accepted it, with the id that the provider gave it, if any.
        Raise `NotSent` if the provider has not accepted it."""

    async def close(self) -> None: ...


@runtime_checkable
class HasTemplates(Protocol):
    """A provider that sends only texts that it has approved."""

    def template_of(self, message: Message) -> str | None:
        """Return the provider's id of the template for this message, or None."""


@runtime_checkable
class Connected(Protocol):
    """A provider that reports over a connection that stays open. `start` opens this connection before the first message
    is sent."""

    def start(self) -> None: ...


@runtime_checkable
class HasHealthCheck(Protocol):
    """A provider with a health check: it can be asked whether it would accept a message, without sending one."""

    name: str

    async def check_health(self) -> None:
        """Check whether the provider would accept a message now. Raise `Unavailable` if it would not."""


@dataclass(frozen=True, slots=True)
class Receipt:
    """A delivery receipt: a provider's report on whether a message has arrived.

    - `delivery`: our id of the message, which the provider got with it.
    - `reason`: the provider's code if the message did not arrive, and None if it did.
    - `reference`: the provider's own id of the message.

    Without `delivery`, the message is found by `reference` alone. With both, both must fit: a message that was sent
    again has another reference, and a late report on the first attempt must not count for it.
    """

    delivery: str | None
    provider: str
    reason: str | None = None
    reference: str | None = None

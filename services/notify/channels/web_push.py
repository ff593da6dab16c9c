"""Sends web push notifications (RFC 8030) to people's browsers.

`Message.address` is the list of a person's browsers as JSON text, as `identity` has it (`push_endpoints.commands`).
Each browser has the URL of its push service, and a stranger may have handed in any URL. So requests may go only where
webhooks may go (SSRF protection), and a response for one browser must not stop the notices for others.
"""

from __future__ import annotations

import asyncio
import json
import logging
from collections.abc import Callable, Collection, Mapping, Sequence
from datetime import datetime, timedelta
from http import HTTPStatus
from typing import Any, Self

from pydantic import Field, SecretStr, model_validator

from chassis.util import clock
from chassis.webhooks.retry_policy import Result
from chassis.webhooks.sender import Sender
from chassis.webhooks.settings import OutboundSettings
from chassis.webhooks.ssrf_guard import Networks, Resolver, UrlRefused
from services.notify.channels.base import Deferred, Interrupted, Message, NobodyThere, NotSent, Refused, Unanswered
from services.notify.channels.http_errors import is_turned_away
from services.notify.domain import PUSH, PUSH_TTL_SECONDS
from services.notify.gateway_api_client import ApiUnavailable

log = logging.getLogger(__name__)

_MIN_RETRY_SECONDS = 30.0
"""The shortest pause before another attempt. It also counts if a push service asks for less, so that none can make us
try every second."""

_GONE = (HTTPStatus.NOT_FOUND, HTTPStatus.GONE)
_OUR_ERRORS = (HTTPStatus.BAD_REQUEST, HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN)


class PushSettings(OutboundSettings):
    push_private_key: SecretStr = Field(
        default=SecretStr(""),
        description="the VAPID key that signs web push notifications; `onehall key push` makes it",
    )
    push_public_key: str = Field(
        default="",
        description=(
            "the public part of `ONEHALL_PUSH_PRIVATE_KEY`. Without it, there are no web push notifications. After a "
            "change, people must switch these notifications on again"
        ),
    )
    push_contact: str = Field(
        default="",
        pattern=r"^$|^mailto:\S+@\S+$|^https://\S+$",
        description=(
            "the contact URI at which push services can reach you if something is wrong: "
            "`mailto:operators@hall.example`"
        ),
    )

    @model_validator(mode="after")
    def require_push_keys(self) -> Self:
        if not self.has_push:
            return self
        # imported only with keys, because a platform without Web Push needs none of its libraries
        from services.notify.channels.web_push_request import public_key_of

        try:
            is_pair = public_key_of(self.push_private_key.get_secret_value()) == self.push_public_key.rstrip("=")
        except ValueError:
            is_pair = False
        if not is_pair or not self.push_contact:
            # without the values, because one is a secret
            raise ValueError("ONEHALL_PUSH_PUBLIC_KEY needs its ONEHALL_PUSH_PRIVATE_KEY, and ONEHALL_PUSH_CONTACT")
        return self

    @property
    def has_push(self) -> bool:
        return self.push_public_key != ""

    @property
    def push_networks(self) -> Networks:
        """The private networks to which notices may be sent. In production there are none, because everybody may
        register a browser with any URL."""
        return () if self.is_production else self.webhook_networks


class Push:
    """Sends notices to browsers. `remove` is called with the ids of browsers that do not exist any more. It may block,
    and may raise `ApiUnavailable`."""

    name = PUSH
    max_concurrent = 32
    per_minute: int | None = None
    sends_notifications = True

    def __init__(self, settings: PushSettings, remove: Callable[[Sequence[str]], None]) -> None:
        from services.notify.channels.web_push_request import Signer

        self._signer = Signer(settings.push_private_key.get_secret_value(), settings.push_contact)
        self._resolver = Resolver()
        self._sender = Sender(
            self._resolver, settings.push_networks, settings.webhook_ca_file, settings.webhook_timeout_seconds
        )
        self._remove = remove

    async def send(self, message: Message) -> None:
        """Send a notice to all browsers of a person. Return if at least one of them has taken it. The others are not
        tried again, because the first one would then get the notice twice."""
        browsers = json.loads(message.address)
        results = await asyncio.gather(*(self._send_to(browser, message) for browser in browsers))
        if gone := [browser["id"] for browser, result in zip(browsers, results, strict=True) if _is_gone(result)]:
            await self._remove_gone(gone)
        if any(result is None for result in results):
            return
        raise _verdict([result for result in results if result is not None], message.created_at)

    async def close(self) -> None:
        await self._sender.close()
        self._resolver.close()

    async def _send_to(self, browser: Mapping[str, Any], message: Message) -> NotSent | None:
        try:
            request = self._signer.request(browser, message.text, _expires_in(message))
        except UrlRefused:
            return Refused("url-refused")
        except ValueError:
            return Refused("keys")
        return _read(await self._sender.send(request))

    async def _remove_gone(self, ids: Sequence[str]) -> None:
        try:
            await asyncio.to_thread(self._remove, ids)
        except ApiUnavailable as error:
            # the next notice finds them again
            log.warning(
                "%d browsers get no notices any more, but the API could not be told to forget them: %s", len(ids), error
            )


def _read(result: Result) -> NotSent | None:
    """Return the error for a push service's response, or None if the service has accepted the notice."""
    status = result.status_code
    if status is None:
        return _of_error(result.error or "")
    if HTTPStatus.OK <= status < HTTPStatus.MULTIPLE_CHOICES:
        return None
    if status in _GONE:
        return NobodyThere(str(status))
    if status in _OUR_ERRORS:
        # our key is wrong, or this browser was added for another key. Only several such responses in a row show which
        # (`Route`)
        return Interrupted(str(status))
    if status == HTTPStatus.TOO_MANY_REQUESTS:
        return Deferred(str(status), max(result.retry_after, _MIN_RETRY_SECONDS) if result.retry_after else None)
    if not is_turned_away(status):
        return Unanswered(str(status))
    return Deferred(str(status)) if status >= HTTPStatus.INTERNAL_SERVER_ERROR else Refused(str(status))


def _expires_in(message: Message) -> int | None:
    """Return for how many seconds a push service may keep a message that expires, for a phone that is offline."""
    return max(0, int((message.expires_at - clock.now()).total_seconds())) if message.expires_at else None


def _of_error(error: str) -> NotSent:
    if error in ("timeout", "protocol", "connection-lost"):
        return Unanswered(error)
    return Refused(error) if error == "address-refused" else Deferred(error)


def _is_gone(result: NotSent | None) -> bool:
    return isinstance(result, NobodyThere)


def _verdict(results: Collection[NotSent], created_at: datetime) -> NotSent:
    """Return the one error that stands for the errors of all browsers of a person. An error after which we try again
    counts more than a final one. If the push services asked for pauses, the shortest one counts."""
    until = created_at + timedelta(seconds=PUSH_TTL_SECONDS) - clock.now()
    for kind in (Unanswered, Deferred, Interrupted, Refused):
        found = [result for result in results if isinstance(result, kind) and not _is_gone(result)]
        if not found:
            continue
        first = min(found, key=lambda result: result.seconds or 0.0)
        is_late = (first.seconds or 0.0) > until.total_seconds()
        return Refused(first.reason) if is_late else first
    return NobodyThere("gone")

"""Forwards people's SMS replies to the gateway. This is for providers that report replies over a connection of their
own."""

from __future__ import annotations

import asyncio
import logging
from typing import Any, Final

import httpx2

from chassis.util import clock
from services.notify.gateway_api_client import Api

log = logging.getLogger(__name__)

MAX_LENGTH: Final = 1_000
"""How many characters of a reply are passed on: as many as a rating's comment may have."""
BACKOFF_SECONDS: Final = (5.0, 60.0, 600.0)
"""The backoff in seconds between attempts to forward a reply to the gateway."""


class Replies:
    """Passes people's replies on to the gateway. The provider gets its acknowledgement before that. So if the process
    dies in between, the reply is lost."""

    def __init__(self, api: Api, provider: str) -> None:
        self._api = api
        self._provider = provider
        self._under_way: set[asyncio.Task[None]] = set()

    def take(self, number: str, text: str) -> None:
        text = text.replace("\0", "")[:MAX_LENGTH]
        payload = {"provider": self._provider, "phone": number, "text": text, "at": clock.now().isoformat()}
        task = asyncio.create_task(self._pass_on(payload))
        self._under_way.add(task)
        task.add_done_callback(self._under_way.discard)

    async def _pass_on(self, payload: dict[str, Any]) -> None:
        for pause in (*BACKOFF_SECONDS, None):
            try:
                response = await asyncio.to_thread(self._api.post, "/api/v1/contacts/replies", payload)
                response.raise_for_status()
            except httpx2.HTTPError as error:
                log.warning(
                    "somebody's reply to a message could not be passed on to the gateway: %s", type(error).__name__
                )
                if pause is not None:
                    await asyncio.sleep(pause)
            else:
                return

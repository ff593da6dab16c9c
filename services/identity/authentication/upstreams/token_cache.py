"""Caches the access token with which this platform calls an upstream. It is not the token of a person."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from datetime import datetime, timedelta
from typing import Any

from services.identity.authentication.upstreams.base import Unreadable

_EXPIRY_MARGIN = timedelta(minutes=5)
"""How long before its end a token is replaced."""


class CachedToken:
    """A token that is requested when it is first needed, and then cached. `load` asks the upstream for one, and says
    for how many seconds it is valid."""

    def __init__(self, load: Callable[[], Awaitable[tuple[Any, Any]]], now: Callable[[], datetime]) -> None:
        self._load = load
        self._now = now
        self._token, self._until = "", now()
        self._loading = asyncio.Lock()

    async def get(self) -> str:
        async with self._loading:
            if not self._token or self._now() >= self._until:
                token, seconds = await self._load()
                if not isinstance(token, str) or not token or not str(seconds).isdecimal():
                    raise Unreadable("token")
                self._token, self._until = token, self._now() + timedelta(seconds=int(seconds)) - _EXPIRY_MARGIN
            return self._token

    def invalidate(self) -> None:
        """Ask for a new token next time, because the upstream no longer accepts this one."""
        self._token = ""

"""Waits for an asyncio event, with a timeout."""

from __future__ import annotations

import asyncio


async def wait_with_timeout(event: asyncio.Event, seconds: float) -> None:
    try:
        async with asyncio.timeout(seconds):
            await event.wait()
    except TimeoutError:
        return

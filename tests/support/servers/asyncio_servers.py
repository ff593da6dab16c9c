"""Runs servers for tests with asyncio's streams, and closes all their connections. If one stayed open, the garbage
collector would find it later, and fail the test that runs then."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager, suppress


@asynccontextmanager
async def serving(
    handle: Callable[[asyncio.StreamReader, asyncio.StreamWriter], Awaitable[None]],
) -> AsyncIterator[int]:
    """Run a server until the block ends, and yield its port. At the end, the server stops and every connection is
    closed."""
    writers, tasks = [], []

    def connect(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        writers.append(writer)
        tasks.append(asyncio.ensure_future(handle(reader, writer)))

    server = await asyncio.start_server(connect, "127.0.0.1", 0)
    try:
        yield server.sockets[0].getsockname()[1]
    finally:
        server.close()
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
        for stream in writers:
            await close(stream)


async def close(stream: asyncio.StreamWriter) -> None:
    """Close this connection, even if the other side has cut it."""
    stream.close()
    with suppress(OSError):
        await stream.wait_closed()

"""The fake virus scanner of a local platform. It replaces ClamAV's server clamd and speaks its protocol (manual page
clamd(8)), but it finds only the harmless test virus of EICAR. It stores nothing.

It knows the commands `zPING`, `zVERSION` and `zINSTREAM`. If a command begins with `n` instead of `z`, it ends with a
line break instead of a zero byte. If a file is too long, the server responds as clamd does and closes the connection.
"""

from __future__ import annotations

import asyncio
import base64
import sys

STREAM_MAX_LENGTH = 25 * 1024 * 1024
"""How many bytes a file may have. This is the default of the setting with this name in clamd.conf(5)."""

# the test virus (https://www.eicar.org), a harmless text that every scanner reports by agreement. It is encoded here,
# because otherwise scanners would report this file
EICAR = base64.b64decode("WDVPIVAlQEFQWzRcUFpYNTQoUF4pN0NDKTd9JEVJQ0FSLVNUQU5EQVJELUFOVElWSVJVUy1URVNULUZJTEUhJEgrSCo=")
NAME = "Eicar-Test-Signature"
_MAX_COMMAND_BYTES = 1_024
_TIMEOUT_SECONDS = 30


async def handle_connection(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    """Handle the only command of one connection, and close it. clamd does the same for clients that do not ask for more
    commands with IDSESSION."""
    try:
        async with asyncio.timeout(_TIMEOUT_SECONDS):
            first = await reader.readexactly(1)
            end = {b"z": b"\0", b"n": b"\n"}.get(first)
            if end is None:
                return
            command = (await reader.readuntil(end)).rstrip(end)
        writer.write((await _do(command, reader)).encode() + end)
        await writer.drain()
    except OSError, TimeoutError, asyncio.IncompleteReadError, asyncio.LimitOverrunError:
        pass
    finally:
        writer.close()


async def _do(command: bytes, reader: asyncio.StreamReader) -> str:
    match command:
        case b"PING":
            return "PONG"
        case b"VERSION":
            return "ClamAV local double"
        case b"INSTREAM":
            return await _scan(reader)
    return "UNKNOWN COMMAND"


async def _scan(reader: asyncio.StreamReader) -> str:
    """Read a file from the client and return whether it contains the test virus. The file comes in chunks. Each has its
    length before it, and an empty one is the end."""
    length, before, found = 0, b"", False
    while size := int.from_bytes(await asyncio.wait_for(reader.readexactly(4), _TIMEOUT_SECONDS)):
        length += size
        if length > STREAM_MAX_LENGTH:
            return "INSTREAM size limit exceeded. ERROR"
        chunk = await asyncio.wait_for(reader.readexactly(size), _TIMEOUT_SECONDS)
        found = found or EICAR in before + chunk
        before = (before + chunk)[-len(EICAR) :]
    return f"stream: {NAME} FOUND" if found else "stream: OK"


async def serve(host: str, port: int) -> asyncio.Server:
    return await asyncio.start_server(handle_connection, host, port, limit=_MAX_COMMAND_BYTES)


async def main() -> None:
    server = await serve(sys.argv[1], int(sys.argv[2]))
    async with server:
        await server.serve_forever()


if __name__ == "__main__":
    asyncio.run(main())

"""The client for a virus scanner. `Clamd` speaks ClamAV's own protocol. For another scanner, write a class with
`scan`."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import AsyncIterator
from contextlib import suppress
from datetime import UTC, datetime
from typing import Protocol

from chassis.formats.errors import FileRefused
from chassis.observability import dependency_health
from gateway.files import signature_age

CONNECT_SECONDS = 5
SCAN_SECONDS = 60
_MAX_RESPONSE_BYTES = 4_096
_OVER_LIMIT = "Heuristics.Limits.Exceeded"
"""The beginning of the name under which clamd reports a file that it has scanned only in part, as if this were a virus
(`AlertExceedsMax` in clamd.conf(5))."""

_CONNECTION_ERRORS = (OSError, TimeoutError, asyncio.IncompleteReadError, asyncio.LimitOverrunError)

log = logging.getLogger(__name__)


class ScannerUnavailable(Exception):
    """The scanner does not respond, or has no result. Nobody may read the file until a later scan has succeeded."""


_SCAN_ERRORS = (*_CONNECTION_ERRORS, ScannerUnavailable)


class Scanner(Protocol):
    async def scan(self, chunks: AsyncIterator[bytes]) -> str | None:
        """Return the name of the virus that was found, or None if the file is clean.

        Raise `ScannerUnavailable`, or `FileRefused("unscanned")` for a file that the scanner can never read to its end.
        """
        ...


class NoScanner:
    """The scanner that is used if none is set up. It can never scan a file, so no uploaded file ever becomes
    readable."""

    async def scan(self, chunks: AsyncIterator[bytes]) -> str | None:
        raise ScannerUnavailable("no scanner is set up")

    async def check_health(self) -> None:
        dependency_health.mark_down(dependency_health.SCANNER, "not-set-up")

    async def check_signatures(self) -> None:
        """There are none."""


class Clamd:
    """Asks the scanner clamd by its command INSTREAM (clamd(8)). Each chunk is sent after its length, which has four
    bytes in network order. A length of zero ends the stream."""

    def __init__(self, address: str) -> None:
        """`address` is `host:port`, or the path of a socket."""
        self._address = address

    async def scan(self, chunks: AsyncIterator[bytes]) -> str | None:
        try:
            with (
                dependency_health.tracking(dependency_health.SCANNER, _SCAN_ERRORS),
                dependency_health.timed(dependency_health.SCANNER, _SCAN_ERRORS),
            ):
                async with asyncio.timeout(SCAN_SECONDS):
                    return _verdict(await self._instream(chunks))
        except _CONNECTION_ERRORS as error:
            raise ScannerUnavailable(str(error)) from error

    async def check_health(self) -> None:
        """Scan a few bytes, and record the result for the platform's status. clamd responds to PING even if it fails
        every scan, as it does when its disk is full."""
        with suppress(*_SCAN_ERRORS), dependency_health.tracking(dependency_health.SCANNER, _SCAN_ERRORS):
            async with asyncio.timeout(SCAN_SECONDS):
                _verdict(await self._instream(_probe()))

    async def check_signatures(self) -> None:
        """Ask for the date of the signatures (VERSION in clamd(8)), and record it for the platform's status."""
        try:
            async with asyncio.timeout(CONNECT_SECONDS):
                reader, writer = await self._connect()
                try:
                    writer.write(b"zVERSION\0")
                    response = await _read_response(reader)
                finally:
                    writer.close()
        except _CONNECTION_ERRORS:
            signature_age.show_no_answer()
        else:
            signature_age.show(_parse_signature_date(response))

    async def _instream(self, chunks: AsyncIterator[bytes]) -> str:
        reader, writer = await self._connect()
        try:
            try:
                writer.write(b"zINSTREAM\0")
                async for chunk in chunks:
                    writer.write(len(chunk).to_bytes(4) + chunk)
                    await writer.drain()
                writer.write(bytes(4))
                await writer.drain()
            except ConnectionError:
                # if a file is over its limit, clamd says so and closes the connection while we still write, so read its
                # response anyway
                pass
            return await _read_response(reader)
        finally:
            writer.close()

    async def _connect(self) -> tuple[asyncio.StreamReader, asyncio.StreamWriter]:
        async with asyncio.timeout(CONNECT_SECONDS):
            if self._address.startswith("/"):
                return await asyncio.open_unix_connection(self._address, limit=_MAX_RESPONSE_BYTES)
            host, _, port = self._address.rpartition(":")
            return await asyncio.open_connection(host.strip("[]"), int(port), limit=_MAX_RESPONSE_BYTES)


async def _probe() -> AsyncIterator[bytes]:
    yield b"This is a health check of the virus scanner."


async def _read_response(reader: asyncio.StreamReader) -> str:
    return (await reader.readuntil(b"\0")).rstrip(b"\0").decode("utf-8", "replace")


def _parse_signature_date(version: str) -> datetime | None:
    """Read a response such as `ClamAV 1.4.3/27800/Mon Jan  4 08:24:01 2027`. Without the official signatures, it ends
    after the version. The time is the scanner's local one, which is exact enough for an age in days."""
    try:
        return datetime.strptime(version.rpartition("/")[2].strip(), "%a %b %d %H:%M:%S %Y").replace(tzinfo=UTC)
    except ValueError:
        return None


def _verdict(response: str) -> str | None:
    if response.endswith(" OK"):
        return None
    if response.endswith(" FOUND"):
        found = response.removeprefix("stream: ").removesuffix(" FOUND")
        if found.startswith(_OVER_LIMIT):
            log.warning("a file was refused, because it is over a limit of the virus scanner: %s", found)
            raise FileRefused("unscanned")
        return found
    raise ScannerUnavailable(response)

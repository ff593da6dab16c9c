"""Checks the logo and the picture that operators upload, and makes the files that browsers load from them."""

from __future__ import annotations

import asyncio
import base64
from collections.abc import AsyncIterator
from dataclasses import dataclass
from io import BytesIO
from typing import Any, Final

from chassis.formats import sandbox_runner, type_detection
from chassis.formats.errors import FileRefused
from chassis.formats.sandbox_runner import Task
from gateway.branding.current import Branding
from gateway.files.virus_scanner import Scanner
from gateway.pages.city import logo_rendering
from gateway.rpc.calls import Calls
from gateway.rpc.methods import cases
from onehall.contracts.files import JPEG, PNG

MAX_UPLOAD_BYTES: Final = 10 * 2**20
CLEANERS: Final[dict[str, Task]] = {"logo": logo_rendering.clean_logo, "picture": logo_rendering.clean_place_picture}
"""The pictures of the site settings, each with the task that re-encodes an upload."""

_HEADER_LOGOS: Final[dict[str, Task]] = {
    "logo.png": logo_rendering.header_logo,
    "compact-logo.png": logo_rendering.compact_logo,
}
_ICONS: Final = {
    **{f"icon-{side}.png": (side, False) for side in (64, 180, 192, 512)},
    **{f"maskable-{side}.png": (side, True) for side in (192, 512)},
}


async def checked(field: str, content: bytes, scanner: Scanner) -> bytes:
    """Return an uploaded picture as it is stored. Raise `FileRefused` or `ScannerUnavailable`."""
    if len(content) > MAX_UPLOAD_BYTES:
        raise FileRefused("too-large")
    await _inspect(content)
    if await scanner.scan(_as_chunks(content)):
        raise FileRefused("virus")
    clean = await sandbox_runner.call(CLEANERS[field], lambda: BytesIO(content)) or b""
    # the subprocess may have been taken over
    if await _inspect(clean) is None:
        raise FileRefused("broken")
    return clean


async def _inspect(content: bytes) -> dict[str, Any] | None:
    return await asyncio.to_thread(type_detection.inspect, BytesIO(content), None, (JPEG, PNG), MAX_UPLOAD_BYTES)


async def _as_chunks(content: bytes) -> AsyncIterator[bytes]:
    yield content


async def _draw(name: str, logo: bytes, colour: str) -> bytes | None:
    task = _HEADER_LOGOS.get(name, logo_rendering.logo_icon)
    return await sandbox_runner.call(task, lambda: BytesIO(logo), colour, *_ICONS.get(name, ()))


@dataclass(frozen=True, slots=True)
class LogoPreview:
    """The URLs of a logo's pictures, and the main colour for which they are drawn."""

    whole: str
    compact: str
    icon: str
    colour: str


async def preview_logo(logo: bytes, colour: str) -> LogoPreview:
    """Draw a checked logo as the site would, but into data URLs, since nothing is stored yet."""
    pictures = await asyncio.gather(*(_draw(name, logo, colour) for name in (*_HEADER_LOGOS, "icon-192.png")))
    whole, compact, icon = (f"data:image/png;base64,{base64.b64encode(png or b'').decode()}" for png in pictures)
    return LogoPreview(whole, compact, icon, colour)


class SitePictures:
    """The files of the present logo, picture and colour. Each is made when it is first requested, and kept."""

    def __init__(self, rpc: Calls) -> None:
        self._rpc = rpc
        self._made: dict[tuple[str, str], bytes | None] = {}
        # after a change, all visitors ask for the same file at once
        self._lock = asyncio.Lock()

    async def get(self, name: str, branding: Branding) -> bytes | None:
        """Return the file with this name, or `None` if the site has none."""
        if name not in ("place.jpg", *_HEADER_LOGOS, *_ICONS):
            return None
        key = (name, branding.pictures_version)
        if key not in self._made:
            async with self._lock:
                if key not in self._made:
                    made = await self._make(name, branding)
                    self._made = {old: file for old, file in self._made.items() if old[1] == key[1]} | {key: made}
        return self._made[key]

    async def _make(self, name: str, branding: Branding) -> bytes | None:
        site, colour = branding.site, branding.colour
        if name == "place.jpg":
            return await self._stored(site["picture"]) if "picture" in site else None
        if "logo" in site:
            return await _draw(name, await self._stored(site["logo"]), colour)
        if name not in _ICONS:
            return None
        return await sandbox_runner.call(
            logo_rendering.default_icon, lambda: logo_rendering.SHIPPED_ICON.open("rb"), colour, _ICONS[name][0]
        )

    async def _stored(self, digest: str) -> bytes:
        return base64.b64decode(await self._rpc.call(cases.get_city_picture, digest))

"""Reads a form with a table, and carries the file from one page to the next while the person decides its doubts.

The page has the file encrypted in a hidden field, so the platform stores no table that nobody has confirmed. Only a
page that has taken long is kept for some hours (`gateway.web.page_jobs`).
"""

from __future__ import annotations

import asyncio
import base64
import zlib
from dataclasses import dataclass
from typing import Final

from starlette.datastructures import FormData

from chassis.util import clock
from gateway.files.multipart import MAX_FIELDS, MAX_TEXT_BYTES, FileForm
from gateway.pages.documents.attachments import require_same_opener
from gateway.web.page import Page, text_in

HELD: Final = "sealed_table"
"""Form recovery stores no field with such a name."""

_CHOICE: Final = "choice."
_HOLD_SECONDS: Final = 3_600


@dataclass(frozen=True, slots=True)
class Upload:
    """`content` is empty if no file was chosen and none is held any more. It is cut off soon after the maximum size."""

    posted: FormData
    content: bytes
    is_held: bool = False

    @property
    def choices(self) -> dict[str, str]:
        """What was chosen for one file does not hold for the next."""
        return read_choices(self.posted) if self.is_held else {}


def read_choices(posted: FormData) -> dict[str, str]:
    return {name.removeprefix(_CHOICE): text_in(posted, name) for name in posted if name.startswith(_CHOICE)}


async def read_upload(page: Page, max_bytes: int, max_fields: int = MAX_FIELDS) -> Upload:
    """A newly chosen file replaces the held one."""
    _ = page.signed_in
    if not page.request.headers.get("content-type", "").startswith("multipart/"):
        return await _open_held(page, await page.form())
    form = FileForm(page.request, MAX_TEXT_BYTES + 2 * max_bytes, max_fields)
    content = bytearray()
    if await form.next_file():
        # browsers show the response only when they have sent everything
        async for piece in form.pieces():
            if len(content) <= max_bytes:
                content += piece
    await form.read_rest()
    require_same_opener(page, form)
    if content:
        return Upload(form.fields, bytes(content))
    return await _open_held(page, form.fields)


async def hold(page: Page, content: bytes) -> str:
    """Return the value of the hidden field. It opens only for the same person, at the same path, for an hour."""
    packed = await asyncio.to_thread(zlib.compress, content, 1)
    held = {"content": base64.b64encode(packed).decode(), "for": _name_holder(page), "at": clock.timestamp()}
    return await asyncio.to_thread(page.state.ciphers.table.close, held)


async def _open_held(page: Page, posted: FormData) -> Upload:
    held = await asyncio.to_thread(page.state.ciphers.table.open, text_in(posted, HELD))
    if held is None or held["for"] != _name_holder(page) or held["at"] + _HOLD_SECONDS < clock.timestamp():
        return Upload(posted, b"")
    return Upload(posted, await asyncio.to_thread(zlib.decompress, base64.b64decode(held["content"])), is_held=True)


def _name_holder(page: Page) -> list[str | None]:
    return [page.actor.subject, page.actor.act, page.request.url.path]

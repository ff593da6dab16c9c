"""Streams an upload into the object store chunk by chunk, so that even a large file needs little memory."""

from __future__ import annotations

import asyncio
import hashlib
import secrets
from collections.abc import AsyncIterator, Callable
from functools import partial
from typing import Any

from starlette.exceptions import HTTPException
from starlette.requests import ClientDisconnect

from chassis.formats.errors import FileRefused
from gateway.files.store import STORE_ERRORS, FileStore, in_thread, translate_store_errors

IDLE_TIMEOUT_SECONDS = 60
"""How many seconds the gateway waits for the next byte of an upload before it ends the request. The bytes that have
arrived are kept, and another request may send the rest."""


def part_name(offset: int) -> str:
    """Return a name for the object that has the bytes of an upload from this position on. The name ends in random
    digits, since two requests may send the same bytes."""
    return f"{offset:012d}-{secrets.token_hex(8)}"


def part_with(digest: str) -> str:
    """Return the name for an object whose content has this SHA-256. The same content has the same name."""
    return f"{1:012d}-{digest[:16]}"


async def receive(
    pieces: AsyncIterator[bytes],
    store: FileStore,
    file_id: str,
    part: str,
    max_bytes: int,
    digest: Any = None,
    *,
    is_resumable: bool = True,
    is_public: bool = False,
) -> int:
    """Write the bytes of a request into a new object, and return how many have arrived. Raise `FileRefused` if there
    are more than `max_bytes` bytes.

    If a client disconnects or sends nothing more, a resumable upload keeps the bytes that have arrived. For any other
    upload, raise an error. After an error, the object does not exist.
    """
    with translate_store_errors():
        target = await in_thread(store.create, file_id, part, is_public)
        length = 0
        try:
            async for piece in _until_idle(pieces, is_resumable):
                length = _within_limit(length + len(piece), max_bytes)
                if digest is not None:
                    digest.update(piece)
                await in_thread(target.write, piece)
            await in_thread(target.close)
        except BaseException as error:
            discard = partial(store.discard, target, file_id, part, is_unavailable=isinstance(error, STORE_ERRORS))
            await asyncio.shield(in_thread(discard))
            raise
        if not length:
            await in_thread(store.remove_part, file_id, part)
        return length


def _within_limit(length: int, max_bytes: int) -> int:
    if length > max_bytes:
        raise FileRefused("too-large")
    return length


async def _until_idle(pieces: AsyncIterator[bytes], is_resumable: bool) -> AsyncIterator[bytes]:
    try:
        while True:
            piece = await asyncio.wait_for(anext(pieces), IDLE_TIMEOUT_SECONDS)
            if piece:
                yield piece
    except StopAsyncIteration:
        return
    except ClientDisconnect, TimeoutError:
        if not is_resumable:
            raise HTTPException(408) from None


CHECKSUMS: dict[str, Callable[[], Any]] = {
    "sha1": lambda: hashlib.sha1(usedforsecurity=False),
    "sha256": hashlib.sha256,
}
"""The hash functions for the checksums that a client may send with its bytes (tus, Checksum). The protocol requires at
least sha1."""


def require_length(text: str | None) -> int:
    """Return the number of bytes in a header such as `Upload-Length`. Raise 400 if the header is not a number."""
    if text is None or not (text.isascii() and text.isdecimal()) or len(text) > 15:
        raise HTTPException(400)
    return int(text)

"""Receives uploads that are published. Pictures are stored without the metadata that says who made them."""

from __future__ import annotations

import hashlib
from contextlib import suppress
from typing import Any

from contracts.errors import ServiceUnavailable
from contracts.files import MEDIA_TYPES, PICTURES
from gateway.files import sandbox_runner
from gateway.files.errors import FileRefused
from gateway.files.multipart import FileForm
from gateway.files.sandbox_runner import Task
from gateway.files.service import Files, refusal, sent_at_most
from gateway.files.store import STORE_AWAY, in_thread
from gateway.files.upload_streaming import part_name

_PICTURES = tuple(MEDIA_TYPES[kind] for kind in PICTURES)


async def take_remade(files: Files, form: FileForm, begun: dict[str, Any], remake: Task) -> dict[str, Any]:
    """Store and check the current file of a form. Return its type, length and so on, as the service that keeps the
    file's record needs them.

    `begun` is the response of the service that has created the record. `remake` is a function that returns a new
    picture to keep in place of the one that was sent, or `None` to keep that one. Raise `InvalidInput` at `/file`.
    Nobody may read an unchecked file, so no file is accepted while the scanner is down.
    """
    try:
        return await _take_checked(files, form, begun, remake)
    except BaseException as error:
        # if this fails, the file is removed later, together with other unfinished uploads
        with suppress(*STORE_AWAY):
            await in_thread(files.store.remove, begun["id"])
        if isinstance(error, FileRefused):
            raise refusal(error) from error
        raise


async def _take_checked(files: Files, form: FileForm, begun: dict[str, Any], remake: Task) -> dict[str, Any]:
    received = await files.take_bytes(form.pieces(), begun, sent_at_most(begun))
    if received.outcome is None:
        raise ServiceUnavailable("files")
    kept = received.kept
    if kept["media_type"] not in _PICTURES:
        return kept
    parts = [(kept["part"], kept["length"])]
    made = await sandbox_runner.call(remake, lambda: files.store.open(begun["id"], parts))
    if made is None:
        return kept
    part = part_name(0)
    await in_thread(files.store.write, begun["id"], part, made)
    await in_thread(files.store.remove_part, begun["id"], kept["part"])
    return kept | {"part": part, "length": len(made), "sha256": hashlib.sha256(made).hexdigest()}

"""The file service: everything that the API and the pages do with files."""

from __future__ import annotations

import asyncio
import hashlib
from collections.abc import AsyncIterator, Collection, Mapping
from contextlib import suppress
from dataclasses import dataclass
from typing import Any, Final

from fastapi import Request
from starlette.responses import Response

from chassis.domain.responses.documents import StoredAttachment
from chassis.formats.errors import FileRefused
from gateway.files.download import headers_of, stream
from gateway.files.multipart import FileForm
from gateway.files.store import FileStore, in_thread
from gateway.files.upload_checks import Checker
from gateway.files.upload_names import name_of
from gateway.files.upload_streaming import part_name, receive
from gateway.rpc.client import Rpc
from gateway.rpc.methods import cases
from onehall.contracts.actors import Actor
from onehall.contracts.errors import IdempotencyKeyReused, InvalidInput, ServiceError
from onehall.contracts.files import (
    ENDINGS_OF_PICTURES,
    MAX_SENT,
    MEDIA_TYPES,
    PICTURES,
    list_types,
    most_sent,
    takes_pictures,
)

_PICTURES: Final = tuple(MEDIA_TYPES[kind] for kind in PICTURES)
_INTERNAL: Final = (
    *("parts", "extension", "types", "legacy_types", "takes_text", "most_bytes"),
    *("is_printed", "strips_metadata", "is_there"),
)


@dataclass(frozen=True, slots=True)
class Received:
    """An uploaded file, with the name of its object in the store and its length as it was sent.

    `outcome` has its type and checksum, or is None if it could not be checked yet. If a new picture was made of the
    file, the outcome also has the `part` and the `length` of that picture, which may be the larger one. Only the new
    picture is still in the store.
    """

    part: str
    length: int
    outcome: dict[str, Any] | None

    @property
    def stored(self) -> dict[str, Any]:
        """What is known about the file that is in the store now."""
        return {"part": self.part, "length": self.length} | (self.outcome or {})


class Files:
    def __init__(self, rpc: Rpc, store: FileStore, checker: Checker) -> None:
        self._rpc = rpc
        self.store = store
        self.checker = checker

    async def take_form(
        self,
        request: Request,
        form: FileForm,
        actor: Actor,
        target: dict[str, str],
        document: str,
        only: Collection[str] | None = None,
        key: str | None = None,
    ) -> dict[str, Any]:
        """Receive and check the current file of a form. Raise `InvalidInput` at `/file` if the file is refused.

        `document` may accept more types of files than the page does. `only` then names the types that the page accepts.
        If the caller sends a file again with the same `key`, return the record of the one that has arrived.

        This makes two RPCs to `cases`. The first creates the file's record, and the second saves what has arrived and
        the result of the check.
        """
        room = _announced_length(request)
        name = name_of(form.file_name, document)
        with_key: dict[str, Any] = {"idempotency_key": key} if key else {}
        record = await self._rpc.by(actor).call(cases.begin_attachment, target, document, name, room, **with_key)
        if record.get("is_there"):
            # the whole request has to be read before the response, because the caller is still sending it
            sent = await _sha256_of(form)
            # a picture may have been changed by its check, so nobody can compare it
            if record["sha256"] not in (None, sent) and record["media_type"] not in _PICTURES:
                raise IdempotencyKeyReused(key)
            return public(record)
        if only is not None:
            types = [each for each in list_types(record) if each in only]
            record |= {"types": types, "legacy_types": [], "takes_text": False}
        max_bytes = min(room, max_upload_bytes(record))
        if actor.is_case_system:
            return await self._take_for_official(form, record, max_bytes, actor)
        return await self._take(form.pieces(), record, max_bytes, actor)

    async def _take_for_official(
        self, form: FileForm, record: StoredAttachment, max_bytes: int, actor: Actor
    ) -> dict[str, Any]:
        """Receive a file that a department's own system hands in. The form names the official."""
        received = await self._receive(form.pieces(), record, max_bytes, actor)
        # generated clients send the other fields after the file
        await form.read_rest()
        fields = {name: form.fields.get(f"official_{name}") for name in ("id", "name")}
        official = {name: value for name, value in fields.items() if value is not None} or None
        arguments = (record["id"], received.part, received.length, official, received.outcome)
        try:
            return public(await self._rpc.by(actor).call(cases.hand_in_for_official, *arguments))
        except ServiceError:
            await self._discard_record(record["id"], actor)
            raise

    async def hand_in_again(
        self, file: StoredAttachment, target: dict[str, str], actor: Actor, idempotency_key: str | None = None
    ) -> None:
        """Copy a file that the person handed in for another case, and check it like a new one. `file` is the record of
        the original, as `cases` returns it to the gateway."""
        arguments = (file["document"], file["name"], file["length"])
        is_reused = file.get("is_reused", False)
        record = await self._rpc.by(actor).call(
            cases.begin_attachment, target, *arguments, idempotency_key=idempotency_key, is_reused=is_reused
        )
        if record.get("is_there"):
            return
        pieces = self.checker.chunks(file["id"], [(name, length) for name, length in file["parts"]])
        await self._take(pieces, record, max_upload_bytes(record), actor)

    async def _take(
        self, pieces: AsyncIterator[bytes], record: StoredAttachment, max_bytes: int, actor: Actor
    ) -> dict[str, Any]:
        received = await self._receive(pieces, record, max_bytes, actor)
        arguments = (record["id"], 0, received.part, received.length, True, received.outcome)
        saved = await self._rpc.by(actor).call(cases.receive_part, *arguments)
        return public(saved)

    async def _receive(
        self, pieces: AsyncIterator[bytes], record: StoredAttachment, max_bytes: int, actor: Actor
    ) -> Received:
        try:
            return await self.take_bytes(pieces, record, max_bytes)
        except BaseException as error:
            await self._discard_record(record["id"], actor)
            if isinstance(error, FileRefused):
                raise refusal(error, record) from error
            raise

    async def _discard_record(self, file: str, actor: Actor) -> None:
        """Delete the record of a file whose upload has failed or was refused. If `cases` refuses this, for example
        because the file was handed in after all, the record stays."""
        with suppress(ServiceError):
            await asyncio.shield(self._rpc.by(actor).call(cases.delete_attachment, file))

    async def take_bytes(self, pieces: AsyncIterator[bytes], file: Mapping[str, Any], max_bytes: int) -> Received:
        """Store the bytes of a new file, and check them. Raise `FileRefused`."""
        part = part_name(0)
        is_public = file.get("is_public", False)
        length = await receive(pieces, self.store, file["id"], part, max_bytes, is_resumable=False, is_public=is_public)
        outcome = await self.checker.check({**file, "parts": [[part, length]] if length else []})
        if outcome is not None and "fault" in outcome:
            raise FileRefused(outcome["fault"])
        if outcome is not None and "part" in outcome:
            await in_thread(self.store.remove_part, file["id"], part)
        return Received(part, length, outcome)

    async def download_result(self, actor: Actor, number: str, purpose: str | None = None) -> Response:
        """Respond with the result file of a case. The download is recorded only once the store has responded, because
        it may count as delivery."""
        found = await self._rpc.by(actor).call(cases.download_result_file, number, purpose)
        response = await self.download(found["file"])
        response.headers["Cache-Control"] = "no-store"
        # offices issue their documents in Chinese
        await self._rpc.by(actor).call(
            cases.note_result_download, number, "zh-Hans", found["file"]["sha256"] or "", found["result"]
        )
        return response

    async def download(self, file: Mapping[str, Any]) -> Response:
        """Respond with a file that the browser saves and does not show, since a stranger's file must never run as a
        page of ours."""
        return await stream(self.store, file, 0, file["length"], 200, headers_of(file))


def public(file: StoredAttachment) -> dict[str, Any]:
    """Return the record of a file for people and API clients, without the members that only the gateway needs."""
    return {name: value for name, value in file.items() if name not in _INTERNAL}


def max_upload_bytes(file: Mapping[str, Any]) -> int:
    """Return how many bytes people may send for a document. For pictures, this is more than the document accepts, since
    they are made smaller."""
    return most_sent(file["types"], file["extension"], file["most_bytes"])


def refusal(error: FileRefused, file: Mapping[str, Any] | None = None) -> InvalidInput:
    """Return the error for a refused file. With its record, the error for a file that is too large names its document's
    limit. Pictures have other limits, which the general text names."""
    is_picture = file is not None and takes_pictures(file["types"]) and file["extension"] in ENDINGS_OF_PICTURES
    if error.reason == "too-large" and file is not None and not is_picture:
        return InvalidInput([{"pointer": "/file", "rule": "file.size", "value": file["most_bytes"] // 2**20}])
    return InvalidInput([{"pointer": "/file", "rule": "file", "value": error.reason}])


async def _sha256_of(form: FileForm) -> str:
    """Read the form to its end, and return the checksum of its current file."""
    digest = hashlib.sha256()
    async for piece in form.pieces():
        digest.update(piece)
    await form.read_rest()
    return digest.hexdigest()


def _announced_length(request: Request) -> int:
    """Return how many bytes the file in a form can have at most. This is the announced length of the whole form, but
    never more than `MAX_SENT`. It is also `MAX_SENT` if the form does not announce its length."""
    length = request.headers.get("content-length", "")
    announced = int(length) if length.isascii() and length.isdecimal() and len(length) < 15 else MAX_SENT
    return max(1, min(announced, MAX_SENT))

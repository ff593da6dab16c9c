"""Validates every uploaded file, and scans it for viruses, before anybody may read it: at once, or some seconds later
if that check was interrupted.

The same loop removes files that nobody needs any more. `cases`, `notify` and `rating` keep lists of what has to be
done.
"""

from __future__ import annotations

import asyncio
import logging
from collections.abc import AsyncIterator, Callable, Mapping
from contextlib import suppress
from functools import partial
from typing import Any

from chassis.domain.responses.documents import StoredAttachment
from chassis.formats import sandbox_runner, type_detection
from chassis.formats.errors import FileRefused
from chassis.formats.images.conversion import convert_to_fit
from chassis.formats.images.strip_metadata import strip_metadata
from chassis.formats.pdf import placeholder_detection, validation
from gateway import metrics
from gateway.files.certificate_photo import MIN_PHOTO_SIDE, printable_jpeg
from gateway.files.encryption import ObjectDamaged
from gateway.files.store import STORE_ERRORS, FileStore, Parts, in_thread, report_loss
from gateway.files.upload_streaming import part_name
from gateway.files.virus_scanner import Scanner, ScannerUnavailable
from gateway.rpc.calls import InternalError
from gateway.rpc.client import Rpc
from gateway.rpc.methods import cases, notify, rating
from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import ServiceError
from onehall.contracts.files import MAX_BYTES, MEDIA_TYPES, PDF, PICTURES, UNCHECKED_AT_ONCE, list_types

log = logging.getLogger(__name__)

_PICTURES = tuple(MEDIA_TYPES[kind] for kind in PICTURES)

INTERVAL_SECONDS = 20
CONCURRENCY = 2
"""How many files one process checks at the same time. Each check reads a whole file twice."""


class Checker:
    def __init__(self, rpc: Rpc, store: FileStore, scanner: Scanner) -> None:
        self._rpc = rpc
        self._store = store
        self._scanner = scanner
        self._slots = asyncio.Semaphore(CONCURRENCY)
        self._tasks: set[asyncio.Task[bool]] = set()
        self._unreadable: set[str] = set()

    async def check(self, file: Mapping[str, Any]) -> dict[str, Any] | None:
        """Check and scan a file. Return the outcome for `cases`, or `None` if the file could not be checked.

        `file` needs the members `id`, `parts`, `extension`, `types` and `most_bytes`. With `is_printed`, it is a photo
        that a certificate shows. With `strips_metadata`, a picture loses its metadata, as every converted one does.
        If a new picture was made of the file, the outcome has the new `part` and its `length`. The caller then removes
        the bytes that were sent from the store.
        """
        parts = [(name, length) for name, length in file["parts"]]
        async with self._slots:
            try:
                found = await self._inspect_and_scan(file, file["extension"], parts)
                if found is None:
                    found = await self._convert(file, parts)
                elif found["media_type"] in _PICTURES:
                    found = await self._finish_picture(file, parts) or found
            except FileRefused as error:
                metrics.files_checked.labels(error.reason).inc()
                return {"fault": error.reason}
            except (ScannerUnavailable, *STORE_ERRORS) as error:
                metrics.files_checked.labels("unknown").inc()
                log.warning("an uploaded file could not be checked; trying again later: %s", type(error).__name__)
                self._note_failure(file["id"], error)
                return None
        self._unreadable.discard(file["id"])
        metrics.files_checked.labels("clean").inc()
        return found

    def _note_failure(self, file_id: str, error: Exception) -> None:
        """A file may be removed during its check. It is lost only if it is to be checked again, and is still gone."""
        if not isinstance(error, FileNotFoundError | ObjectDamaged):
            return
        if file_id in self._unreadable:
            report_loss(error)
        self._unreadable.add(file_id)

    async def _inspect_and_scan(self, file: Mapping[str, Any], extension: str, parts: Parts) -> dict[str, Any] | None:
        """Inspect and scan a file, and return its type and checksum. Return `None` for a picture that must first be
        converted. It is not scanned here, because the converted picture is."""
        found = await in_thread(self._inspect, file, extension, parts)
        if found is not None and found["media_type"] == MEDIA_TYPES[PDF]:
            await self._require_content(file["id"], parts)
        if found is not None and await self._scanner.scan(self.chunks(file["id"], parts)):
            log.warning("an uploaded file was refused, because the virus scanner found a virus in it")
            raise FileRefused("virus")
        return found

    def _inspect(self, file: Mapping[str, Any], extension: str, parts: Parts) -> dict[str, Any] | None:
        with self._store.open(file["id"], parts) as reader:
            max_bytes = file.get("most_bytes", MAX_BYTES)
            types = list_types(file)
            found = type_detection.inspect(reader, type_detection.valid_extension(extension), types, max_bytes)
            if found and found["media_type"] in _PICTURES and file.get("is_printed"):
                type_detection.require_side(reader, MIN_PHOTO_SIDE)
            return found

    async def _require_content(self, file_id: str, parts: Parts) -> None:
        """Raise `FileRefused` if the pages of a PDF are only a placeholder for its real content (see
        `chassis.formats.pdf.placeholder_detection`)."""

        def may_be_placeholder() -> bool:
            with self._store.open(file_id, parts) as reader:
                return validation.may_be_placeholder(reader)

        if not await in_thread(may_be_placeholder):
            return
        try:
            await sandbox_runner.call(placeholder_detection.require_content, lambda: self._store.open(file_id, parts))
        except FileRefused as error:
            # other readers may open what this one cannot
            if error.reason in placeholder_detection.REASONS:
                raise

    async def _finish_picture(self, file: Mapping[str, Any], parts: Parts) -> dict[str, Any] | None:
        """Return the outcome for a copy of a JPEG or PNG without its metadata, or `None` if the picture stays."""
        open_file = partial(self._store.open, file["id"], parts)
        if file.get("is_printed"):
            # the inspection does not decode a picture, but the certificate will
            await printable_jpeg(open_file)
        if not file.get("strips_metadata"):
            return None
        stripped = await sandbox_runner.call(strip_metadata, open_file)
        return None if stripped is None else await self._store_new_picture(file, stripped)

    async def _convert(self, file: Mapping[str, Any], parts: Parts) -> dict[str, Any]:
        """Convert a picture to a format and size that its document accepts."""
        limits = (file["types"], file.get("most_bytes", MAX_BYTES))
        converted = await sandbox_runner.call(convert_to_fit, partial(self._store.open, file["id"], parts), *limits)
        return await self._store_new_picture(file, converted or b"")

    async def _store_new_picture(self, file: Mapping[str, Any], content: bytes) -> dict[str, Any]:
        """Store, inspect and scan what the sandbox has made. Return its type, checksum, part and length."""
        file_id, part = file["id"], part_name(0)
        try:
            await in_thread(self._store.write, file_id, part, content, file.get("is_public", False))
            found = await self._inspect_and_scan(file, "", [(part, len(content))]) or {"fault": "broken"}
        except BaseException:
            await asyncio.shield(in_thread(self._store.remove_part, file_id, part))
            raise
        return found | {"part": part, "length": len(content)}

    async def chunks(self, file_id: str, parts: Parts) -> AsyncIterator[bytes]:
        """Yield the bytes of a file from the store. They are read in a thread, so that other requests do not wait."""
        chunks = self._store.chunks(file_id, parts)
        while chunk := await in_thread(next, chunks, b""):
            yield chunk

    def check_soon(self, file: StoredAttachment) -> None:
        """Start to check a file in the background. The request that has sent its last bytes then gets its response
        without waiting for the check."""
        task = asyncio.create_task(self._check_and_report(file))
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    async def keep_working(self) -> None:
        """Call `work` every few seconds, until this task is cancelled."""
        while True:
            try:
                await self.work()
            except ServiceError:
                pass
            except InternalError as error:
                # a failure in a service must not end this loop
                log.warning(
                    "interrupted checks of files are not continued, and unneeded files are not removed; "
                    "trying again: %s",
                    error,
                )
            await asyncio.sleep(INTERVAL_SECONDS)

    async def work(self) -> None:
        """Check the files whose check was interrupted, and remove files from the store that nobody needs any more."""
        has_more = True
        while has_more:
            files = await self._rpc.by(SYSTEM).call(cases.take_unchecked)
            checked = [file for file in files if await self._check_and_report(file)]
            # an import of cases brings thousands of files. A failed check ends this, because the scanner may be down
            has_more = len(checked) >= UNCHECKED_AT_ONCE
        await self._remove(cases.take_unwanted, cases.forget_attachments)
        await self._remove(notify.take_unused_files, notify.forget_files)
        await self._remove(rating.take_unused_pictures, rating.forget_pictures)

    async def _remove(self, take: Callable[[Any], list[str]], forget: Callable[[Any, list[str]], None]) -> None:
        """Remove files from the store. `take` and `forget` are methods of services: `take` returns the ids of the
        files, and `forget` gets those of them that were removed."""
        removed = []
        for file_id in await self._rpc.by(SYSTEM).call(take):
            try:
                await in_thread(self._store.remove, file_id)
            except STORE_ERRORS as error:
                log.warning("a file could not be removed from the store; trying again later: %s", type(error).__name__)
            else:
                removed.append(file_id)
        if removed:
            await self._rpc.by(SYSTEM).call(forget, removed)

    async def _check_and_report(self, file: StoredAttachment) -> bool:
        """Return whether the file could be checked."""
        outcome = await self.check(file)
        if outcome is None:
            return False
        with suppress(ServiceError, *STORE_ERRORS):
            await self._rpc.by(SYSTEM).call(cases.save_checked, file["id"], outcome)
            if "part" in outcome:
                for name, _ in file["parts"]:
                    await in_thread(self._store.remove_part, file["id"], name)
        return True

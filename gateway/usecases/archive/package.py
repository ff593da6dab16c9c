"""Packs one case. Each stored file is read twice: bytes that were sent cannot be taken back, so the first pass finds
what is lost or damaged."""

from __future__ import annotations

import asyncio
import hashlib
from collections.abc import AsyncIterator, Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Final
from zoneinfo import ZoneInfo

from chassis.domain.case_record import CaseRecord, Export, File, GapKind, InternalRecord, Result, StoredFile
from chassis.domain.responses.documents import StoredAttachment
from chassis.domain.responses.printed_results import PrintedResult
from chassis.formats.errors import FileRefused
from gateway.files import lost_files
from gateway.files.encryption import ObjectDamaged
from gateway.files.store import FileMissing, FileStore, in_thread, translate_store_errors
from gateway.files.upload_streaming import part_with
from gateway.i18n import Catalogue
from gateway.printing import notices, pdf, templates
from gateway.printing.certificates import photos
from gateway.printing.certificates.template_context import template_data
from gateway.printing.forms.printer import FormPrinter
from gateway.usecases.archive.bag import Bag
from gateway.usecases.archive.schema import build_schemas, to_json
from onehall.contracts.release import VERSION

_printer: Final = ThreadPoolExecutor(1, thread_name_prefix="case-files")
"""A case file can have hundreds of pages, so it stays out of the thread in which kiosks print."""


class FileDamaged(Exception):
    """A stored file no longer has the bytes that were handed in."""


@dataclass(frozen=True, slots=True)
class Packer:
    store: FileStore
    translate: Catalogue
    zone: ZoneInfo
    base_url: str
    describe_pdfs: Callable[[Export, Catalogue, ZoneInfo], dict[str, dict[str, Any]]]
    """It returns the texts of each PDF by path. They come from the pages, which the API must not import."""
    form_printer: FormPrinter

    async def pack(self, export: Export, bag: Bag) -> AsyncIterator[bytes]:
        """Yield the bag's part of the ZIP. The gaps that are found here are added to the export's records."""
        record = export["record"]
        internal = export["internal"]
        files = await self._check_files(record, export)
        if internal:
            files += await self._check_files(internal, export)
        made = await self._render_copies(export)
        for path, form in export.get("forms", {}).items():
            made[path] = await self.form_printer.render(form)
            _add_copy(record, path, form["document"], made[path])
        for notice in export.get("notices", ()):
            path = f"notices/{notice['sequence']}.pdf"
            data = await asyncio.to_thread(notices.describe_copy, notice, self.translate, self.base_url)
            made[path] = await _render(data, templates.RESULT)
            _add_copy(record, path, data["number"], made[path], data["title"])
        pdfs = await asyncio.to_thread(self.describe_pdfs, export, self.translate, self.zone)
        for path, data in pdfs.items():
            made[path] = await _render(data, templates.CASE_FILE)
        made["case.json"] = to_json(record)
        made["service.json"] = to_json(export["service"])
        if internal:
            made["internal/internal.json"] = to_json(internal)
        for path, content in made.items():
            yield b"".join(bag.add(path, [content]))
        for file in files:
            async for piece in _in_threads(bag.add(file["path"], self._read(file, export["stored"][file["path"]]))):
                yield piece
        office = record["successor"] or record["authority"]
        info = {
            "Source-Organization": self.translate.pick(office["name"]) or office["code"],
            "External-Identifier": record["number"],
            "Bagging-Date": record["exported_at"][:10],
            "Bag-Software-Agent": f"OneHall {VERSION}",
        }
        yield b"".join(bag.finish(info, build_schemas()))

    async def _check_files(self, record: CaseRecord | InternalRecord, export: Export) -> list[File]:
        for file in record["files"]:
            if file["is_included"] and (kind := await self._find_gap(file, export["stored"][file["path"]])):
                file["is_included"] = False
                record["gaps"].append({"kind": kind, "about": file["path"]})
        return [file for file in record["files"] if file["is_included"]]

    async def _find_gap(self, file: File, stored: StoredFile) -> GapKind | None:
        try:
            async for _ in _in_threads(self._read(file, stored)):
                pass
        except FileMissing:
            return "file-lost"
        except FileDamaged:
            lost_files.report(stored["id"], "damaged")
            return "file-damaged"
        return None

    def _read(self, file: File, stored: StoredFile) -> Iterator[bytes]:
        parts = stored["parts"] or [(part_with(str(file["sha256"])), file["length"])]
        digest = hashlib.sha256()
        try:
            for chunk in self.store.chunks(stored["id"], parts):
                digest.update(chunk)
                yield chunk
        except ObjectDamaged as error:
            raise FileDamaged from error
        if digest.hexdigest() != file["sha256"]:
            raise FileDamaged

    async def _render_copies(self, export: Export) -> dict[str, bytes]:
        """Render the results of which the package has no sealed file. The office's own file is only an annex."""
        record = export["record"]
        included = {
            file["belongs_to"] for file in record["files"] if file["is_included"] and file["origin"] != "issued"
        }
        copies = {}
        for result in record["results"]:
            number = result["number"]
            if number in included or number not in export["printed"]:
                continue
            content = await self._render_copy(record, result, export["printed"][number])
            path = f"results/{number}-copy.pdf"
            _add_copy(record, path, number, content)
            copies[path] = content
        return copies

    async def _render_copy(self, record: CaseRecord, result: Result, printed: PrintedResult) -> bytes:
        photo = await self._load_photo(record, printed["photo"]) if printed["photo"] else None
        if printed["photo"] and not photo:
            record["gaps"].append({"kind": "copy-without-photo", "about": result["number"]})
        # in a thread, because the QR code takes longer than a page
        data = await asyncio.to_thread(template_data, printed, self.translate, self.base_url, photo)
        mark = self.translate("archive.copy-mark", status=self.translate.word("result-status", result["status"]))
        data["lines"].insert(0, mark)
        data["footer"] = mark
        return await _render(data, templates.RESULT)

    async def _load_photo(self, record: CaseRecord, photo: StoredAttachment) -> str | None:
        if any(file["sha256"] == photo["sha256"] and not file["is_included"] for file in record["files"]):
            return None
        try:
            return await photos.as_svg(self.store, photo)
        except FileMissing, FileRefused:
            return None


def _add_copy(record: CaseRecord, path: str, belongs_to: str, content: bytes, name: str | None = None) -> None:
    file = File(
        path=path,
        name=name,
        origin="copy",
        belongs_to=belongs_to,
        at=record["exported_at"],
        media_type="application/pdf",
        length=len(content),
        sha256=hashlib.sha256(content).hexdigest(),
        is_removed=False,
        is_included=True,
    )
    record["files"].append(file)


async def _render(data: dict[str, Any], template: Path) -> bytes:
    return await asyncio.get_running_loop().run_in_executor(_printer, pdf.render, data, template)


async def _in_threads(pieces: Iterator[bytes]) -> AsyncIterator[bytes]:
    while True:
        with translate_store_errors():
            piece = await in_thread(next, pieces, None)
        if piece is None:
            return
        yield piece

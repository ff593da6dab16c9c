"""Imports the files of a legacy system's cases (`onehall case take-over --files`)."""

from __future__ import annotations

import hashlib
import io
from collections.abc import Callable, Collection, Mapping
from contextlib import AbstractContextManager
from pathlib import Path
from typing import Final

import click

from chassis.formats import type_detection
from chassis.formats.errors import FileRefused
from cli.commands.legacy_import_report import Report
from cli.common.key_claims import open_file_store
from gateway.files.store import STORE_ERRORS
from gateway.files.upload_streaming import part_name
from onehall.contracts.errors import ActionNotAllowed, InvalidInput
from onehall.contracts.files import MAX_SENT
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import domain
from services.cases.integrations.legacy_import import attachment_folders, attachments
from services.cases.integrations.legacy_import.attachment_folders import CaseFile
from services.cases.integrations.legacy_import.attachments import NewFile
from services.cases.integrations.legacy_import.export_reader import FileIssue
from services.cases.integrations.legacy_import.legacy_case import LegacyCase

_KNOWN: Final = "were here before"


class _Unusable(Exception):
    """A file cannot be imported. The argument says why."""


class FileImport:
    """Imports the files of one run. An error in a file is reported and does not stop its case. A repeated run adds the
    files that are still missing."""

    def __init__(
        self,
        folder: Path,
        numbers: Collection[str],
        explained: Mapping[str, str],
        transaction: Callable[[], AbstractContextManager[Transaction]],
        report: Report,
    ) -> None:
        self._folder, self._explained, self._transaction, self._report = folder, explained, transaction, report
        try:
            found = attachment_folders.read_folder(folder, numbers)
        except attachment_folders.TooManyFiles:
            raise click.ClickException(
                f"{folder} has more than {attachment_folders.MAX_FILES:,} files; split it"
            ) from None
        self._waiting, self._others = dict(found.files), found.others
        try:
            self._store = open_file_store()
            self._store.check_health()
        except STORE_ERRORS as error:
            raise _store_failed(error) from error

    def add(self, legacy_case: LegacyCase, number: str | None) -> list[str]:
        """Import the files of a case, and return the documents that have one now. In a dry run, a new case has no
        `number`."""
        files: list[NewFile] = []
        for each in self._waiting.pop(legacy_case.number, ()):
            try:
                file, content = self._read(legacy_case, each)
                outcome = _KNOWN if _is_among(file, files) else self._add(number, file, content, files)
            except _Unusable as error:
                self._report.found.errors.append(FileIssue(str(each.path), 0, str(error)))
                outcome = "have faults"
            else:
                files += [] if _is_among(file, files) else [file]
            self._report.files[outcome] += 1
        return [file.document.code for file in files]

    def report_skipped(self) -> None:
        """Report the files whose cases were not taken over."""
        rest = [*self._others, *(each.path for files in self._waiting.values() for each in files)]
        reason = "skipped: its name does not begin with the number of a case that is taken over"
        self._report.found.remarks += [FileIssue(str(path), 0, reason) for path in rest]
        self._report.files["skipped"] += len(rest)

    def _read(self, legacy_case: LegacyCase, found: CaseFile) -> tuple[NewFile, bytes]:
        path, document = found.path, attachment_folders.find_document(legacy_case.item, found.label, self._explained)
        if isinstance(document, str):
            raise _Unusable(document)
        try:
            if not path.resolve().is_relative_to(self._folder.resolve()):
                raise _Unusable("this is a link that leads out of the folder; copy the file itself")
            with path.open("rb") as file:
                content = file.read(MAX_SENT + 1)
            extension = type_detection.valid_extension(path.suffix[1:].lower())
            type_detection.inspect(io.BytesIO(content), extension, document.types, document.max_bytes)
            name = domain.require_name(path.name)
        except OSError as error:
            raise _Unusable(f"the file cannot be read: {error.strerror}") from None
        except InvalidInput:
            raise _Unusable(f"its name is not UTF-8, or has over {domain.MAX_NAME} characters; rename it") from None
        except FileRefused as refused:
            accepted = f"{', '.join(document.types)} of up to {document.max_bytes // 2**20} MB"
            raise _Unusable(f"the file is refused ({refused.reason}). {document.code} takes {accepted}") from None
        return NewFile(document, name, len(content), hashlib.sha256(content).hexdigest()), content

    def _add(self, number: str | None, file: NewFile, content: bytes, earlier: Collection[NewFile]) -> str:
        if number is not None:
            with self._transaction() as tx:
                imported = attachments.find_imported(tx, number, file)
            if imported and imported.status == domain.REFUSED:
                raise _Unusable(f"the check after its import has refused the file ({imported.fault}); replace it")
            if imported and imported.status in (*domain.HANDED_IN, attachments.ERASED):
                return _KNOWN
        if sum(each.document == file.document for each in earlier) >= file.document.max_files:
            raise _Unusable(f"{file.document.code} takes at most {file.document.max_files} files")
        if number is None or self._report.is_dry:
            return "would be imported"
        return self._save(number, file, content)

    def _save(self, number: str, file: NewFile, content: bytes) -> str:
        try:
            with self._transaction() as tx:
                attachment = attachments.begin(tx, number, file)
        except ActionNotAllowed:
            raise _Unusable("its case has ended here meanwhile") from None
        except InvalidInput:
            limits = f"{domain.MAX_FILES} files and {domain.MAX_TOTAL_BYTES // 2**20} MB"
            raise _Unusable(
                f"no room: a case takes {limits}, {file.document.code} {file.document.max_files} files"
            ) from None
        if attachment is None:
            return _KNOWN
        part = part_name(0)
        try:
            self._store.write(attachment.id, part, content)
        except STORE_ERRORS as error:
            raise _store_failed(error) from error
        with self._transaction() as tx:
            attachments.finish(tx, attachment, part)
        return "imported"


def _is_among(file: NewFile, files: Collection[NewFile]) -> bool:
    return any((each.document, each.sha256) == (file.document, file.sha256) for each in files)


def _store_failed(error: Exception) -> click.ClickException:
    return click.ClickException(
        f"the store for files cannot be written ({type(error).__name__}). Check ONEHALL_FILES_URL, and run this again"
    )

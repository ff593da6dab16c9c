"""The rules of attachments: quotas for their number and size, and the document they belong to.

This module uses no clock and no database.
"""

from __future__ import annotations

import re
import uuid
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Any, Final

from chassis.domain.document_name_detection import is_members_id
from onehall.contracts import questions, typed
from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.files import (
    ANSWER_PHOTO,
    ANSWER_PHOTO_RULES,
    DEFAULT_TYPES,
    FORM_TYPES,
    LEGACY_TYPES,
    MAX_BYTES,
    MAX_SENT,
    RESULT_DOCUMENT,
    RESULT_TYPES,
)
from onehall.contracts.questions import ROW_ID

UPLOADING: Final = "uploading"
RECEIVED: Final = "received"
"""The status of a file that is complete but not checked yet. Nobody may read it."""
CLEAN: Final = "clean"
REFUSED: Final = "refused"
BROKEN: Final = "broken"
"""The error code of a damaged file (`contracts.files.FAULTS`)."""
COUNTED: Final = (UPLOADING, RECEIVED, CLEAN)
HANDED_IN: Final = (RECEIVED, CLEAN)

MAX_FILES_PER_DOCUMENT: Final = 10
MAX_FILES: Final = 100
"""The most files of one draft or case: two for each of the 50 documents that an item may have."""
MAX_ROW_FILES: Final = 400
"""The most files by which that limit grows: two for each document of a row."""
MAX_TOTAL_BYTES: Final = 250 * 1024 * 1024
"""The largest total size of the files of one draft or case, in bytes."""
MAX_UNFILED_BYTES: Final = 300 * 1024 * 1024
"""The largest total size of the files in all drafts of one person, in bytes."""
MAX_CONCURRENT_UPLOADS: Final = 20
"""The largest number of incomplete uploads that one person can have at the same time."""
MAX_PARTS: Final = 500
"""The largest number of requests in which one file can be uploaded."""

RESUMABLE_FOR: Final = timedelta(hours=24)
"""How long after its last byte an incomplete upload can be resumed."""

UNSENT: Final = "remind-unsent"
"""The name of the scheduled event for people who have uploaded files for an answer, and have not submitted it."""
REMIND_UNSENT_AFTER: Final = timedelta(hours=1)

MAX_EARLIER_CASES: Final = 10
"""How many of a person's last cases are searched for files that they can hand in again."""

ACCEPTANCE: Final = "acceptance"
DEPARTMENT: Final = "department"
"""The source of documents that a department has, and not the applicant."""

ISSUED_RESULT: Final = "_issued"
"""The document code of a result file after the approval."""
STEP_PREFIX: Final = "_step."
"""Begins the document code of a file that belongs to a step (`step_files`)."""
REMOVED_PREFIX: Final = "_removed."
"""Begins the document code of a submitted file whose row a correction has removed. The correction's sequence and the
previous code follow, so a new row with the same id does not inherit the file."""

MAX_NAME: Final = 200
# these characters break lines or are not printable; unusual spaces are allowed, because some systems put them into
# names
_UNPRINTABLE = re.compile(r"[\t\r\n\x80-\x9f\u2028\u2029\ud800-\udfff]")
_PART = re.compile(r"[0-9]{12}-[0-9a-f]{16}")


@dataclass(frozen=True, slots=True)
class Attachment:
    """One file of a draft or of a case.

    If `joint` is set, the file serves every part of that joint case that asks for the document, and `number` is one of
    these parts. `parts` are the objects that hold the bytes, in order: `(name, length)`. `fault` is the error code with
    which the file was refused. Until the upload is complete, `length` is the announced length.

    `answers` is the sequence of the case at the upload, if staff were waiting for an answer then, and the applicant has
    not submitted it yet. Until then the file is the applicant's own, as in a draft.

    `added_by` is the official of a department's own system who has handed in the file, or None if it is the
    applicant's. While it arrives, this is the system. In a result file, `applicant` is the uploader, and `added_by` may
    be an officer.

    `uploaded_by` is the member who has handed in a company's file. If it `is_private`, it shows their ID document.

    `rejected_at` is when staff asked for the document again. The file then stays in the case, but counts against no
    limit. The history decides this, so it is not stored.
    """

    id: str
    applicant: str
    draft: str | None
    number: str | None
    document: str
    name: str
    length: int
    received: int
    parts: tuple[tuple[str, int], ...]
    status: str
    fault: str | None
    media_type: str | None
    sha256: str | None
    channel: str
    created_at: datetime
    expires_at: datetime
    joint: str | None = None
    answers: int | None = None
    added_by: str | None = None
    uploaded_by: str | None = None
    is_private: bool = False
    is_reused: bool = False
    is_imported: bool = False
    rejected_at: datetime | None = None

    def is_withheld_from(self, member: str | None) -> bool:
        """`member` is None for staff, and for everybody else who does not act for a company."""
        return self.is_private and member not in (None, self.uploaded_by)

    @property
    def strips_metadata(self) -> bool:
        """Whether the check removes a picture's metadata, because its GPS position may be the applicant's home.

        An office's own files and imported ones are evidence, and so is a file that has passed its check before.
        """
        return self.added_by is None and not self.is_imported and self.status != CLEAN

    @property
    def is_rejected(self) -> bool:
        return self.rejected_at is not None

    @property
    def is_counted(self) -> bool:
        """Whether the file counts against the applicant's limits."""
        return self.status in COUNTED and not (self.is_result or self.is_set_aside or self.is_rejected)

    @property
    def is_result(self) -> bool:
        return self.document in (RESULT_DOCUMENT, ISSUED_RESULT)

    @property
    def is_of_step(self) -> bool:
        return self.document.startswith(STEP_PREFIX)

    @property
    def is_set_aside(self) -> bool:
        return self.document.startswith(REMOVED_PREFIX)

    @property
    def is_answer_photo(self) -> bool:
        return self.document.startswith(ANSWER_PHOTO)

    @property
    def is_unsent(self) -> bool:
        """Whether the file belongs to a correction or an answer that the applicant has not submitted yet."""
        return self.answers is not None or self.document == ANSWER_PHOTO

    @property
    def extension(self) -> str:
        return self.name.rpartition(".")[2].lower() if "." in self.name else ""


_ASKS_FOR_TEXT: Final = re.compile("(?<![a-z])txt(?![a-z])|纯文本|文本文[件档]", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class Document:
    """The rules of one document of a service item. `types` are names from `contracts.files`.

    The applicant may hand in `max_files` files of `max_bytes` each. `is_printed` means that a certificate shows the
    picture.
    """

    code: str
    types: tuple[str, ...]
    max_files: int
    max_bytes: int
    is_required: bool
    source: str
    is_printed: bool = False
    legacy_types: tuple[str, ...] = ()
    takes_text: bool = False
    """Its name asks for a `.txt` file, such as the export of a ministry's program."""

    @classmethod
    def of(cls, described: Mapping[str, Any]) -> Document:
        types, is_form = tuple(described.get("accept", DEFAULT_TYPES)), described.get("is_form")
        return cls(
            code=described["code"],
            types=tuple(dict.fromkeys(types + FORM_TYPES)) if is_form else types,
            legacy_types=LEGACY_TYPES if is_form else (),
            takes_text=bool(_ASKS_FOR_TEXT.search(described.get("name", {}).get("zh-Hans", ""))),
            max_files=int(described.get("files", MAX_FILES_PER_DOCUMENT)),
            max_bytes=int(described.get("megabytes", MAX_BYTES // 2**20)) * 2**20,
            is_required=bool(described["required"]),
            source=described["source"],
            is_printed=bool(described.get("is_printed")),
        )


RESULT_RULES: Final = Document.of(
    {"code": RESULT_DOCUMENT, "accept": RESULT_TYPES, "required": False, "source": DEPARTMENT}
)
ANSWER_RULES: Final = Document.of(ANSWER_PHOTO_RULES)


def rules_of_step(code: str) -> Document:
    return replace(RESULT_RULES, code=code)


def documents_of(item: Mapping[str, Any]) -> dict[str, Document]:
    printed = printed_in(item)
    found = {each["code"]: Document.of(each) for each in item.get("documents", ())}
    return found | {code: replace(document, is_printed=True) for code, document in found.items() if code == printed}


def uploadable(item: Mapping[str, Any], code: object) -> dict[str, Document]:
    """Return the documents of an unresolved item that take files. `code` is among them if it names the document of
    any row, because a file may arrive before the answers that add its row."""
    documents = documents_of(item)
    of_rows = {each["code"]: documents.pop(each["code"]) for each in item.get("documents", ()) if "for_each" in each}
    stem, _, row_id = str(code).partition("--")
    if stem in of_rows and re.fullmatch(ROW_ID, row_id):
        documents[str(code)] = replace(of_rows[stem], code=str(code))
    return documents


def printed_in(item: Mapping[str, Any]) -> str | None:
    """Return the document whose picture the item's certificates show, or None if they show none."""
    result = item.get("result", {})
    return result.get("photo") if result.get("electronic") else None


def is_members_card(document: questions.Document) -> bool:
    """Return whether, for a company, the applicant's own ID card means that of the member who submits."""
    return document.holder is None or is_members_id(document.name["zh-Hans"])


def is_owed(described: Mapping[str, Any]) -> bool:
    """The documents of departments and of the platform are never demanded, because they are fetched."""
    return bool(described["required"]) and described["source"] == "applicant"


def declarable(item: Mapping[str, Any]) -> list[str]:
    """Return the codes of the documents that may be declared instead of handed in."""
    if not item.get("commitment", {}).get("open"):
        return []
    return [each["code"] for each in item.get("documents", ()) if each.get("may_be_declared")]


def require_room(document: Document, existing: Iterable[Attachment]) -> None:
    """Raise `InvalidInput` if the document has as many files as it may have."""
    if sum(file.is_counted and file.document == document.code for file in existing) >= document.max_files:
        raise InvalidInput([{"pointer": "/file", "rule": "file.count", "value": document.max_files}])


def require_quota(
    document: Document, existing: Sequence[Attachment], length: int, *, is_correction: bool = False
) -> None:
    """Raise `InvalidInput` if the file exceeds the limits of its document, its draft or its case.

    A correction has the limits of a case to itself, so that a full case can still get what staff have requested.
    """
    if not 0 < length <= MAX_SENT:
        raise InvalidInput([{"pointer": "/file", "rule": "file", "value": "empty" if length == 0 else "too-large"}])
    if document is RESULT_RULES:
        # it replaces the one before it, and is outside the applicant's quota
        return
    require_room(document, existing)
    counted = [file for file in existing if file.is_counted]
    if is_correction:
        counted = [file for file in counted if file.is_unsent]
    # the application, the steps and the answers to questions have a quota each, so that none can use up another's
    kind = document.code.startswith(STEP_PREFIX), document is ANSWER_RULES
    counted = [each for each in counted if (each.is_of_step, each.is_answer_photo) == kind]
    if len(counted) >= (limit := _max_files([document.code, *(each.document for each in counted)])):
        raise InvalidInput([{"pointer": "/file", "rule": "file.count", "value": limit}])
    # large pictures are made smaller after their upload, so no file counts with more than the largest size that is
    # stored
    used_bytes = sum(min(each.length, MAX_BYTES) for each in counted)
    if used_bytes + min(length, document.max_bytes) > MAX_TOTAL_BYTES:
        raise InvalidInput([{"pointer": "/file", "rule": "file.total", "value": MAX_TOTAL_BYTES // 2**20}])


def _max_files(codes: Iterable[str]) -> int:
    return MAX_FILES + min(2 * len({code for code in codes if "--" in code}), MAX_ROW_FILES)


def named_upload_error(index: int, document: str | None, status: str, error: str | None) -> Fault | None:
    """Return why an upload that the application names cannot be used, or None. `index` is its position in the list.

    `document` is None if the applicant has no such upload, or if the item does not ask for its document.
    """
    pointer = f"/documents/{index}"
    if document is None:
        return Fault(pointer=pointer, rule="upload", value="unknown")
    if status == REFUSED:
        return Fault(pointer=pointer, rule="file", value=error)
    return None if status in HANDED_IN else Fault(pointer=pointer, rule="upload", value="incomplete")


def quota_errors(counted: Sequence[tuple[str, int]], documents: Mapping[str, Document]) -> list[Fault]:
    """Return an error for each limit that the files of a case exceed together.

    Each file was checked when it was uploaded, but files of several drafts can exceed the limits together. `counted`
    has the document and the length of each file.
    """
    codes = [document for document, _ in counted]
    errors = [
        Fault(pointer=f"/documents/{code}", rule="file.count", value=document.max_files)
        for code, document in documents.items()
        if codes.count(code) > document.max_files
    ]
    if len(codes) > (limit := _max_files(codes)):
        errors.append(Fault(pointer="/documents", rule="file.count", value=limit))
    if sum(length for _, length in counted) > MAX_TOTAL_BYTES:
        errors.append(Fault(pointer="/documents", rule="file.total", value=MAX_TOTAL_BYTES // 2**20))
    return errors


def require_named(ids: object) -> tuple[str, ...] | None:
    """Return the ids of the uploads that an application names, without duplicates; None if it has no such list."""
    if ids is None:
        return None
    if not isinstance(ids, list | tuple):
        raise InvalidInput([Fault(pointer="/documents", rule="type", value="array")])
    if len(ids) > MAX_FILES:
        raise InvalidInput([Fault(pointer="/documents", rule="maxItems", value=MAX_FILES)])
    known = [_id_in(each) for each in ids]
    errors = [
        Fault(pointer=f"/documents/{n}", rule="upload", value="unknown") for n, each in enumerate(known) if each is None
    ]
    if errors:
        raise InvalidInput(errors)
    return tuple(dict.fromkeys(each for each in known if each is not None))


def _id_in(text: object) -> str | None:
    try:
        return str(uuid.UUID(text)) if isinstance(text, str) else None
    except ValueError:
        return None


def require_name(name: object) -> str:
    """Return the name without its path. Raise `InvalidInput` if characters in it change the writing direction."""
    if not isinstance(name, str):
        raise InvalidInput([{"pointer": "/name", "rule": "type", "value": "string"}])
    last = re.split(r"[/\\]", name)[-1].strip()
    if not last or len(last) > MAX_NAME or _UNPRINTABLE.search(last) or typed.text(last) != last:
        raise InvalidInput([{"pointer": "/name", "rule": "file", "value": "name"}])
    return last


def require_part(name: object) -> str:
    if not isinstance(name, str) or not _PART.fullmatch(name):
        raise InvalidInput([{"pointer": "/part", "rule": "pattern", "value": _PART.pattern}])
    return name

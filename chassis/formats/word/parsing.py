"""What runs in the sandbox: tells the format of a blank by its content, checks the file and parses it."""

from __future__ import annotations

import io
import struct
import zipfile
import zlib
from typing import IO, Final
from xml.parsers.expat import ExpatError

from pydantic import ValidationError

from chassis.formats import ole_validation, zip_validation
from chassis.formats.errors import FileRefused
from chassis.formats.word import word
from chassis.formats.word.assembly import assemble_blank
from chassis.formats.word.blank import Blank, BlankTooLarge, iter_paragraphs
from chassis.formats.word.doc import read_doc
from chassis.formats.word.docx import read_docx
from chassis.formats.word.errors import BlankUnreadable
from onehall.contracts.files import DOC, XLS

_OLE: Final = b"\xd0\xcf\x11\xe0"
_MARKUP: Final = (b"{\\rtf", b"<", b"mime-version")
"""Word opens RTF, HTML, XML and MHTML under the name `.doc`, and many sites export their blanks so."""
_BYTE_ORDER_MARKS: Final = b"\xef\xbb\xbf\xff\xfe"
_DAMAGE: Final = (OSError, ValueError, LookupError, OverflowError, EOFError, NotImplementedError)
_FORMAT_ERRORS: Final = (struct.error, zlib.error, zipfile.BadZipFile, ExpatError)
_REFUSALS: Final = {"broken": "damaged", "encrypted": "encrypted", "zip-bomb": "too-large", "image-size": "too-large"}


def parse_to_json(file: IO[bytes]) -> bytes:
    """Return the blank as JSON, or the reason why it cannot be read."""
    try:
        return parse_blank(file.read()).model_dump_json(exclude_defaults=True).encode()
    except BlankUnreadable as error:
        return error.reason.encode()


def parse_blank(content: bytes) -> Blank:
    try:
        blank = assemble_blank(_read_document(content))
    except FileRefused as error:
        raise explain_refusal(error) from error
    except (BlankTooLarge, RecursionError) as error:
        raise BlankUnreadable("too-large") from error
    except ValidationError as error:
        is_too_large = isinstance(error.errors()[0].get("ctx", {}).get("error"), BlankTooLarge)
        raise BlankUnreadable("too-large" if is_too_large else "damaged") from error
    except _DAMAGE + _FORMAT_ERRORS as error:
        raise BlankUnreadable("damaged") from error
    if not any(paragraph.text for paragraph in iter_paragraphs(blank.blocks)):
        raise BlankUnreadable("empty")
    return blank


def explain_refusal(error: FileRefused) -> BlankUnreadable:
    return BlankUnreadable(_REFUSALS.get(error.reason, "unsafe"))


def _read_document(content: bytes) -> word.Document:
    if content.startswith(b"PK"):
        zip_validation.require_no_macros(zip_validation.require_harmless(io.BytesIO(content)))
        return read_docx(io.BytesIO(content))
    if content.startswith(_OLE):
        kind = ole_validation.require_harmless(io.BytesIO(content))
        if kind == DOC.encode():
            return read_doc(io.BytesIO(content))
        if kind == XLS.encode():
            raise BlankUnreadable("spreadsheet")
        # a .docx with a password is an OLE file with a stream of this name
        if "EncryptedPackage".encode("utf-16-le") in content:
            raise BlankUnreadable("encrypted")
    if content.startswith(b"%PDF"):
        raise BlankUnreadable("pdf")
    if content[:1024].lstrip(_BYTE_ORDER_MARKS).lstrip().lower().startswith(_MARKUP):
        raise BlankUnreadable("save-as")
    raise BlankUnreadable("not-word")

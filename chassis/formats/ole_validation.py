"""Checks Word, Excel and WPS files in the binary formats (`.doc`, `.wps`, `.xls`, `.et`), which are OLE compound files.

The file is untrusted, and its tables of sectors can have loops, so this runs in a sandboxed subprocess.
"""

from __future__ import annotations

import io
import struct
import zipfile
from typing import IO, Final

from chassis.formats import zip_validation
from chassis.formats.errors import FileRefused
from onehall.contracts.files import DOC, XLS

_MAIN_STREAMS: Final = {"worddocument": DOC, "workbook": XLS, "book": XLS}
_MACRO_STORAGES: Final = frozenset({"vba", "macros", "_vba_project", "_vba_project_cur"})
_WORD_HEADER: Final = struct.Struct("<H8xH")
_WORD_SIGNATURES, _WORD_ENCRYPTED = (0xA5EC, 0xA5DC), 0x0100
_RECORD: Final = struct.Struct("<HH")
_BOF, _EOF, _FILE_PASS, _BOUND_SHEET = 0x0809, 0x000A, 0x002F, 0x0085
_MACRO_SHEETS: Final = (b"\x01", b"\x06")


def require_harmless(file: IO[bytes]) -> bytes | None:
    """Return the name of the file's type, or None if it is neither a text nor a workbook. Raise `FileRefused` if it is
    damaged, or if it or an embedded document has macros or a password."""
    # only the subprocess loads this library
    import olefile

    content, kind = io.BytesIO(file.read()), None
    try:
        container = olefile.OleFileIO(content)
        for path in container.listdir():
            names = [name.lower() for name in path]
            if not _MACRO_STORAGES.isdisjoint(names):
                raise FileRefused("macros")
            stream = container.openstream(path).read()
            if len(stream) != container.get_size(path):
                raise FileRefused("broken")
            _require_harmless_stream(names[-1], stream)
            kind = kind or _MAIN_STREAMS.get("/".join(names))
    except (OSError, ValueError, IndexError, RecursionError, struct.error) as error:
        raise FileRefused("broken") from error
    _require_no_archive_at_end(content)
    return kind.encode() if kind else None


def _require_harmless_stream(name: str, stream: bytes) -> None:
    if _MAIN_STREAMS.get(name) == DOC:
        _require_readable_text(stream)
    elif _MAIN_STREAMS.get(name) == XLS:
        _require_plain_workbook(stream)
    elif name == "package" and stream.startswith(b"PK"):
        zip_validation.require_no_macros(zip_validation.require_harmless(io.BytesIO(stream)))


def _require_readable_text(stream: bytes) -> None:
    """Check the header of a Word document ([MS-DOC], FibBase)."""
    signature, flags = _WORD_HEADER.unpack_from(stream)
    if signature not in _WORD_SIGNATURES:
        raise FileRefused("broken")
    if flags & _WORD_ENCRYPTED:
        raise FileRefused("encrypted")


def _require_plain_workbook(stream: bytes) -> None:
    """Check the records before the first sheet ([MS-XLS], Globals Substream). Excel 4.0 macros are sheets, and need no
    VBA project."""
    record, length = _RECORD.unpack_from(stream)
    if record != _BOF:
        raise FileRefused("broken")
    offset = 0
    while record != _EOF:
        offset += _RECORD.size + length
        record, length = _RECORD.unpack_from(stream, offset)
        if record == _FILE_PASS:
            raise FileRefused("encrypted")
        # the type of a sheet follows its position and its visibility
        if record == _BOUND_SHEET and stream.startswith(_MACRO_SHEETS, offset + _RECORD.size + 5):
            raise FileRefused("macros")


def _require_no_archive_at_end(file: IO[bytes]) -> None:
    """Refuse a file that is also a ZIP archive. Office itself stores themes and drawings as small ZIP packages."""
    try:
        names = zipfile.ZipFile(file).namelist()
    except zipfile.BadZipFile:
        return
    if "[Content_Types].xml" not in names:
        raise FileRefused("nested")
    zip_validation.require_no_macros(set(names))

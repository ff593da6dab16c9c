"""Protection against ZIP bombs: checks the content of ZIP containers (DOCX, OFD) without ever unpacking more than they
announce.

There are limits for the number of entries, for the unpacked size of one entry and of all together, and for the ratio to
their packed size. Entries must not overlap (one compressed stream could serve as thousands of entries), have a wrong
length, be damaged, be encrypted, or be archives themselves. The size of the central directory is checked before
anything reads it.

Two kinds of packed parts may be inside a document: an embedded Office document, such as the table behind a chart, and a
drawing that Office has packed by itself. They are checked in the same way, and their content counts towards the same
limits.
"""

from __future__ import annotations

import re
import struct
import tempfile
import zipfile
import zlib
from collections import deque
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import chain
from typing import IO, Final

from chassis.formats.errors import FileRefused
from onehall.contracts.files import MAX_BYTES

MAX_ENTRIES: Final = 10_000
"""An OFD has at least one entry for each page, and often three."""
MAX_DIRECTORY: Final = 1024 * 1024
MAX_UNPACKED: Final = 200 * 1024 * 1024
MAX_RATIO: Final = 100
RATIO_FROM: Final = 1024 * 1024
"""The unpacked size in bytes up to which the ratio to the packed size is not checked. A few kilobytes of blanks shrink
to almost nothing, so in a small entry any ratio is harmless."""

_END = struct.Struct("<4s4H2LH")
_LOCAL = struct.Struct("<4s5H3L2H")
_ENCRYPTED = 0x1
_CHUNK = 64 * 1024
_ZIP = b"PK\x03\x04"
_GZIP = b"\x1f\x8b"
ARCHIVES: Final = (_ZIP, b"PK\x05\x06", _GZIP, b"7z\xbc\xaf\x27\x1c", b"Rar!", b"BZh", b"\xfd7zXZ")
"""How the usual archives begin."""
_LONGEST_SIGNATURE = max(map(len, ARCHIVES))
_EMBEDDED = re.compile(r"(word|xl|ppt)/embeddings/[^/]+")
_PACKED_DRAWING = re.compile(r"(word|xl|ppt)/media/[^/]+\.(emz|wmz)", re.IGNORECASE)
_BITMAP = re.compile(r".+\.(bmp|dib|emf|wmf|tiff?|bin)", re.IGNORECASE)
"""Matches the names of parts that may have a picture with a number for each pixel. `.bin` are pictures and other
objects from other programs. Paper and screens are mostly white, so such a picture shrinks to almost nothing."""
_OFFICE = re.compile(r"xl/workbook\.(xml|bin)|word/document[0-9]*\.xml|ppt/presentation\.xml|visio/document\.xml")
"""Matches the names of the main parts of Office documents, by which an embedded document is recognised (ECMA-376, part
1, 11 to 13)."""
_MACROS = re.compile(r"vbaproject\.bin$|^xl/macrosheets/|jdedata\.bin$", re.IGNORECASE)
"""Matches the names of parts with VBA, with Excel 4.0 macros, and with the JavaScript macros of WPS."""
_IN_MEMORY = 1024 * 1024


@dataclass
class _Budget:
    """What is left of a container's limits: the number of `entries`, and of `unpacked` bytes."""

    entries: int
    unpacked: int


def require_harmless(file: IO[bytes]) -> set[str]:
    """Check a ZIP container, and return the names of its entries. Raise `FileRefused` if it could do harm."""
    return _names_in(file, _Budget(MAX_ENTRIES, MAX_UNPACKED), _EMBEDDED)


def require_no_macros(names: set[str]) -> None:
    if any(_MACROS.search(name) for name in names):
        raise FileRefused("macros")


def _names_in(file: IO[bytes], budget: _Budget, may_embed: re.Pattern[str] | None) -> set[str]:
    """Check the container, and return the names of its entries. An entry whose name matches `may_embed` may be an
    Office document itself. Any other entry must not be an archive."""
    _require_small_directory(file)
    try:
        with zipfile.ZipFile(file) as container:
            entries = container.infolist()
            _require_sane(entries, budget)
            _require_no_overlap(file, entries)
            for entry in entries:
                if may_embed is not None and may_embed.fullmatch(_part(entry)):
                    _require_embedded(_unpacked(file, entry), budget)
                elif _PACKED_DRAWING.fullmatch(_part(entry)):
                    _require_drawing(_unpacked(file, entry), budget)
                else:
                    _require_no_archive(_unpacked(file, entry))
            return {_part(entry) for entry in entries}
    except (zipfile.BadZipFile, struct.error, zlib.error, EOFError, NotImplementedError, UnicodeDecodeError) as error:
        raise FileRefused("broken") from error


def _part(entry: zipfile.ZipInfo) -> str:
    r"""Return the name of an entry as Office and OFD readers understand it. Some programs write `word\document.xml`."""
    return entry.filename.replace("\\", "/").removeprefix("/")


def _beginning(pieces: Iterator[bytes]) -> bytes:
    """Return the first bytes of an entry. They are enough to recognise an archive, even if the first pieces are
    small."""
    begins = b""
    while len(begins) < _LONGEST_SIGNATURE and (piece := next(pieces, b"")):
        begins += piece
    return begins


def _require_no_archive(pieces: Iterator[bytes]) -> None:
    if _beginning(pieces).startswith(ARCHIVES):
        raise FileRefused("nested")
    # read to the end, since only there `_unpacked` notices a wrong length
    deque(pieces, 0)


def _require_embedded(pieces: Iterator[bytes], budget: _Budget) -> None:
    """Check an entry that may be an embedded document. If it is an archive, it must be an Office document without
    another document inside."""
    first = _beginning(pieces)
    if not first.startswith(_ZIP):
        _require_no_archive(chain([first], pieces))
        return
    with tempfile.SpooledTemporaryFile(_IN_MEMORY) as inside:
        for piece in chain([first], pieces):
            inside.write(piece)
            if inside.tell() > MAX_BYTES:
                # the embedded document is already packed, so it cannot be larger than the file around it
                raise FileRefused("zip-bomb")
        names = _names_in(inside, budget, None)
    require_no_macros(names)
    if "[Content_Types].xml" not in names or not any(_OFFICE.fullmatch(name) for name in names):
        raise FileRefused("nested")


def _require_drawing(pieces: Iterator[bytes], budget: _Budget) -> None:
    first = _beginning(pieces)
    whole = chain([first], pieces)
    _require_no_archive(_drawing(whole, budget) if first.startswith(_GZIP) else whole)


def _drawing(pieces: Iterator[bytes], budget: _Budget) -> Iterator[bytes]:
    """Yield the content of a drawing that is packed by gzip."""
    inflate = zlib.decompressobj(zlib.MAX_WBITS | 16)
    for packed in pieces:
        for piece in filter(None, _unpack(inflate, packed)):
            budget.unpacked -= len(piece)
            if budget.unpacked < 0:
                raise FileRefused("zip-bomb")
            yield piece


def _require_small_directory(file: IO[bytes]) -> None:
    """Refuse a container with a large directory, since the library reads the directory as a whole.

    The record at its end must be the last thing in the file, without a comment and without ZIP64. Programs that write
    documents do this, and it makes sure that all readers use the same record.
    """
    length = file.seek(0, 2)
    if length < _END.size:
        raise FileRefused("broken")
    file.seek(length - _END.size)
    signature, disk, start_disk, here, entries, size, offset, comment = _END.unpack(file.read(_END.size))
    if signature != b"PK\x05\x06" or comment or disk or start_disk or here != entries:
        raise FileRefused("broken")
    if entries > MAX_ENTRIES or size > MAX_DIRECTORY:
        raise FileRefused("zip-bomb")
    if offset + size + _END.size != length:
        raise FileRefused("broken")


def _require_sane(entries: list[zipfile.ZipInfo], budget: _Budget) -> None:
    budget.entries -= len(entries)
    budget.unpacked -= sum(entry.file_size for entry in entries)
    if budget.entries < 0 or budget.unpacked < 0:
        raise FileRefused("zip-bomb")
    if len({_part(entry) for entry in entries}) != len(entries):
        raise FileRefused("broken")
    for entry in entries:
        if entry.flag_bits & _ENCRYPTED:
            raise FileRefused("encrypted")
        if entry.compress_type not in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED):
            raise FileRefused("broken")
        is_dense = entry.file_size > RATIO_FROM and entry.file_size > MAX_RATIO * max(entry.compress_size, 1)
        if is_dense and not _BITMAP.fullmatch(entry.filename):
            raise FileRefused("zip-bomb")


def _require_no_overlap(file: IO[bytes], entries: list[zipfile.ZipInfo]) -> None:
    """Refuse entries that share bytes, since a small container could otherwise unpack to a huge size."""
    end = 0
    for entry in sorted(entries, key=lambda each: each.header_offset):
        if entry.header_offset < end:
            raise FileRefused("zip-bomb")
        end = _data_offset(file, entry) + entry.compress_size


def _data_offset(file: IO[bytes], entry: zipfile.ZipInfo) -> int:
    file.seek(entry.header_offset)
    header = _LOCAL.unpack(file.read(_LOCAL.size))
    if header[0] != b"PK\x03\x04":
        raise FileRefused("broken")
    return entry.header_offset + _LOCAL.size + int(header[9]) + int(header[10])


def _unpacked(file: IO[bytes], entry: zipfile.ZipInfo) -> Iterator[bytes]:
    """Yield the content of an entry in small pieces. Raise `FileRefused` if its length or its checksum differs from
    what the entry announces."""
    file.seek(_data_offset(file, entry))
    inflate = zlib.decompressobj(-15) if entry.compress_type == zipfile.ZIP_DEFLATED else None
    left, unpacked, checksum = entry.compress_size, 0, 0
    while left > 0:
        packed = file.read(min(_CHUNK, left))
        if not packed:
            raise FileRefused("broken")
        left -= len(packed)
        for piece in filter(None, _unpack(inflate, packed)):
            unpacked += len(piece)
            if unpacked > entry.file_size:
                raise FileRefused("zip-bomb")
            checksum = zlib.crc32(piece, checksum)
            yield piece
    if unpacked != entry.file_size or checksum != entry.CRC:
        raise FileRefused("broken")


def _unpack(inflate: zlib._Decompress | None, packed: bytes) -> Iterator[bytes]:
    """Yield the unpacked content of these bytes in small pieces, since a few packed bytes can become very many."""
    if inflate is None:
        yield packed
        return
    while True:
        piece = inflate.decompress(packed, _CHUNK)
        yield piece
        packed = inflate.unconsumed_tail
        # after a full piece, there may be more output although all packed bytes were read
        if not packed and len(piece) < _CHUNK:
            return

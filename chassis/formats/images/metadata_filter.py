"""Copies a JPEG or PNG without its metadata, such as the GPS position.

Only the segments that a viewer needs are copied, so a maker's own notes and a phone's appended video go, too. Pillow
would have to decode and encode the picture for this. Here nothing is decoded: every pixel of the evidence stays as it
is, and an officer's page does not wait for the sandbox.
"""

from __future__ import annotations

import re
import struct
import zlib
from collections.abc import Iterable, Iterator
from typing import Final

from chassis.formats.errors import FileRefused

_PIECE: Final = 256 * 1024
_MAX_SEGMENTS: Final = 100_000
"""Real pictures have a few thousand at most. A file of empty segments would keep a thread busy."""

# ITU-T T.81, B.1.1. Stuffed bytes (00) and restart markers (D0 to D7) belong to the pixels.
_MARKER: Final = re.compile(rb"\xff[\xc0-\xcf\xd9-\xfe]")
_START_OF_IMAGE: Final = b"\xff\xd8"
_END_OF_IMAGE: Final = b"\xff\xd9"
_START_OF_SCAN: Final = b"\xff\xda"
_APP0: Final = b"\xff\xe0"
_APP1: Final = b"\xff\xe1"
_COLOUR_SEGMENTS: Final = {_APP0: b"JFIF\0", b"\xff\xe2": b"ICC_PROFILE\0", b"\xff\xee": b"Adobe"}
_EXIF: Final = b"Exif\0\0"

_PNG_SIGNATURE: Final = b"\x89PNG\r\n\x1a\n"
_PIXEL_CHUNKS: Final = (b"IHDR", b"PLTE", b"IDAT", b"IEND", b"tRNS", b"pHYs", b"acTL", b"fcTL", b"fdAT")
_COLOUR_CHUNKS: Final = (b"cHRM", b"cICP", b"gAMA", b"iCCP", b"sBIT", b"sRGB", b"bKGD")
_CRC_LENGTH: Final = 4

_ORIENTATION: Final = 0x0112
_SHORT: Final = 3
_ENTRY_LENGTH: Final = 12


class _Reader:
    def __init__(self, pieces: Iterable[bytes]) -> None:
        self._pieces = iter(pieces)
        self._buffer = bytearray()

    def peek(self, length: int) -> bytes:
        """Return fewer bytes only at the end of the file."""
        while len(self._buffer) < length and (piece := next(self._pieces, b"")):
            self._buffer += piece
        return bytes(self._buffer[:length])

    def read(self, length: int) -> bytes:
        content = self.peek(length)
        del self._buffer[:length]
        return content

    def read_in_pieces(self, length: int) -> Iterator[bytes]:
        while piece := self.read(min(length, _PIECE)):
            length -= len(piece)
            yield piece

    def read_until_marker(self) -> Iterator[bytes]:
        while len(self.peek(2)) == 2:
            if marker := _MARKER.search(self._buffer):
                yield self.read(marker.start())
                return
            # The last byte may be the first of a marker.
            yield self.read(len(self._buffer) - 1)


def filter_metadata(pieces: Iterable[bytes]) -> Iterator[bytes]:
    """Yield the picture with its colours and its orientation, and nothing else. Raise `FileRefused`."""
    reader = _Reader(pieces)
    if reader.peek(len(_PNG_SIGNATURE)) == _PNG_SIGNATURE:
        segments = _filter_png(reader)
    elif reader.peek(2) == _START_OF_IMAGE:
        segments = _filter_jpeg(reader)
    else:
        raise FileRefused("broken")
    output = bytearray()
    for segment in segments:
        output += segment
        if len(output) >= _PIECE:
            yield bytes(output)
            output.clear()
    if output:
        yield bytes(output)


def _filter_jpeg(reader: _Reader) -> Iterator[bytes]:
    marker = reader.read(2)
    yield marker
    for _ in range(_MAX_SEGMENTS):
        for piece in reader.read_until_marker():
            if marker == _START_OF_SCAN:
                yield piece
        marker = reader.read(2)
        if marker == _END_OF_IMAGE or len(marker) < 2:
            yield _END_OF_IMAGE
            return
        length = int.from_bytes(reader.read(2))
        content = reader.read(max(length - 2, 0))
        is_about_colours = marker in _COLOUR_SEGMENTS and content.startswith(_COLOUR_SEGMENTS[marker])
        if marker < _APP0 or is_about_colours:
            yield _build_segment(marker, content)
        elif marker == _APP1 and content.startswith(_EXIF) and (exif := _keep_orientation(content)):
            yield _build_segment(marker, _EXIF + exif)
    raise FileRefused("broken")


def _build_segment(marker: bytes, content: bytes) -> bytes:
    return marker + (len(content) + 2).to_bytes(2) + content


def _filter_png(reader: _Reader) -> Iterator[bytes]:
    yield reader.read(len(_PNG_SIGNATURE))
    for _ in range(_MAX_SEGMENTS):
        header = reader.read(8)
        length = int.from_bytes(header[:4])
        kind = header[4:]
        is_kept = kind in _PIXEL_CHUNKS or kind in _COLOUR_CHUNKS
        if is_kept:
            yield header
        elif kind == b"eXIf" and (exif := _keep_orientation(reader.peek(min(length, _PIECE)))):
            yield len(exif).to_bytes(4) + kind + exif + zlib.crc32(kind + exif).to_bytes(_CRC_LENGTH)
        for piece in reader.read_in_pieces(length + _CRC_LENGTH):
            if is_kept:
                yield piece
        if kind in (b"IEND", b""):
            return
    raise FileRefused("broken")


def _keep_orientation(exif: bytes) -> bytes | None:
    """Return new Exif data with only the orientation, or None if there is none (TIFF 6.0, section 2)."""
    tiff = exif.removeprefix(_EXIF)
    order = "<" if tiff.startswith(b"II") else ">"
    try:
        (directory,) = struct.unpack_from(f"{order}I", tiff, 4)
        (count,) = struct.unpack_from(f"{order}H", tiff, directory)
        for index in range(count):
            tag, kind, _, value = struct.unpack_from(f"{order}HHIH", tiff, directory + 2 + index * _ENTRY_LENGTH)
            if tag == _ORIENTATION and kind == _SHORT:
                entry = struct.pack(">HHIH2x", _ORIENTATION, _SHORT, 1, value)
                # The header points to a directory with one entry, which no other directory follows.
                return b"MM\0*" + struct.pack(">IH", 8, 1) + entry + bytes(4)
    except struct.error:
        # Browsers ignore damaged Exif data, too.
        return None
    return None

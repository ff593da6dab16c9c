"""MP4 validation: checks whether browsers can play an MP4 video (ISO/IEC 14496-12), by its boxes. Nothing of the video
is decoded.

An MP4 file is a sequence of boxes, each with its length and its kind. They must fill the file to its last byte, so
nothing can be hidden behind a video.
"""

from __future__ import annotations

import struct
from collections.abc import Iterator
from typing import IO, Final

from chassis.formats.errors import FileRefused

MAX_BOXES: Final = 10_000
MAX_TRACKS: Final = 16

_PLAYABLE: Final = {b"vide": (b"avc1", b"avc3"), b"soun": (b"mp4a",)}
"""The encodings that are accepted for each kind of track, picture and sound. Every browser plays H.264 and AAC, and
many play nothing else."""

_HANDLER_KIND = slice(8, 12)
_FIRST_ENTRY = slice(12, 16)


def begins(beginning: bytes) -> bool:
    return beginning[4:8] == b"ftyp"


def require_playable(file: IO[bytes]) -> None:
    """Check that browsers can play the video. Raise `FileRefused` with `broken` for an incomplete video, and with
    `video` for one that many browsers cannot play."""
    length = file.seek(0, 2)
    boxes = list(_boxes(file, 0, length))
    kinds = [kind for kind, _, _ in boxes]
    if kinds[:1] != [b"ftyp"] or kinds.count(b"moov") != 1 or b"mdat" not in kinds:
        raise FileRefused("broken")
    (movie,) = ((start, end) for kind, start, end in boxes if kind == b"moov")
    tracks = [_track(file, start, end) for kind, start, end in _boxes(file, *movie) if kind == b"trak"]
    if not any(kind == b"vide" for kind, _ in tracks) or len(tracks) > MAX_TRACKS:
        raise FileRefused("video")
    if any(codec not in _PLAYABLE[kind] for kind, codec in tracks if kind in _PLAYABLE):
        raise FileRefused("video")


def _track(file: IO[bytes], start: int, end: int) -> tuple[bytes, bytes]:
    """Return the kind of a track, such as `vide` or `soun`, and the code of its encoding."""
    media = _inside(file, (start, end), b"mdia")
    kind = _content(file, _inside(file, media, b"hdlr"))[_HANDLER_KIND]
    table = _inside(file, _inside(file, media, b"minf"), b"stbl")
    return kind, _content(file, _inside(file, table, b"stsd"))[_FIRST_ENTRY]


def _inside(file: IO[bytes], around: tuple[int, int], box_kind: bytes) -> tuple[int, int]:
    found = next(((start, end) for kind, start, end in _boxes(file, *around) if kind == box_kind), None)
    if found is None:
        raise FileRefused("broken")
    return found


def _content(file: IO[bytes], box: tuple[int, int]) -> bytes:
    """Return the first 16 bytes of a box's content. No more is needed."""
    file.seek(box[0])
    return file.read(min(box[1] - box[0], 16))


def _boxes(file: IO[bytes], position: int, end: int) -> Iterator[tuple[bytes, int, int]]:
    """Yield the boxes between two positions in the file. For each box, yield its kind, and where its content begins and
    ends."""
    for _ in range(MAX_BOXES):
        if position == end:
            return
        file.seek(position)
        header = file.read(16)
        if len(header) < 8 or position + 8 > end:
            break
        size, kind = struct.unpack(">I4s", header[:8])
        begin = position + 8
        if size == 1 and len(header) == 16:
            size, begin = struct.unpack(">Q", header[8:])[0], position + 16
        elif size == 0:
            # the last box may have the length 0, which means that it reaches to the end
            size = end - position
        if size < begin - position or position + size > end:
            break
        yield kind, begin, position + size
        position += size
    raise FileRefused("broken")

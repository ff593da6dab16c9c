"""Makes small videos with the boxes of a real one (ISO/IEC 14496-12), but without pictures."""

from __future__ import annotations

import struct


def box(kind: bytes, *inside: bytes) -> bytes:
    content = b"".join(inside)
    return struct.pack(">I4s", 8 + len(content), kind) + content


def track(kind: bytes, codec: bytes) -> bytes:
    handler = box(b"hdlr", bytes(8), kind, bytes(13))
    entries = box(b"stsd", bytes(4), struct.pack(">I", 1), box(codec, bytes(78)))
    return box(b"trak", box(b"mdia", handler, box(b"minf", box(b"stbl", entries))))


def video(*tracks: bytes, brand: bytes = b"isom", length: int = 1000) -> bytes:
    """Return a video with these tracks. Without any, it has one track in H.264 and one in AAC."""
    tracks = tracks or (track(b"vide", b"avc1"), track(b"soun", b"mp4a"))
    pictures = bytes(index % 251 for index in range(length))
    return (
        box(b"ftyp", brand, bytes(4), b"mp41")
        + box(b"moov", box(b"mvhd", bytes(100)), *tracks)
        + box(b"mdat", pictures)
    )

"""Builds small Word and Excel files in the binary formats."""

from __future__ import annotations

import struct

_END, _FREE = 0xFFFFFFFE, 0xFFFFFFFF


def ole(name: str, content: bytes, storage: str = "ObjectPool") -> bytes:
    """Return a compound file ([MS-CFB]) with one stream of eight sectors, and a storage with an empty stream."""
    header = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + struct.pack(
        "<16x5H6x10L", 0x3E, 3, 0xFFFE, 9, 6, 0, 1, 1, 0, 4096, _END, 0, _END, 0, 0
    )
    sectors = struct.pack("<10L", 0xFFFFFFFD, _END, *range(3, 10), _END)
    entries = [
        ("Root Entry", 5, _FREE, 1, _END, 0),
        (name, 2, 2, _FREE, 2, 4096),
        (storage, 1, _FREE, 3, 0, 0),
        ("dir", 2, _FREE, _FREE, _END, 0),
    ]
    directory = b"".join(
        struct.pack("<64sHBB3L36xLQ", title.encode("utf-16-le"), 2 * len(title) + 2, kind, 1, _FREE, *rest)
        for title, kind, *rest in entries
    )
    return header.ljust(512, b"\xff") + sectors.ljust(512, b"\xff") + directory + content.ljust(4096, b"\0")


def doc(flags: int = 0, storage: str = "ObjectPool") -> bytes:
    return ole("WordDocument", struct.pack("<H8xH", 0xA5EC, flags), storage)


def xls(record: int = 0x85, sheet_type: int = 0) -> bytes:
    return ole("Workbook", struct.pack("<HH16x HH5xB HH", 0x809, 16, record, 6, sheet_type, 0x0A, 0))

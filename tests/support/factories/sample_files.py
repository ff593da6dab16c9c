"""Files of every kind, made by hand: good ones, broken ones, and ones that would unpack to far too much."""

from __future__ import annotations

import io
import random
import struct
import zipfile
import zlib

from PIL import Image
from pypdf import PdfWriter

MEGABYTE = 1024 * 1024
PDF = b"%PDF-1.7\n1 0 obj << >> endobj\ntrailer << >>\n%%EOF\n"


def picture(kind: str = "PNG", size: tuple[int, int] = (90, 120)) -> bytes:
    """By default, it is just large enough for the photo on a certificate."""
    made = io.BytesIO()
    Image.new("1" if kind == "PNG" else "L", size).save(made, kind)
    return made.getvalue()


def photo() -> bytes:
    """Return a photo as a phone makes it: turned on its side, with a thumbnail in front (Exif 2.32, 4.5.8)."""
    small, made = picture("JPEG"), io.BytesIO()
    exif = Image.Exif()
    exif[0x0112] = 6
    Image.effect_noise((128, 96), 50).save(made, "JPEG", exif=exif.tobytes() + small)
    return made.getvalue()


def damaged_photo() -> bytes:
    """Return a JPEG whose beginning and end are good, and which nobody can decode. Such files come from a failing
    memory card."""
    made = io.BytesIO()
    Image.effect_noise((300, 400), 60).save(made, "JPEG")
    content, begin = made.getvalue(), len(made.getvalue()) // 2
    return content[:begin] + random.Random(7).randbytes(500) + content[begin + 500 :]


def png_with_declared_size(width: int, height: int) -> bytes:
    """Return a PNG with the size `width` x `height` in its header. The file itself is only a few bytes long."""

    def chunk(name: bytes, content: bytes) -> bytes:
        return struct.pack(">I", len(content)) + name + content + struct.pack(">I", zlib.crc32(name + content))

    header = chunk(b"IHDR", struct.pack(">IIBBBBB", width, height, 1, 0, 0, 0, 0))
    return b"\x89PNG\r\n\x1a\n" + header + chunk(b"IDAT", zlib.compress(b"")) + chunk(b"IEND", b"")


def container(**entries: bytes) -> bytes:
    """Return a ZIP file. In the names of its entries, `__` stands for a slash and `_dot_` for a dot."""
    made = io.BytesIO()
    with zipfile.ZipFile(made, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in entries.items():
            archive.writestr(name.replace("__", "/").replace("_dot_", "."), content)
    return made.getvalue()


TYPES_PART = b"<Types/>"


def docx(**more: bytes) -> bytes:
    made = io.BytesIO()
    with zipfile.ZipFile(made, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("[Content_Types].xml", TYPES_PART)
        archive.writestr("word/document.xml", b"<w:document/>")
        for name, content in more.items():
            archive.writestr(name.replace("__", "/").replace("_dot_", "."), content)
    return made.getvalue()


TABLE = container(**{"[Content_Types]_dot_xml": TYPES_PART, "xl__workbook_dot_xml": b"<workbook/>"})
"""A workbook, as a text document contains it for a chart. It has the figures that the chart shows."""


def stream(content: bytes, heads: bytes = b"") -> bytes:
    """Return a stream object for `written_pdf`."""
    return b"<<%s/Length %d>>stream\n%s\nendstream" % (heads, len(content), content)


def written_pdf(*objects: bytes) -> bytes:
    """Return a PDF with these objects. The first one is its catalogue, and they are numbered from 1."""
    body, offsets = b"%PDF-1.7\n", []
    for number, content in enumerate(objects, 1):
        offsets.append(len(body))
        body += b"%d 0 obj\n%s\nendobj\n" % (number, content)
    table = b"".join(b"%010d 00000 n \n" % offset for offset in offsets)
    head = b"xref\n0 %d\n0000000000 65535 f \n" % (len(objects) + 1)
    trailer = b"trailer<</Size %d/Root 1 0 R>>\nstartxref\n%d\n%%%%EOF\n" % (len(objects) + 1, len(body))
    return body + head + table + trailer


def packed_pdf(*objects: bytes) -> bytes:
    """Return the same PDF as current programs write it: all objects but streams are compressed together (ISO 32000-2,
    7.5.7), and so is the table that finds them."""
    packed = [number for number, content in enumerate(objects, 1) if b"stream\n" not in content]
    index, parts = b"", b""
    for number in packed:
        index += b"%d %d " % (number, len(parts))
        parts += objects[number - 1] + b" "
    holder, table = len(objects) + 1, len(objects) + 2
    heads = b"/Type/ObjStm/N %d/First %d/Filter/FlateDecode" % (len(packed), len(index))
    written = {holder: stream(zlib.compress(index + parts), heads)}
    written |= {number: content for number, content in enumerate(objects, 1) if number not in packed}
    body, rows = b"%PDF-1.7\n", {0: (0, 0, 65_535)}
    for number, content in sorted(written.items()):
        rows[number] = (1, len(body), 0)
        body += b"%d 0 obj\n%s\nendobj\n" % (number, content)
    rows |= {number: (2, holder, position) for position, number in enumerate(packed)} | {table: (1, len(body), 0)}
    found = b"".join(struct.pack(">BIH", *rows[number]) for number in range(table + 1))
    heads = b"/Type/XRef/Size %d/W[1 4 2]/Root 1 0 R" % (table + 1)
    return body + b"%d 0 obj\n%s\nendobj\nstartxref\n%d\n%%%%EOF\n" % (table, stream(found, heads), len(body))


def pdf_with_password(user: str, algorithm: str, owner: str = "who may change it") -> bytes:
    made, writer = io.BytesIO(), PdfWriter()
    writer.add_blank_page(100, 100)
    writer.encrypt(user, owner, algorithm=algorithm)
    writer.write(made)
    return made.getvalue()


def polyglot(*parts: bytes) -> bytes:
    """Return one file that is valid in several formats. `parts` are the contents of the single formats. Readers of
    pictures and PDF look at the beginning of the file, and readers of archives at its end."""
    return b"".join(parts)


def damaged_docx() -> bytes:
    """Return a text document in which one byte of a picture was changed on the way."""
    good = docx(word__media__a_dot_png=random.Random(7).randbytes(1_000))
    offset = good.index(b"word/media/a.png") + 500
    return good[:offset] + bytes([good[offset] ^ 0xFF]) + good[offset + 1 :]


def lying_docx() -> bytes:
    """Return a text document with an entry that gives a wrong length. The entry claims to have a kilobyte, in the
    directory and in front of its bytes, but has ten megabytes."""
    good = docx(word__media__a=b"\0" * (10 * MEGABYTE))
    with zipfile.ZipFile(io.BytesIO(good)) as archive:
        entry = archive.getinfo("word/media/a")
    size = struct.pack("<L", entry.file_size)
    return good.replace(size, struct.pack("<L", 1024))


def encrypted_docx() -> bytes:
    """Return a document whose last entry is marked as encrypted (APPNOTE 6.3.10, 4.4.4)."""
    good = docx(word__a=b"x")
    flags = good.rindex(b"PK\x01\x02") + 8
    return good[:flags] + b"\x01\x00" + good[flags + 2 :]


def overlapping_docx() -> bytes:
    """Return a document in which two entries of the directory share one stream. A bomb does this with hundreds of
    entries."""
    good = docx(word__a=b"x" * 1000, word__b=b"x" * 1000)
    with zipfile.ZipFile(io.BytesIO(good)) as archive:
        first, second = archive.getinfo("word/a"), archive.getinfo("word/b")
    directory = good.rindex(b"PK\x01\x02")
    return good[:directory] + good[directory:].replace(
        struct.pack("<L", second.header_offset), struct.pack("<L", first.header_offset), 1
    )

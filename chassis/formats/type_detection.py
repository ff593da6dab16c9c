"""File type detection: finds out the real type of a file by its content (magic bytes). The extension must not
contradict the content, and the type that a browser names is ignored.

A sniffing library guesses among hundreds of types. A few signatures, each confirmed by a reader for that format, are
more certain.
"""

from __future__ import annotations

import codecs
import hashlib
import re
import warnings
import zipfile
from collections.abc import Sequence
from typing import IO, Any, Final

from PIL import Image, UnidentifiedImageError

from chassis.formats import mp4_validation, ole_validation, sandbox_runner, zip_validation
from chassis.formats.errors import FileRefused
from chassis.formats.pdf import validation
from onehall.contracts.files import (
    ARCHIVES,
    DOC,
    DOCX,
    ENDINGS_OF_PICTURES,
    EXTENSIONS,
    JPEG,
    LEGACY_TYPES,
    MAX_BYTES,
    MAX_SENT,
    MEDIA_TYPES,
    MP4,
    OFD,
    PDF,
    PNG,
    PPTX,
    PRINTABLE,
    TXT,
    XLS,
    XLSX,
    endings_taken,
    takes_pictures,
)

MAX_PIXELS: Final = 64_000_000
"""The most pixels of a picture that is stored as it is. Opening such a picture takes 256 MB of memory. A larger one is
shrunk before any program opens it."""
MAX_PIXELS_SENT: Final = 250_000_000
"""The most pixels of a picture that people may send. Phones take pictures of up to 200 million pixels."""

_CHUNK = 256 * 1024
_ZIP = b"PK\x03\x04"
_SIGNATURES = {b"%PDF-": PDF, b"\xff\xd8\xff": JPEG, b"\x89PNG\r\n\x1a\n": PNG, _ZIP: "zip"}
_HEIC = (b"heic", b"heix", b"hevc", b"hevx", b"heim", b"heis", b"mif1", b"msf1", b"avif", b"avis")
"""The codes by which a HEIF file says that it contains a picture in HEIC or AVIF (major brands, ISO 23008-12). Phone
cameras save HEIC unless their owner has chosen JPEG."""
_PICTURES = {JPEG: "JPEG", PNG: "PNG"}
_OTHER_PICTURE = "picture"
_OTHER, _ARCHIVE, _OLD_OFFICE = "other", "archive", "old office"
"""Kinds of files that no document accepts."""
_OTHERS = re.compile(
    rb"GIF8[79]a|RIFF.{4}WEBP|II[*+]\0|MM\0[*+]|....ftyp(?:" + b"|".join(_HEIC) + rb")"
    # the second header of a bitmap begins with its length, which has only these few values
    rb"|BM.{12}[\x0c\x28\x34\x38\x40\x6c\x7c]\0\0\0",
    re.DOTALL,
)
"""Matches the beginning of a file in the formats GIF, WebP, TIFF, HEIC, AVIF or BMP."""
_END_MARKERS = {"JPEG": b"\xff\xd9", "PNG": b"IEND\xaeB`\x82"}
_SCAN = 0xDA
"""The code of the marker after which the pixels of a JPEG begin (ITU-T T.81, B.2.3). A second, small picture can only
be before this marker."""
_CONTROL = re.compile("[\x00-\x08\x0e-\x19]")
_EXTENSION = re.compile(r"(?=.*[a-z])[a-z0-9_-]+")
_LOCKED_OFFICE = (b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1", "EncryptedPackage".encode("utf-16-le"))
"""How an Office document with a password begins, and the name of its encrypted content ([MS-OFFCRYPTO], 1.3.3).
Documents of old versions of Office and WPS (`.doc`, `.wps`) begin like this, too."""
_MAIN_PARTS = {
    # Word on the web adds a number to this name
    DOCX: re.compile(r"word/document[0-9]*\.xml"),
    XLSX: re.compile(r"xl/workbook\.xml"),
    PPTX: re.compile(r"ppt/presentation\.xml"),
}

# only the header is read, and `MAX_PIXELS` is the stricter limit, so Pillow need not warn about large pictures
Image.MAX_IMAGE_PIXELS = None


def valid_extension(extension: str) -> str | None:
    """Return the extension of a file's name, without the point. Return `None` if no system would take the last part for
    an extension, such as `2026` in `ID 12.2026`, or `pdf(1)`."""
    return extension if _EXTENSION.fullmatch(extension) else None


def inspect(
    file: IO[bytes], extension: str | None, types: Sequence[str], max_bytes: int = MAX_BYTES
) -> dict[str, Any] | None:
    """Return the media type and the SHA-256 of a file. Raise `FileRefused` unless it is of one of the `types` and has
    at most `max_bytes` bytes.

    Return `None` for a picture that must be converted (`chassis.formats.images.conversion`), because it has another
    format or is too large.

    A file without an extension may have any of the types, since it gets the right extension when somebody downloads it.

    The file is read in pieces, and is never unpacked as a whole or decoded in this process. For an encrypted PDF and an
    OLE file, this waits for the sandboxed subprocess.
    """
    digest, length = hashlib.sha256(), 0
    file.seek(0)
    while piece := file.read(_CHUNK):
        digest.update(piece)
        length += len(piece)
    is_picture = takes_pictures(types) and _begins_picture(file)
    if not 0 < length <= (MAX_SENT if is_picture else max_bytes):
        raise FileRefused("empty" if not length else "too-large")
    kind = _kind_of(file, types)
    # a text has no signature, so its name must say what it is
    if kind == _OTHER and TXT in types and extension in EXTENSIONS[TXT] and _is_text(file):
        kind = TXT
    if is_picture and (kind not in types or length > max_bytes):
        if extension is not None and extension not in ENDINGS_OF_PICTURES:
            raise FileRefused("extension")
        return None
    if kind not in types:
        raise FileRefused(_wrong_type_code(kind, extension, types))
    if extension is not None and not _may_be_called(extension, kind, types):
        raise FileRefused("extension")
    return {"media_type": MEDIA_TYPES[kind], "sha256": digest.hexdigest()}


def require_side(file: IO[bytes], min_pixels: int) -> None:
    """Raise `FileRefused` if the shorter side of a JPEG or PNG has fewer pixels than `min_pixels`."""
    file.seek(0)
    with Image.open(file, formats=[*_PICTURES.values()]) as picture:
        if min(picture.size) < min_pixels:
            raise FileRefused("small-photo")


def _wrong_type_code(kind: str, extension: str | None, types: Sequence[str]) -> str:
    """Return the error code for a file of a wrong type. The text for this code says what the sender can do."""
    if extension in endings_taken(types):
        # the sender believes that it has the right type
        return "type"
    if PDF in types and (extension in PRINTABLE or kind in (*_MAIN_PARTS, OFD, _OLD_OFFICE)):
        return "type-document"
    return "type-archive" if kind == _ARCHIVE or extension in ARCHIVES else "type"


def _may_be_called(extension: str, kind: str, types: Sequence[str]) -> bool:
    # Word, Excel and WPS open both of their formats under either name, so people do not notice a wrong one
    for family in ((DOC, DOCX), (XLS, XLSX)):
        if kind in family and set(family) <= set(types):
            return extension in endings_taken(family)
    return extension in EXTENSIONS[kind] or (kind in _PICTURES and extension in ENDINGS_OF_PICTURES)


def _begins_picture(file: IO[bytes]) -> bool:
    file.seek(0)
    begins = file.read(validation.BEGINS_WITHIN)
    return _OTHERS.match(begins) is not None or any(
        begins.startswith(signature) for signature, kind in _SIGNATURES.items() if kind in _PICTURES
    )


def _kind_of(file: IO[bytes], types: Sequence[str]) -> str:
    file.seek(0)
    begins = file.read(validation.BEGINS_WITHIN)
    kind = _kind_by_beginning(begins, types)
    if kind is None:
        kind = _unwanted_kind(file, begins)
        return _legacy_kind(file) if kind == _OLD_OFFICE and set(LEGACY_TYPES) & set(types) else kind
    if kind == "zip":
        return _container_of(zip_validation.require_harmless(file))
    if kind == PDF:
        validation.require_readable(file)
    elif kind == MP4:
        mp4_validation.require_playable(file)
    elif kind in _PICTURES and _pixels(file, _PICTURES[kind]) > MAX_PIXELS:
        kind = _OTHER_PICTURE
    # a file can have two types at once: programs read a ZIP archive from its end, so there could be one behind the
    # content that was checked
    if zipfile.is_zipfile(file):
        raise FileRefused("nested")
    return kind


def _is_text(file: IO[bytes]) -> bool:
    """Return whether a file is text in any encoding. Programs and archives have control characters."""
    file.seek(0)
    is_utf16 = file.read(2) in (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)
    file.seek(0)
    decoder = codecs.getincrementaldecoder("utf-16" if is_utf16 else "latin-1")(errors="replace")
    while piece := file.read(_CHUNK):
        if _CONTROL.search(decoder.decode(piece)):
            return False
    return not zipfile.is_zipfile(file)


def _legacy_kind(file: IO[bytes]) -> str:
    try:
        kind = sandbox_runner.call_blocking(ole_validation.require_harmless, file)
    except FileRefused as error:
        # the sandbox reports an exceeded limit as a picture that is too large
        raise FileRefused("broken" if error.reason == "image-size" else error.reason) from error
    return next((each for each in LEGACY_TYPES if each.encode() == kind), _OLD_OFFICE)


def _unwanted_kind(file: IO[bytes], begins: bytes) -> str:
    """Return the kind of a file that most documents refuse, such as an archive. Raise `FileRefused` for an Office file
    with a password, since the sender can save it again without one."""
    signature, encrypted = _LOCKED_OFFICE
    if not begins.startswith(signature):
        return _ARCHIVE if begins.startswith(zip_validation.ARCHIVES) else _OTHER
    if _contains(file, encrypted):
        raise FileRefused("encrypted")
    return _OLD_OFFICE


def _kind_by_beginning(begins: bytes, types: Sequence[str]) -> str | None:
    kind = next((kind for signature, kind in _SIGNATURES.items() if begins.startswith(signature)), None)
    if kind is not None:
        return kind
    if validation.begins(begins):
        return PDF
    if _OTHERS.match(begins):
        return _OTHER_PICTURE
    # where no video is accepted, the response need not say what is wrong with one
    return MP4 if MP4 in types and mp4_validation.begins(begins) else None


def _contains(file: IO[bytes], needle: bytes, begin: int = 0) -> bool:
    file.seek(begin)
    # the bytes to find may be split between two pieces
    before = b""
    while piece := file.read(_CHUNK):
        if needle in before + piece:
            return True
        before = piece[-len(needle) :]
    return False


def _pixels(file: IO[bytes], name: str) -> int:
    """Return the number of a picture's pixels. Raise `FileRefused` if the picture is incomplete or too large."""
    file.seek(0)
    try:
        with warnings.catch_warnings(action="ignore"), Image.open(file, formats=[name]) as picture:
            width, height = picture.size
    except (UnidentifiedImageError, OSError, ValueError, SyntaxError) as error:
        raise FileRefused("broken") from error
    if width * height > MAX_PIXELS_SENT:
        raise FileRefused("image-size")
    # programs show the upper part of an incomplete picture. After the end there may be more data, such as a phone's
    # short video
    if not _contains(file, _END_MARKERS[name], _begin_of_pixels(file) if name == "JPEG" else 0):
        raise FileRefused("broken")
    return width * height


def _begin_of_pixels(file: IO[bytes]) -> int:
    offset = 2
    while True:
        file.seek(offset)
        begins = file.read(4)
        if len(begins) < 4 or begins[0] != 0xFF or begins[1] == _SCAN:
            return offset
        # a marker may begin with any number of bytes FF
        offset += 1 if begins[1] == 0xFF else 2 + int.from_bytes(begins[2:])


def _container_of(names: set[str]) -> str:
    zip_validation.require_no_macros(names)
    if "[Content_Types].xml" in names:
        for kind, main_part in _MAIN_PARTS.items():
            if any(main_part.fullmatch(name) for name in names):
                return kind
    return OFD if "OFD.xml" in names else _ARCHIVE

"""Defines which types of files people may upload. Service items, the validation of uploads and the pages use the same
names."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any, Final

MAX_BYTES: Final = 20 * 1024 * 1024
"""The largest size, in bytes, of a file that is stored."""

MAX_SENT: Final = 50 * 1024 * 1024
"""The largest size, in bytes, of a picture when it is uploaded. The gateway then shrinks it to the size that its
document needs."""

UNCHECKED_AT_ONCE: Final = 20
"""How many unchecked files the gateway gets with one RPC. If it gets so many, more may be waiting."""

PDF, JPEG, PNG, DOCX, OFD = "pdf", "jpeg", "png", "docx", "ofd"
XLSX, PPTX, MP4 = "xlsx", "pptx", "mp4"
DOC, XLS = "doc", "xls"
TXT = "txt"

MEDIA_TYPES: Final = {
    PDF: "application/pdf",
    JPEG: "image/jpeg",
    PNG: "image/png",
    DOCX: "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
    # GB/T 33190
    OFD: "application/ofd",
    XLSX: "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
    PPTX: "application/vnd.openxmlformats-officedocument.presentationml.presentation",
    MP4: "video/mp4",
    DOC: "application/msword",
    XLS: "application/vnd.ms-excel",
    TXT: "text/plain",
}
EXTENSIONS: Final = {
    PDF: ("pdf",),
    # these are all names for JPEG files. Windows saves pictures from web pages as .jfif
    JPEG: ("jpg", "jpeg", "jpe", "jfif", "jfi", "jif", "pjpeg", "pjp"),
    PNG: ("png",),
    DOCX: ("docx",),
    OFD: ("ofd",),
    XLSX: ("xlsx",),
    PPTX: ("pptx",),
    # telephones write the same boxes into .mov
    MP4: ("mp4", "m4v", "mov"),
    # WPS Office writes the same formats under its own extensions
    DOC: ("doc", "wps"),
    XLS: ("xls", "et"),
    TXT: ("txt",),
}
"""The file name extensions that each type of file may have. A file with another extension gets the first one when
somebody downloads it."""

DEFAULT_TYPES: Final = (PDF, JPEG, PNG)
"""The types of files that are accepted for a document if the service item names none."""

FORM_TYPES: Final = (DOCX, XLSX)
"""The further types that are accepted for a document that is a form."""
LEGACY_TYPES: Final = (DOC, XLS)
"""The binary formats of `FORM_TYPES`, which forms accept, too. Responses list them in `legacy_types`, which is part of
the API since release 0.5."""

PICTURES: Final = (JPEG, PNG)
ENDINGS_OF_PICTURES: Final = (
    *(*EXTENSIONS[JPEG], *EXTENSIONS[PNG]),
    *("heic", "heif", "hif", "avif", "webp", "gif", "bmp", "dib", "tif", "tiff"),
)
"""The file name extensions of pictures that people may send where JPEG or PNG is accepted. All of them are converted.
The extension may not fit the content, because phones and chat apps convert pictures without renaming them."""
VIDEOS: Final = (MP4,)
BULLETIN_TYPES: Final = (*PICTURES, *VIDEOS, PDF, DOCX, XLSX, PPTX, OFD)
"""The types of files that a department may publish with a bulletin."""

RESULT_DOCUMENT: Final = "_result"
"""The document code of a file that an office will issue with an approval. No item's document can have this code."""
RESULT_TYPES: Final = (PDF, OFD, *PICTURES, DOCX, XLSX)

ANSWER_PHOTO: Final = "_answer"
"""The document code of a photo for the answer to a question, until the answer is sent."""
ANSWER_PHOTO_RULES: Final = {
    "code": ANSWER_PHOTO,
    "accept": PICTURES,
    "files": 3,
    "required": False,
    "source": "applicant",
}

PRINTABLE: Final = (
    *("doc", "docx", "dot", "docm", "wps", "wpt", "xls", "xlsx", "xlsm", "et", "ppt", "pptx", "pps", "ppsx", "dps"),
    *("odt", "ods", "odp", "rtf", "txt", "htm", "html", "mht", "mhtml", "pages", "numbers", "key", "ofd", "caj"),
    *("eml", "msg", "xps", "csv", "md"),
)
"""The file name extensions of documents that people can save or print as a PDF in the application that has made
them."""
ARCHIVES: Final = ("zip", "zipx", "rar", "7z", "tar", "gz", "tgz", "bz2", "xz")
"""The file name extensions of archives, whose files people can hand in one by one."""

FAULTS: Final = (
    *("empty", "too-large", "type", "extension", "broken", "encrypted", "image-size", "zip-bomb", "nested", "macros"),
    *("heic", "virus", "unscanned", "video", "pages"),
    *("type-document", "type-archive", "xfa", "portfolio", "small-photo", "outdated"),
)
"""The error codes for a refused file."""


def takes_pictures(types: Collection[str]) -> bool:
    return not set(PICTURES).isdisjoint(types)


def list_types(document: Mapping[str, Any]) -> list[str]:
    """Return all types that a document of a response accepts."""
    return [*document["types"], *document.get("legacy_types", ()), *([TXT] if document.get("takes_text") else [])]


def endings_taken(types: Collection[str]) -> tuple[str, ...]:
    """Return the file name extensions that people may send if files of these types are accepted. There are more than
    for the types themselves, because pictures are converted."""
    others = [ending for kind in types if kind not in PICTURES for ending in EXTENSIONS[kind]]
    return (*others, *ENDINGS_OF_PICTURES) if takes_pictures(types) else tuple(others)


def accepted(types: Collection[str]) -> str:
    """Return the value of the attribute `accept` for a file field in HTML. It has media types, because WeChat on
    Android understands nothing else, and extensions for other browsers."""
    kinds = ["image/*"] if takes_pictures(types) else []
    kinds += [MEDIA_TYPES[kind] for kind in types if kind not in PICTURES]
    return ",".join((*(f".{ending}" for ending in endings_taken(types)), *kinds))


def most_sent(types: Collection[str], extension: str, most: int) -> int:
    """Return the maximum size of an upload in bytes, if the stored file may have `most` bytes. Pictures may be larger,
    because they are shrunk. A file whose extension belongs to another type does not count as a picture."""
    is_other = any(extension in endings for kind, endings in EXTENSIONS.items() if kind not in PICTURES)
    return MAX_SENT if takes_pictures(types) and not is_other else most


MAX_ABSENCE_REASON: Final = 300
"""The length of an applicant's reason for not having a document."""

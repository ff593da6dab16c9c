"""Reads the name of an uploaded file as its sender knows it. Browsers and other clients encode names in different
ways."""

from __future__ import annotations

import re
from collections.abc import Iterator
from email.errors import HeaderParseError
from email.header import decode_header
from typing import Final
from urllib.parse import unquote_to_bytes

from onehall.contracts import typed
from onehall.contracts.encodings import decode_name

_MAX_LENGTH: Final = 200
_UNREADABLE: Final = "\ufffd"
_BLANK = re.compile(r"[\s\x80-\x9f]")

# the value is in quotes, where a backslash escapes the next character, or it ends at the next semicolon
_PARAMETER = re.compile(r';\s*([^\s=;]+)\s*=\s*("(?:[^"\\]|\\.)*"|[^;]*)', re.DOTALL)
_ESCAPED = re.compile(r'\\(["\\])')
_WORD = r"=\?[\w.:+*-]+\?[bq]\?[!->@-~ ]*\?="
_WORDS = re.compile(rf"{_WORD}(?:\s*{_WORD})*", re.IGNORECASE)
_CONTINUED = re.compile(r"filename\*([0-9]{1,2})(\*?)")


def read_disposition(header: bytes) -> tuple[str, str | None]:
    """Read the header `Content-Disposition` of one part of a form (RFC 7578, section 4.2). Return the name of its field
    and the name of its file, or `None` in place of the second if the part is not a file."""
    # decode first: in GB18030, the second byte of a character may look like a backslash
    found = _PARAMETER.findall(decode_name(header))
    parameters = {name.lower(): _unquoted(value) for name, value in reversed(found)}
    return parameters.get("name", ""), _file_name(parameters)


def name_of(sent: str | None, document: str) -> str:
    """Return the name under which an uploaded file is stored. This is the last part of the path that the browser sends,
    on one line and without invisible characters.

    If that cannot be read, the file gets the name of its document, since a bad name is no reason to refuse a file.
    """
    path = "" if sent is None or _UNREADABLE in sent else sent
    name = typed.text(_BLANK.sub(" ", re.split(r"[/\\]", path)[-1]))
    if len(name) <= _MAX_LENGTH:
        return name or document or "file"
    stem, dot, extension = name.rpartition(".")
    return (
        stem[: _MAX_LENGTH - len(extension) - 1] + dot + extension
        if stem and len(extension) < 10
        else name[:_MAX_LENGTH]
    )


def _unquoted(value: str) -> str:
    value = value.strip()
    if len(value) > 1 and value[0] == value[-1] == '"':
        # old browsers send a Windows path without escaping its backslashes
        return _ESCAPED.sub(r"\1", value[1:-1])
    return value


def _file_name(parameters: dict[str, str]) -> str | None:
    """Return the file's name from the parameter `filename*` if that can be read, and otherwise from `filename` (RFC
    6266, section 4.3)."""
    extended = parameters.get("filename*") or "".join(_continued(parameters))
    plain = parameters.get("filename")
    return (_extended(extended) if extended else None) or (None if plain is None else _plain(plain))


def _continued(parameters: dict[str, str]) -> Iterator[str]:
    """Yield the parts of a file name that was split into several parameters (RFC 2231, section 3). `filename*0*`,
    `filename*1*`, ... are one value with an encoding, and `filename*0` is a part in plain text."""
    parts = sorted((int(part[1]), part[2], name) for name in parameters if (part := _CONTINUED.fullmatch(name)))
    if parts and not any(star for _, star, _ in parts):
        yield "''"
    yield from (parameters[name] for _, _, name in parts)


def _extended(value: str) -> str | None:
    """Decode a value of the extended format, such as `UTF-8''%e8%af%81.pdf` (RFC 8187, section 3.2)."""
    charset, quote, rest = value.partition("'")
    written = unquote_to_bytes(rest.partition("'")[2] if quote else value)
    return _decoded(written, charset if quote else "")


def _plain(value: str) -> str:
    """Decode the value of the parameter `filename`. Some clients encode it, although it should be plain text: Java's
    mail library writes encoded words (RFC 2047), browsers write quotes with percent-encoding, and some scripts write
    everything so."""
    value = _WORDS.sub(_read_words, value)
    if "%" not in value:
        return value
    try:
        whole = unquote_to_bytes(value).decode()
    except UnicodeDecodeError:
        whole = value
    if value.isascii() and not whole.isascii():
        return whole
    return value.replace("%22", '"').replace("%0D", " ").replace("%0A", " ")


def _read_words(words: re.Match[str]) -> str:
    """Decode adjacent encoded words, such as `=?utf-8?B?...?=`."""
    try:
        runs = decode_header(words[0])
    except HeaderParseError:
        return words[0]
    # what decodes to nothing only looks like encoded words
    return "".join(_decoded(read, charset or "") or decode_name(read) for read, charset in runs) or words[0]


def _decoded(written: bytes, charset: str) -> str | None:
    """Decode bytes in this charset. Return `None` if they are not text in it.

    GB2312 and GBK are read as GB18030: it includes both, and texts that name them often have more characters than they
    allow.
    """
    charset = "gb18030" if charset.lower() in ("gb2312", "gbk", "cp936") else charset
    try:
        text = written.decode(charset) if charset else decode_name(written)
        # UTF-7 can encode half a surrogate pair, which no database can store
        return text.encode().decode()
    except LookupError, UnicodeError:
        return None

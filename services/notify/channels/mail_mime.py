"""Composes MIME messages: the bytes that are sent to the mail server.

The library `email.message` would do the same, but takes ten times as long, because it parses and folds again each
header that we make ourselves.
"""

from __future__ import annotations

import re
from base64 import b64encode, encodebytes
from binascii import b2a_qp
from collections.abc import Iterator
from email.header import Header
from email.policy import SMTP, SMTPUTF8
from email.utils import format_datetime, parseaddr
from functools import cache

from services.notify.channels.base import Message, Refused
from services.notify.channels.mail_html import render_html
from services.notify.rendering import CODE, own_site_name

_ADDRESS = re.compile(r"([^\s@,;:<>()\[\]\\\"\x00-\x1f\x7f\ud800-\udfff]+)@([\w.-]+)")
_DOT_ATOM = re.compile(r"[^.]+(\.[^.]+)*")
_MAX_LINE_LENGTH = 78
_MAX_WORD_LENGTH = 72
"""With the header's name, an encoded word of this length fills a line."""
_WORD_BYTES = 39
"""Encoded, so many bytes fit behind `Subject:` into a line of 76 characters (RFC 2047, section 2)."""


def compose(sender: str, message: Message) -> bytes:
    """Return a mail as bytes, with its text both as plain text and as HTML.

    Each attempt to send a message gives the same bytes, including `Message-ID` and `Date`, so that duplicates can be
    recognised. Raise `Refused` if the recipient is not exactly one address.
    """
    # the library's boundary would be random at each attempt. No text contains this one, because nobody who writes a
    # text knows the id
    boundary = f"=_{message.id}"
    code = message.values[0] if message.template == CODE else ""
    html = render_html(message.text, message.locale, code)
    return b"".join(
        (
            "".join(_headers(sender, message)).encode(),
            f'Content-Type: multipart/alternative;\r\n boundary="{boundary}"\r\n\r\n'.encode(),
            _part(boundary, "plain", message.text.body),
            _part(boundary, "html", html),
            f"--{boundary}--\r\n".encode(),
        )
    )


@cache
def address_of(sender: str) -> str:
    """Return only the address from a text like `Name <address>`."""
    return parseaddr(sender)[1]


def _headers(sender: str, message: Message) -> Iterator[str]:
    yield _from(sender, own_site_name(message.locale))
    yield f"To: {_to(message.address)}\r\n"
    yield f"Subject: {_subject(message.text.subject)}\r\n"
    yield f"Date: {format_datetime(message.created_at)}\r\n"
    yield f"Message-ID: <{message.id}@{address_of(sender).rpartition('@')[2]}>\r\n"
    # prevents automatic replies such as out-of-office messages (RFC 3834, section 5)
    yield "Auto-Submitted: auto-generated\r\n"
    if message.unsubscribe:
        # a mail client switches such mails off with one request (RFC 8058, section 3.1). No client reads a URL that is
        # encoded or folded
        yield f"List-Unsubscribe: <{message.unsubscribe}>\r\n"
        yield "List-Unsubscribe-Post: List-Unsubscribe=One-Click\r\n"
    yield "MIME-Version: 1.0\r\n"


@cache
def _from(sender: str, platform: str) -> str:
    """Return the header `From`. It has the platform's name, unless `sender` has one of its own."""
    if platform and not parseaddr(sender)[0]:
        # always encoded, so that no character of the name has a meaning in the header
        name = Header(platform, "utf-8", maxlinelen=_MAX_WORD_LENGTH).encode(linesep="\r\n")
        return f"From: {name}\r\n <{address_of(sender)}>\r\n"
    policy = SMTP if address_of(sender).isascii() else SMTPUTF8
    return str(SMTP.header_factory("From", sender).fold(policy=policy))


def _to(recipient: str) -> str:
    """Return the recipient for the header `To`. Raise `Refused` if it is not exactly one address: a text with a comma
    could otherwise become two."""
    parts = _ADDRESS.fullmatch(recipient)
    if parts is None or "=?" in recipient:
        raise Refused("address")
    # some providers give out addresses with two dots in a row, which must be quoted (RFC 5322, section 3.4.1)
    return recipient if _DOT_ATOM.fullmatch(parts[1]) else f'"{parts[1]}"@{parts[2]}'


def _subject(subject: str) -> str:
    # a line break, of which Unicode has several, would be an error
    line = " ".join(subject.split())
    # encode a subject that looks encoded already, because mail clients would decode it
    if line.isascii() and line.isprintable() and "=?" not in line:
        return Header(line, "us-ascii", header_name="Subject").encode(linesep="\r\n")
    return _encode_words(line)


def _encode_words(text: str) -> str:
    """Return a text as encoded words, one in each line. No character is split between two (RFC 2047, section 5)."""
    words = []
    while text:
        whole_characters = text.encode()[:_WORD_BYTES].decode(errors="ignore")
        words.append(f"=?utf-8?b?{b64encode(whole_characters.encode()).decode()}?=")
        text = text[len(whole_characters) :]
    return "\r\n ".join(words)


def _part(boundary: str, subtype: str, text: str) -> bytes:
    encoding, content = _encode(text)
    headers = (
        f"--{boundary}",
        f'Content-Type: text/{subtype}; charset="utf-8"',
        f"Content-Transfer-Encoding: {encoding}",
        "\r\n",
    )
    return "\r\n".join(headers).encode() + content.replace(b"\n", b"\r\n") + b"\r\n"


def _encode(text: str) -> tuple[str, bytes]:
    """Encode a text so that every mail server accepts its lines. Return the name of the encoding (RFC 2045, section 6)
    and the encoded text."""
    lines = text.encode().splitlines()
    content = b"\n".join(lines) + b"\n"
    if content.isascii() and max(map(len, lines), default=0) <= _MAX_LINE_LENGTH:
        return "7bit", content
    encodings = ("quoted-printable", b2a_qp(content)), ("base64", encodebytes(content))
    return min(encodings, key=lambda candidate: len(candidate[1]))

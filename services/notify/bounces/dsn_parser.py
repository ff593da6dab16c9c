"""Parses bounces, which is what mail servers report about our mails: whether a mail has arrived (a delivery status
notification, DSN, RFC 3464), or that its recipient has marked it as spam (a feedback report, RFC 5965).

Anybody can write to the mailbox, in any form. Whatever is not such a report is ignored: automatic replies, spam, and
reports of mails that we have not sent.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from email.message import Message
from email.parser import BytesHeaderParser

_UUID = r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"
_STATUS = re.compile(r"[245]\.\d{1,3}\.\d{1,3}\b")
_STATUS_TYPES = ("message/delivery-status", "message/global-delivery-status")
_FEEDBACK_TYPE = "message/feedback-report"
_RETURNED = ("message/rfc822", "text/rfc822-headers", "message/global", "message/global-headers")

_RECEIVED_BY = ("To", "Delivered-To", "X-Original-To", "Envelope-To")
"""The headers of a report that may contain the address to which it was sent. The last three may have been added by the
mail server that received it."""

_UNKNOWN = "5.0.0"

_COMPLAINTS = ("abuse", "fraud", "opt-out")
"""The types of feedback reports that mean that a person has complained about a mail. The other types are about viruses,
failed signatures, and mails that are no spam."""

_MAX_PARTS = 5
"""How many parts of a report are read at most. A report has three: a text for people, the report itself, and the mail
that bounced."""

_HEADERS = BytesHeaderParser()
"""A parser that reads only the headers of a mail. It leaves out nested parts: they take long to read, and reports have
none where we look."""


@dataclass(frozen=True, slots=True)
class Report:
    """The final result of a mail that we sent, as another mail server reports it. `delivery` is our id of the mail.
    `failure` is the status code if the mail will not arrive, and None if it has arrived."""

    delivery: str
    failure: str | None


@dataclass(frozen=True, slots=True)
class Complaint:
    """Says that the recipient of a mail has marked it as spam. `delivery` is our id of the mail."""

    delivery: str


def parse_report(mail: bytes, address: str, domain: str) -> Report | Complaint | None:
    """Return what a mail in the mailbox reports about one of our mails, or None if it is no final report. `address` is
    the setting `bounce_address`, and `domain` is the domain in our `Message-ID`.

    The end of `mail` may be missing.
    """
    whole = _HEADERS.parsebytes(mail)
    boundary = whole.get_boundary()
    if whole.get_content_type() != "multipart/report" or not boundary:
        return None
    # only whole lines, because the boundary of a nested part may begin with this one
    between = re.compile(rf"^--{re.escape(boundary)}(?:--)?[ \t]*$", re.MULTILINE)
    parts = [_part(text) for text in between.split(_content(whole), _MAX_PARTS)[1:]]
    headers = [text.partition("\n\n")[0] for kind, text in parts if kind in (*_RETURNED, _FEEDBACK_TYPE)]
    delivery = _recipient_of(whole, address) or _mail_of(headers, address, domain)
    if delivery is None:
        return None
    if any(kind == _FEEDBACK_TYPE and _is_complaint(text) for kind, text in parts):
        return Complaint(delivery)
    outcomes = [outcome for kind, text in parts if kind in _STATUS_TYPES for outcome in _outcomes(text)]
    if not outcomes:
        return None
    # a list or a forwarded address has several recipients: the mail has arrived if one of them has got it
    return Report(delivery, None if None in outcomes else outcomes[0])


def _part(text: str) -> tuple[str, str]:
    """Return the media type and the content of one part of a mail."""
    part = _HEADERS.parsebytes(text.lstrip("\r\n").encode())
    return part.get_content_type(), _content(part)


def _content(part: Message) -> str:
    content = part.get_payload(decode=True)
    return content.decode(errors="replace").replace("\r\n", "\n") if isinstance(content, bytes) else ""


def _outcomes(text: str) -> Iterator[str | None]:
    """Yield the final result for each recipient in a report: the status code if the mail could not be delivered, and
    None if it has arrived."""
    for block in text.split("\n\n"):
        action = _field(block, "Action").lower()
        if action.startswith("failed"):
            status = _STATUS.match(_field(block, "Status"))
            yield status[0] if status else _UNKNOWN
        elif action.startswith("delivered"):
            yield None


def _field(block: str, name: str) -> str:
    found = re.search(rf"^{name}:[ \t]*(.*)", block, re.IGNORECASE | re.MULTILINE)
    return found[1] if found else ""


def _is_complaint(feedback: str) -> bool:
    return _field(feedback, "Feedback-Type").strip().lower() in _COMPLAINTS


def _envelope(address: str) -> str:
    """Return a regular expression for our bounce addresses. Each one contains the id of a mail."""
    local, _, domain = address.rpartition("@")
    return rf"(?:^|[\s<,]){re.escape(local)}\+({_UUID})@{re.escape(domain)}(?![\w.-])"


def _recipient_of(mail: Message, address: str) -> str | None:
    """Return our id of the mail that a report is about. It is a part of the address to which the report was sent."""
    ours = re.compile(_envelope(address), re.IGNORECASE)
    fields = (str(value) for name in _RECEIVED_BY for value in mail.get_all(name, []))
    return next((found[1].lower() for field in fields if (found := ours.search(field))), None)


def _mail_of(headers: Sequence[str], address: str, domain: str) -> str | None:
    """Return our id of the mail that these headers belong to, or None if it is none of ours.

    The id is looked for in three places. Feedback reports often lack the recipient, and some mail servers replace our
    `Message-ID`. But nobody changes the boundary between a mail's parts, which has the id too (`mail_mime.compose`).
    """
    by_id = rf"^Message-ID:\s*<({_UUID})@{re.escape(domain)}>"
    by_boundary = rf"\bboundary=\"?=_({_UUID})\b"
    for pattern in (by_id, _envelope(address), by_boundary):
        ours = re.compile(pattern, re.IGNORECASE | re.MULTILINE)
        if found := next(filter(None, map(ours.search, headers)), None):
            return found[1].lower()
    return None

"""Classifies SMTP error responses: why a mail server did not accept a mail.

Large providers use one code for many things: 552 means that the mail is too large, that the mailbox is full, or that
our own quota is used up. So the words of the response count first, then the status code at their beginning (RFC 3463),
and the response's own code last.
"""

from __future__ import annotations

import re
from typing import Final

from services.notify.channels.base import (
    AccountRefused,
    Deferred,
    Interrupted,
    NotSent,
    Refused,
    Unavailable,
    Unreachable,
)
from services.notify.channels.bounce_address import is_of_address

_CLOSING: Final = 421
"""The code with which a mail server says that it closes the connection (RFC 5321, section 4.2.3)."""

_NO_SUCH_ADDRESS: Final = (550, 551, 553)

_NEVER_THERE: Final = (559, 563)
"""The codes with which Alibaba Cloud's DirectMail says that earlier mails to this address bounced. It may do so only
after it has received the whole mail."""

_NAMES = re.compile(rb"\S*(@|://)\S*")
"""Finds addresses and links in a server's response. They are removed before the response is searched for words, because
they may contain any word."""

_MAX_RESPONSE_BYTES = 1_000

_STATUS = re.compile(rb"5\.\d{1,3}\.\d{1,3}\b")
"""Finds the status code, such as `5.1.1`, with which most servers begin the text of a response (RFC 2034)."""


def _words(*patterns: str) -> re.Pattern[bytes]:
    return re.compile("|".join(patterns).encode(), re.IGNORECASE)


_TOO_LARGE = _words(r"too (large|big|long)", r"\bexceed.*size", r"size\b.*(exceed|limit|maximum)", r"length of data")

_LATER = _words(
    r"frequen|rate.?limit|\bat a rate\b|too (many|much|fast)|throttl|try (again|later)|temporar",
    # QQ Mail says so while a mailbox or our server had too many mails
    r"mailbox unavailable or access den|connection denied",
)
"""Words in a server's response that mean that the same mail may succeed later. They count more than the code, because
some servers send a final code (5xx) when mails only come too quickly. QQ Mail does so: `550 Ip frequency limited`."""

_FULL = _words(r"(mailbox|inbox|storage|disk)\b.{0,30}(full|quota|limit|space)", r"\bover ?quota")

_PERIOD = r"\b(minute|hour|day|month|hourly|daily|monthly)\b"
_LIMIT = r"\b(quota|limits?|credits?|max(imum)? (number|e?-?mails?|messages))\b"
_SENDING = rf"(\b(send|sending|sender|submission|relay|outgoing|outbound)\b|{_PERIOD})"

_OF_OUR_ACCOUNT = _words(
    # DirectMail: `552 Daily sending quota exceeded`. Gmail: `550 5.4.5 Daily user sending limit exceeded`
    rf"{_SENDING}.*{_LIMIT}|{_LIMIT}.*{_SENDING}|^5\.4\.5\b",
    # NetEase: no more mails or connections from this sender today
    r"\b(RP:TRC|MI:STC)\b",
    # DirectMail: `551 Main account unavailable`
    r"\b(main|your|sending|sender'?s?) account\b",
    # DirectMail: `436 "MAIL FROM" doesn't conform with authentication`
    r"conform with authentication|authenti\w+ (is )?(required|needed)|\b(log ?in|authenticate) first|need .*\bauth\b",
    r"relay(ing)? (access )?(is )?(denied|not (allowed|permitted)|prohibited)|unable to relay",
)
"""Words in a server's response that mean that our account, its quota or its set-up is the cause. The recipient has
nothing to do with it, and all other mails would fail, too."""

_OF_THE_SENDER = _words(
    r"spam|block|black.?list|denied|polic|reputation|\b(dns|r)bl\b|\bspf\b|dkim|dmarc|relay|sender|authenti|suspect",
    r"\b(rejected|refused|declined) by (the |its )?(recipient|user|owner)",
    # NetEase's codes are about who sends, how often and what
    r"\b(HL|MI|RP|DT|WM):[A-Z]{3}\b",
)
"""Words in a server's response that mean that it refuses the sender or the text. So the response does not show that the
recipient's address is wrong."""


def classify_response(code: int, text: bytes | str) -> NotSent:
    """Return the error that describes why a mail server did not accept a mail. `code` and `text` are the server's
    response."""
    if code == _CLOSING:
        return Interrupted(str(code))
    line = _one_line(text)
    is_final = code >= 500
    if is_final and _TOO_LARGE.search(line):
        return Refused(str(code))
    if _LATER.search(line):
        return Deferred(str(code))
    if _OF_OUR_ACCOUNT.search(line) and not _FULL.search(line):
        return AccountRefused(str(code))
    if not is_final:
        return Deferred(str(code))
    status = _STATUS.match(line)
    is_unknown = is_of_address(status[0].decode()) if status else code in _NEVER_THERE
    return Unreachable(str(code)) if is_unknown else Refused(str(code))


def classify_recipient_refusal(code: int, text: bytes) -> NotSent:
    """Return the error for the server's reply to `RCPT TO`, which names the recipient. The server may refuse the
    recipient because the address does not exist, but also because it does not trust the sender."""
    error, line = classify_response(code, text), _one_line(text)
    if type(error) is not Refused or code not in _NO_SUCH_ADDRESS or _STATUS.match(line):
        return error
    return error if _OF_THE_SENDER.search(line) else Unreachable(error.reason)


def classify_sender_refusal(code: int, text: bytes) -> NotSent:
    """Return the error for the server's reply to `MAIL FROM`, which names our own address. If the server refuses it, it
    would refuse all other mails, too, unless this mail is only too large (RFC 1870)."""
    return Refused(str(code)) if code >= 500 and _TOO_LARGE.search(_one_line(text)) else Unavailable(f"sender {code}")


def _one_line(text: bytes | str) -> bytes:
    """Return the text of a server's response on one line, without addresses and links."""
    line = text if isinstance(text, bytes) else text.encode()
    return b" ".join(_NAMES.sub(b"", line[:_MAX_RESPONSE_BYTES]).split())

"""Builds the bounce address of a mail (VERP), and says which SMTP status codes mean that the recipient's address is
wrong."""

from __future__ import annotations

_OF_THE_SENDER = ("5.1.7", "5.1.8", "5.1.20", "5.1.90")
"""Status codes that look like those for a wrong recipient, but are about the sender's address (RFC 3463, section 3.2).
Microsoft's servers send them when the sender has sent too much."""


def bounce_address(address: str, delivery: str) -> str:
    """Return the envelope sender of a mail, the address to which it bounces. This address contains the mail's id, so
    that a report about the mail names it (VERP)."""
    local, _, domain = address.rpartition("@")
    return f"{local}+{delivery}@{domain}"


def is_of_address(status: str) -> bool:
    """Whether a status code means that the recipient's address is wrong for good. Other codes concern only this
    mail."""
    return status.startswith("5.1.") and status not in _OF_THE_SENDER

"""Reads the mails that a whole platform has sent, from the folder of its mail server."""

from __future__ import annotations

from cli.demo.mailbox import Mailbox, StoredMail
from cli.local.state import State


def mails(state: State) -> list[StoredMail]:
    """Return all mails that the platform has sent, oldest first."""
    return Mailbox(state.mail).read()

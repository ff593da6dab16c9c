"""Reads the mails that a whole platform has sent, from the folder of its mail server."""

from __future__ import annotations

from cli.demo.mailbox import KeptMail, KeptMails
from onehall.local.state import State


def mails(state: State) -> list[KeptMail]:
    """Return all mails that the platform has sent, oldest first."""
    return KeptMails(state.mail).read()

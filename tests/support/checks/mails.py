"""The mails that have arrived."""

from __future__ import annotations

from collections import Counter

from cli.demo.mailbox import Mailbox
from cli.local.platform import Platform


def mails_of(platform: Platform) -> Counter[str]:
    """Message-ID -> how often the mail arrived."""
    return Counter(mail.id for mail in Mailbox(platform.state.mail).read())

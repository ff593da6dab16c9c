"""Reads the emails that a local platform has stored in its Maildir `var/mail` (`cli.local.fakes.mail_sink`)."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from email import message_from_bytes, policy
from functools import cache
from pathlib import Path

SUBFOLDERS = ("new", "cur")
"""The subfolders with emails. A mail client moves those that somebody has read to the second one."""


@dataclass(frozen=True, slots=True)
class StoredMail:
    id: str
    to: str
    subject: str
    text: str


class Mailbox:
    """The emails in `folder`. If `only_new` is true, these are only the emails that arrive after this object was
    created. Use this to wait for an email, because reading thousands of earlier ones takes longer than the email."""

    def __init__(self, folder: Path, *, only_new: bool = False) -> None:
        self._folder = folder
        self._earlier = {_key(path) for path in self._files()} if only_new else set[str]()

    def read(self) -> list[StoredMail]:
        """Return the emails, oldest first."""
        paths = [path for path in self._files() if _key(path) not in self._earlier]
        return [read(path) for path in sorted(paths, key=lambda path: (path.stat().st_mtime_ns, path.name))]

    def _files(self) -> Iterator[Path]:
        return (path for subfolder in SUBFOLDERS for path in (self._folder / subfolder).iterdir())


def _key(path: Path) -> str:
    """Return the part of a file's name that stays when a mail client marks the email as read."""
    return path.name.partition(":")[0]


@cache
def read(path: Path) -> StoredMail:
    """Return the email in a file. The result is cached, because whoever waits for an email polls the folder."""
    mail = message_from_bytes(path.read_bytes(), policy=policy.default)
    part = mail.get_body(("plain",))
    text = str(part.get_content()) if part else ""
    return StoredMail(str(mail["Message-ID"]), str(mail["To"]), str(mail["Subject"]), text)

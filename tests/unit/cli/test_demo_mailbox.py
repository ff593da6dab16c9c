"""The emails that a local platform keeps are found quickly, however many there are."""

from __future__ import annotations

import os
from pathlib import Path

import pytest

from cli.demo import mailbox
from cli.demo.mailbox import Mailbox


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    for subfolder in ("new", "cur", "tmp"):
        (tmp_path / subfolder).mkdir()
    return tmp_path


def save_mail(folder: Path, name: str, subject: str, at: int, subfolder: str = "new") -> Path:
    mail = folder / subfolder / name
    mail.write_bytes(f"To: citizen@example.org\r\nSubject: {subject}\r\n\r\nThe text.\r\n".encode())
    os.utime(mail, (at, at))
    return mail


def subjects(mails: Mailbox) -> list[str]:
    return [mail.subject for mail in mails.read()]


def test_oldest_email_comes_first_even_after_a_reboot(folder):
    """The mail server names the files by a clock that restarts with the machine."""
    save_mail(folder, "14723.450657.1.localhost", "first", at=1_000)
    save_mail(folder, "9.100000.1.localhost", "second", at=2_000)
    save_mail(folder, "21.100000.2.localhost:2,S", "third", at=3_000, subfolder="cur")
    assert subjects(Mailbox(folder)) == ["first", "second", "third"]


def test_polling_skips_earlier_emails_and_parses_each_new_one_once(folder, monkeypatch):
    earlier = save_mail(folder, "1.1.localhost", "former", at=1_000)
    parsed = []
    parse = mailbox.message_from_bytes
    monkeypatch.setattr(mailbox, "message_from_bytes", lambda raw, **more: parsed.append(raw) or parse(raw, **more))
    mails = Mailbox(folder, only_new=True)
    earlier.rename(folder / "cur" / f"{earlier.name}:2,S")
    assert subjects(mails) == []
    awaited = save_mail(folder, "2.2.localhost", "awaited", at=2_000)
    for _ in range(3):
        assert subjects(mails) == ["awaited"]
    assert parsed == [awaited.read_bytes()]

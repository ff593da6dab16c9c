"""The emails that a local platform keeps are found quickly, however many there are."""

from __future__ import annotations

import os
from pathlib import Path

import pytest

from cli.demo import mailbox
from cli.demo.mailbox import KeptMails


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    for place in ("new", "cur", "tmp"):
        (tmp_path / place).mkdir()
    return tmp_path


def keep(folder: Path, name: str, subject: str, at: int, place: str = "new") -> Path:
    mail = folder / place / name
    mail.write_bytes(f"To: citizen@example.org\r\nSubject: {subject}\r\n\r\nThe text.\r\n".encode())
    os.utime(mail, (at, at))
    return mail


def subjects(mails: KeptMails) -> list[str]:
    return [mail.subject for mail in mails.read()]


def test_the_oldest_email_comes_first_even_after_the_machine_was_started_again(folder):
    """The mail server names the files by a clock that restarts with the machine."""
    keep(folder, "14723.450657.1.localhost", "first", at=1_000)
    keep(folder, "9.100000.1.localhost", "second", at=2_000)
    keep(folder, "21.100000.2.localhost:2,S", "third", at=3_000, place="cur")
    assert subjects(KeptMails(folder)) == ["first", "second", "third"]


def test_who_waits_for_an_email_reads_neither_former_ones_nor_any_of_them_twice(folder, monkeypatch):
    former = keep(folder, "1.1.localhost", "former", at=1_000)
    parsed = []
    parse = mailbox.message_from_bytes
    monkeypatch.setattr(mailbox, "message_from_bytes", lambda raw, **more: parsed.append(raw) or parse(raw, **more))
    mails = KeptMails(folder, only_new=True)
    former.rename(folder / "cur" / f"{former.name}:2,S")
    assert subjects(mails) == []
    awaited = keep(folder, "2.2.localhost", "awaited", at=2_000)
    for _ in range(3):
        assert subjects(mails) == ["awaited"]
    assert parsed == [awaited.read_bytes()]

"""The messages that a person has got, as they read them: emails, text messages, and their inbox."""

from __future__ import annotations

import json
import re
from dataclasses import dataclass
from datetime import datetime
from functools import cache
from pathlib import Path

from cli.demo import mailbox
from tests.journeys.city import City
from tests.journeys.model import Person

_LINK = re.compile(r"http://[!-~]+")


@dataclass(frozen=True)
class Message:
    to: str
    text: str
    at: float
    """When it has arrived, as `time.time()` counts."""
    link: str
    """Its first link. A message without one asks people to sign in, so they begin at the home page."""


def list_mails(city: City, person: Person) -> list[Message]:
    folder = city.platform.state.mail
    mails = [_read_mail(path) for subfolder in mailbox.SUBFOLDERS for path in (folder / subfolder).iterdir()]
    return _select(mails, person.email)


def list_texts(city: City, person: Person) -> list[Message]:
    texts = [_read_text(path) for path in city.platform.state.sms.glob("[!.]*.json")]
    return _select(texts, f"+86{person.phone}")


def list_inbox(city: City, person: Person) -> list[Message]:
    messages = []
    for entry in reversed(city.own_api(person).read("/inbox")["items"]):
        text = f"{entry['subject']['zh-Hans']}\n{entry['body']['zh-Hans']}"
        link = entry["page"] or f"/cases/{entry['number']}"
        messages.append(Message(person.username, text, read_time(entry["at"]), link))
    return messages


def read_time(of_api: str) -> float:
    return datetime.fromisoformat(of_api).timestamp()


def _select(messages: list[Message], address: str) -> list[Message]:
    """Return those to this address, oldest first."""
    return sorted((message for message in messages if message.to == address), key=lambda message: message.at)


@cache
def _read_mail(path: Path) -> Message:
    mail = mailbox.read(path)
    return Message(mail.to, f"{mail.subject}\n{mail.text}", path.stat().st_mtime, _find_link(mail.text))


@cache
def _read_text(path: Path) -> Message:
    sent = json.loads(path.read_text())
    return Message(sent["to"], sent["text"], sent["at"], _find_link(sent["text"]))


def _find_link(text: str) -> str:
    link = _LINK.search(text)
    return link[0] if link else "/"

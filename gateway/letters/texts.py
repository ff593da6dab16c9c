"""The texts of a batch of letters, each letter in the language of its recipient."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import Any

from gateway.certificates.texts import qr, script_of
from gateway.i18n import CATALOGUES, Catalogue
from gateway.letters.postal_addresses import lines_of


def said(letters: Sequence[dict[str, Any]], say: Catalogue, today: date) -> dict[str, Any]:
    """Return the texts and addresses that the template `letters.typ` prints. `letters` is the response of
    `notify.print_letter_batch`, and `translate` has the officer's language."""
    return {
        **script_of(say),
        "title": say("letters.file", day=say.day(today.isoformat())),
        "day": {"year": today.year, "month": today.month, "day": today.day},
        "letters": [_letter(letter, CATALOGUES[letter["locale"]], today) for letter in letters],
    }


def _letter(letter: dict[str, Any], say: Catalogue, today: date) -> dict[str, Any]:
    department = say.pick(letter["department_name"]) or say.word("department", letter["department"])
    hall = say.pick(letter["hall_name"])
    return {
        **script_of(say),
        "department": department,
        "hall": hall,
        "sender": " · ".join(filter(None, (department, hall))),
        "address": lines_of(letter["address"]),
        "facts": [
            say.day(today.isoformat()),
            say("letter.case", number=letter["number"]),
            say("letter.number", number=letter["letter"]),
        ],
        "subject": letter["subject"],
        "greeting": say("letter.greeting", name=letter["name"]) if letter["name"] else say("letter.hello"),
        "paragraphs": [part.split("\n") for part in letter["body"].split("\n\n")],
        "onward-title": say("letter.onward"),
        "onward": say("letter.scan"),
        "address-of-case": letter["link"],
        "counter": say("letter.counter", hall=hall) if hall else "",
        "qr": qr(letter["link"]),
        "qr-alt": say("letter.qr-alt", number=letter["number"]),
        "footer": say("letter.number", number=letter["letter"]),
    }

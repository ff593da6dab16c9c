"""The texts of a batch of letters, each letter in the language of its recipient."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import Any

from gateway.i18n import CATALOGUES, Catalogue
from gateway.printing.letters.postal_addresses import lines_of
from gateway.printing.typesetting import qr, script_of


def template_data(letters: Sequence[dict[str, Any]], translate: Catalogue, today: date) -> dict[str, Any]:
    """Return the texts and addresses that the template `letters.typ` prints. `letters` is the response of
    `notify.print_letter_batch`, and `translate` has the officer's language."""
    return {
        **script_of(translate),
        "title": translate("letters.file", day=translate.day(today.isoformat())),
        "day": {"year": today.year, "month": today.month, "day": today.day},
        "letters": [_letter(letter, CATALOGUES[letter["locale"]], today) for letter in letters],
    }


def _letter(letter: dict[str, Any], translate: Catalogue, today: date) -> dict[str, Any]:
    department = translate.pick(letter["department_name"]) or translate.word("department", letter["department"])
    hall = translate.pick(letter["hall_name"])
    return {
        **script_of(translate),
        "department": department,
        "hall": hall,
        "sender": " · ".join(filter(None, (department, hall))),
        "address": lines_of(letter["address"]),
        "facts": [
            translate.day(today.isoformat()),
            translate("letter.case", number=letter["number"]),
            translate("letter.number", number=letter["letter"]),
        ],
        "subject": letter["subject"],
        "greeting": translate("letter.greeting", name=letter["name"]) if letter["name"] else translate("letter.hello"),
        "paragraphs": [part.split("\n") for part in letter["body"].split("\n\n")],
        "onward-title": translate("letter.onward"),
        "onward": translate("letter.scan"),
        "address-of-case": letter["link"],
        "counter": translate("letter.counter", hall=hall) if hall else "",
        "qr": qr(letter["link"]),
        "qr-alt": translate("letter.qr-alt", number=letter["number"]),
        "footer": translate("letter.number", number=letter["letter"]),
    }

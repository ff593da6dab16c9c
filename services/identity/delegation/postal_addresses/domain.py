"""The validation of postal addresses: which parts they have, and what each part can contain."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any, Final

from onehall.contracts import typed
from onehall.contracts.actors import Actor
from onehall.contracts.countries import MAINLAND, PLACES
from onehall.contracts.errors import Fault, InvalidInput, NotPermitted, SignInTooOld

PURPOSE: Final = "postal-addresses"

PARTS: Final = ("addressee", "street", "region", "postal_code", "country")

MAX_LENGTHS: Final[Mapping[str, int]] = {"addressee": 50, "street": 100, "region": 50, "postal_code": 12}
"""How many characters each part of a postal address can have, so that the address fits into the window of an envelope.
This also applies to Chinese characters, which are wider."""

MAX_LINES: Final = 3
"""How many lines the street of a postal address can have. More than one is needed for a house, a company or a `c/o`."""

_NEEDED: Final = ("addressee", "street", "region")
_OF_MAINLAND: Final = re.compile(r"[0-9]{6}")
_ABROAD: Final = re.compile(r"[0-9A-Z][0-9A-Z -]*")


def read_address(raw: object) -> dict[str, str]:
    """Check a postal address that somebody has entered, and return it as it is stored. `country` is a code of ISO
    3166-1. If it is missing, the address is in mainland China.

    Raise `InvalidInput` with everything that is wrong.
    """
    given = raw if isinstance(raw, Mapping) else {}
    address = {part: _text(given.get(part), part) for part in PARTS}
    address["country"] = address["country"].upper() or MAINLAND
    address["postal_code"] = _postal_code(address)
    if errors := _find_errors(address):
        raise InvalidInput(errors)
    return address


def _text(raw: Any, part: str) -> str:
    if not isinstance(raw, str):
        return ""
    lines = [" ".join(line.split()) for line in typed.text(raw).splitlines()]
    return ("\n" if part == "street" else " ").join(line for line in lines if line)


def _postal_code(address: Mapping[str, str]) -> str:
    raw = address["postal_code"]
    return typed.digits(raw) or raw if address["country"] == MAINLAND else raw.upper()


def _find_errors(address: Mapping[str, str]) -> list[Fault]:
    errors = [Fault(pointer=f"/{part}", rule="required", value=None) for part in _NEEDED if not address[part]]
    errors += [
        Fault(pointer=f"/{part}", rule="maxLength", value=max_length)
        for part, max_length in MAX_LENGTHS.items()
        if len(address[part]) > max_length
    ]
    if address["street"].count("\n") >= MAX_LINES:
        errors.append(Fault(pointer="/street", rule="maxLines", value=MAX_LINES))
    code = address["postal_code"]
    if address["country"] not in PLACES:
        errors.append(Fault(pointer="/country", rule="enum", value=None))
    elif address["country"] == MAINLAND:
        if not _OF_MAINLAND.fullmatch(code):
            errors.append(Fault(pointer="/postal_code", rule="format", value="postal_code"))
    elif code and not _ABROAD.fullmatch(code):
        errors.append(Fault(pointer="/postal_code", rule="pattern", value=None))
    return errors


def require_owner_or_clerk(actor: Actor) -> str:
    """Return the account whose postal address the caller may use. This is their own, or that of the citizen whom a
    clerk serves at a counter.

    Raise `NotPermitted` for machine clients, for people who act for somebody else outside of a counter, and if the
    citizen has only sent a written authority. Raise `SignInTooOld` after a silent sign-in.
    """
    is_clerk = actor.act is not None and actor.channel == "hall"
    is_stranger = (actor.act is not None and not is_clerk) or actor.is_absent
    if not actor.subject or actor.subject == actor.client or is_stranger:
        raise NotPermitted("use_postal_address")
    if actor.is_silent:
        raise SignInTooOld
    return actor.subject

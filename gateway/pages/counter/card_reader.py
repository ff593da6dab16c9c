"""Parses what a card reader types. The browser holds the card's number in encrypted form until it is needed again,
together with the secret of the previous person's visit."""

from __future__ import annotations

import re
from typing import Final, NamedTuple

from fastapi import Request

from chassis.util import clock
from gateway.auth.sessions import Visitor
from gateway.web.state import get_state
from onehall.contracts import identity_documents, typed
from onehall.contracts.id_numbers import as_typed, is_id_number

MAX_READING: Final = 200
_VALID_SECONDS: Final = 600
_NUMBER: Final = re.compile("(?=([0-9]{17}[0-9X]))")


class Card(NamedTuple):
    """A card that was read on the previous page. `former` is the secret of the previous visit, which was open at that
    time. It is set only if that visit has an unsent form, about which the clerk still has to decide."""

    number: str = ""
    former: str = ""


def number_in(reading: str) -> str:
    """Find the number of an identity document in what was read from a card or typed. Some readers add characters before
    or after the number.

    If the whole text is not a valid number, but contains exactly one valid ID number, return that. Return any other
    text unchanged: `identity` refuses it.
    """
    reading = reading[:MAX_READING]
    if identity_documents.recognized(reading):
        return reading
    plain = as_typed(typed.compact(reading))
    found = {each for each in _NUMBER.findall(plain) if is_id_number(each)}
    return found.pop() if len(found) == 1 else reading


def encrypt_card(request: Request, card: Card, clerk: Visitor) -> str:
    """Return the number of a citizen's identity document, encrypted for a hidden field of the page. So the card has to
    be read only once. Only this clerk can use the field, and only for a short time."""
    until = int(clock.timestamp()) + _VALID_SECONDS
    content = {**card._asdict(), "clerk": clerk.actor.subject, "until": until}
    return get_state(request).ciphers.card.close(content)


def decrypt_card(request: Request, text: str, clerk: Visitor) -> Card:
    """Decrypt a card that `encrypt_card` has encrypted. Return one without a number if it was encrypted for another
    clerk, or too long ago."""
    found = get_state(request).ciphers.card.open(text) or {}
    is_good = found.get("clerk") == clerk.actor.subject and found.get("until", 0) > clock.timestamp()
    return Card(str(found["number"]), str(found.get("former", ""))) if is_good else Card()

"""Password policy. Rejects passwords that are too short, that many people use, or that contain data about the person
(NIST SP 800-63B-4, section 3.1.1.2).

No kinds of characters are required, because the same standard forbids such rules. Instead, the library zxcvbn (Wheeler,
USENIX Security 2016) estimates how soon somebody would guess the password. It knows 30,000 leaked passwords, names,
words, patterns on the keyboard, dates and repetitions.

Call these functions through `offload`, because an estimate takes 1 to 20 ms.
"""

from __future__ import annotations

import re
from collections.abc import Iterable

from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.typed import without_blanks_around
from services.identity.core.accounts.domain import MAX_PASSWORD

MIN_LENGTH = 8
MIN_SCORE = 2
"""The lowest score from zxcvbn that a password must have. It means that a million guesses are not enough to find it.
Guesses are also rate-limited at the sign-in."""

_ESTIMATED = 72
"""How many characters of a password zxcvbn gets. More characters only make the password harder to guess."""

_SHORTEST_PART = 4


def require_acceptable(password: str, own: Iterable[str | None], pointer: str = "/password") -> None:
    """Raise `InvalidInput` if the password is bad. `own` are the person's names, addresses and numbers, which must not
    be in it."""
    broken = _broken_rule(without_blanks_around(password), own_parts(own))
    if broken is not None:
        raise InvalidInput([Fault(pointer=pointer, rule=broken[0], value=broken[1])])


def own_parts(own: Iterable[str | None]) -> list[str]:
    """Return the texts about a person, and the parts of them that somebody may use as a password. For example,
    `li.lei@example.org` has the parts `li` and `lei`, and a long number also gives its last six digits."""
    parts = set()
    for each in filter(None, own):
        lowered = each.casefold()
        # leave out the part after the @ of an email address, because it is not about the person
        words = re.split(r"[\W_]+", lowered.partition("@")[0])
        parts |= {lowered, *words, *(word[-6:] for word in words if word[:6].isdecimal())}
        # add the date of birth, which an ID number contains (GB 11643)
        parts |= {word[6:14] for word in words if len(word) == 18}
    return sorted((part for part in parts if len(part) >= 2), key=len, reverse=True)


def _broken_rule(password: str, own: list[str]) -> tuple[str, object] | None:
    if len(password) < MIN_LENGTH:
        return ("minLength", MIN_LENGTH)
    if len(password) > MAX_PASSWORD:
        return ("maxLength", MAX_PASSWORD)
    if len(_without(password.casefold(), own)) < min(MIN_LENGTH, len(password.casefold())):
        return ("password", "own")
    if _score(password, own) < MIN_SCORE:
        return ("password", "common")
    return None


def _score(password: str, own: list[str]) -> int:
    # import zxcvbn only here, because its lists of words take 13 MB. A process that only signs people in does not need
    # them
    from zxcvbn import zxcvbn

    return int(zxcvbn(password[:_ESTIMATED], own)["score"])


def _without(password: str, own: list[str]) -> str:
    for part in own:
        if len(part) >= _SHORTEST_PART or not part.isascii():
            password = password.replace(part, "")
    return password

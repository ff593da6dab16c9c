"""The rules of letters: who prints them, how they are numbered, and why they may come back."""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import Final

from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotPermitted

PRINTING: Final = "printing"
PRINTED: Final = "printed"
"""Why a letter is not posted yet: `PRINTING` means that it waits to be printed, and `PRINTED` that it waits to be
posted."""

CAME_BACK: Final = ("moved", "unknown", "address", "refused", "unclaimed")
"""The reasons why the post could not deliver a letter. An officer chooses the one that the post has written on the
letter."""

MAX_BATCH_SIZE: Final = 100
"""How many letters can be printed together in one batch."""

_NUMBER: Final = re.compile("[0-9a-f]{12}")


@dataclass(frozen=True, slots=True)
class Office:
    """The place where an officer works. It decides which letters they print: those of the `department`, and if there is
    a `hall`, only those of its region."""

    department: str
    hall: str | None


def office_of(actor: Actor) -> Office:
    """Return the department and the hall where an officer works. Only officers may print letters, because they know the
    department's cases anyway. Raise `NotPermitted` for everybody else."""
    if not actor.has_role("officer") or actor.department is None or actor.act is not None:
        raise NotPermitted("print_letters")
    return Office(actor.department, actor.hall)


def number_of(delivery: str) -> str:
    """Return the number that is printed on a letter: `3F2A-91BC-4D07`. If the letter comes back, an officer types it
    in, and the delivery is found."""
    digits = delivery.replace("-", "")[:12].upper()
    return "-".join(digits[start : start + 4] for start in (0, 4, 8))


def range_of(number: str) -> tuple[str, str] | None:
    """Return the lowest and the highest id that the delivery with this letter number can have. Return None if the text
    is no such number."""
    digits = "".join(character for character in number.lower() if character.isalnum())
    return (digits + "0" * 20, digits + "f" * 20) if _NUMBER.fullmatch(digits) else None

"""The columns with free text. A value is in `encrypted_<name>`. The column `<name>` is empty once upgraded.

Published messages stay plain. Two other values stay plain because SQL groups by them: the counter that a rater names,
and the keyword under which similar comments are grouped.
"""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final


@dataclass(frozen=True, slots=True)
class TextTable:
    name: str
    primary_key: tuple[str, ...]
    columns: tuple[str, ...]

    def get_key(self, row: object) -> tuple[object, ...]:
        return tuple(getattr(row, name) for name in self.primary_key)

    def bind_to(self, column: str, key: Sequence[object]) -> bytes:
        """Return the associated data of a value, so that it cannot be decrypted in another row or column."""
        return json.dumps([self.name, column, *key], default=str).encode()


CASE_RATINGS: Final = TextTable("ratings", ("number",), ("comment",))
ENCOUNTER_RATINGS: Final = TextTable("encounter_ratings", ("number", "encounter"), ("comment",))
PENDING_RATINGS: Final = TextTable("waiting_ratings", ("id",), ("comment",))
ANONYMOUS_RATINGS: Final = TextTable("anonymous_ratings", ("id",), ("comment",))
ENTRIES: Final = TextTable("matter_entries", ("matter", "sequence"), ("text",))
# A plain request digest would confirm a guess of the text. It is encrypted, because an HMAC could not be rotated.
MESSAGES: Final = TextTable("messages", ("id",), ("latitude", "longitude", "address", "competent", "request"))
GROUPS: Final = TextTable("said_groups", ("month", "department", "area", "about", "topic"), ("sentences",))

ALL: Final = (ENTRIES, MESSAGES, PENDING_RATINGS, ANONYMOUS_RATINGS, CASE_RATINGS, ENCOUNTER_RATINGS, GROUPS)


def choose_rating_table(number: str | None, encounter: int | None) -> TextTable:
    if number is None:
        return ANONYMOUS_RATINGS
    return CASE_RATINGS if encounter is None else ENCOUNTER_RATINGS

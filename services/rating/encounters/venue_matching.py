"""Finds the entries that may be the venue which somebody is about to add.

Only the same name at the same address is certainly the same venue. Similarity decides nothing: it chooses the entries
about which the officer is asked.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Final

from chassis.formats.spreadsheets.cells import word
from services.rating.encounters.venues import Venue

MAX_SIMILAR: Final = 5

_NUMBER: Final = re.compile(r"[0-9]+|(?<=第)[一二三四五六七八九十]+")
_TO_DIGITS: Final = str.maketrans("一二三四五六七八九", "123456789")


@dataclass(frozen=True, slots=True)
class _Spelling:
    venue: Venue
    name: str
    letters: frozenset[str]
    township: str
    address: str

    @property
    def group(self) -> tuple[str, ...]:
        """Venues in different districts, or with different numbers in their names, are different venues."""
        return self.venue.region, *_NUMBER.findall(self.name)


class KnownVenues:
    """The officer's venues. An entry that was merged away is given with the id of the one that has taken it in."""

    def __init__(self, venues: Iterable[Venue]) -> None:
        self._groups: dict[tuple[str, ...], list[_Spelling]] = defaultdict(list)
        for venue in venues:
            self.add(venue)

    def add(self, venue: Venue) -> None:
        spelling = _spell(venue)
        self._groups[spelling.group].append(spelling)

    def find_same(self, venue: Venue) -> Venue | None:
        new = _spell(venue)
        for known in self._groups[new.group]:
            is_same_spot = (known.township, known.address, known.venue.hall) == (new.township, new.address, venue.hall)
            if known.name == new.name and is_same_spot:
                return known.venue
        return None

    def list_similar(self, venue: Venue) -> list[Venue]:
        """List the most similar venues, the closest first."""
        new = _spell(venue)
        similar: dict[str, _Spelling] = {}
        for known in self._groups[new.group]:
            if _are_names_similar(new, known) and _may_be_one_township(new.township, known.township):
                similar.setdefault(known.venue.id, known)
        ranked = sorted(similar.values(), key=lambda known: len(known.letters ^ new.letters))
        return [known.venue for known in ranked[:MAX_SIMILAR]]


def _spell(venue: Venue) -> _Spelling:
    name = _NUMBER.sub(lambda number: number[0].translate(_TO_DIGITS), _keep_letters(venue.name["zh-Hans"]))
    return _Spelling(venue, name, frozenset(name), _keep_letters(venue.township_name), _keep_letters(venue.address))


def _keep_letters(text: str) -> str:
    return "".join(filter(str.isalnum, word(text)))


def _are_names_similar(one: _Spelling, other: _Spelling) -> bool:
    """Whether the longer name has the whole shorter one in it, in order. One character may be wrong."""
    if len(one.name) > len(other.name):
        one, other = other, one
    if len(one.letters - other.letters) > 1:
        return False
    if _is_within(one.name, other.name):
        return True
    shortened = (one.name[:at] + one.name[at + 1 :] for at in range(len(one.name)))
    return any(name and _is_within(name, other.name) for name in shortened)


def _is_within(shorter: str, longer: str) -> bool:
    rest = iter(longer)
    return all(letter in rest for letter in shorter)


def _may_be_one_township(one: str, other: str) -> bool:
    """An unknown township is empty, so it may be any."""
    return one in other or other in one

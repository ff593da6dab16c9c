"""Reads the words that help to distinguish names from other text (`words.yaml`)."""

from __future__ import annotations

from pathlib import Path
from typing import Final

from chassis.util.yaml_files import read_shipped

_WORDS: Final = {name: text.split() for name, text in read_shipped(Path(__file__).with_name("words.yaml")).items()}


def _words(name: str) -> frozenset[str]:
    return frozenset(_WORDS[name])


def _characters(name: str) -> frozenset[str]:
    return frozenset("".join(_WORDS[name]))


SURNAMES: Final = _characters("surnames")
SURNAMES_OF_TWO: Final = _words("surnames_of_two")
ALSO_WORDS: Final = _characters("also_words")
OFTEN_SURNAMES: Final = _characters("often_surnames")
FREQUENT_SURNAMES: Final = _characters("frequent_surnames")
NO_GIVEN_NAMES: Final = _characters("no_given_names")
IN_GIVEN_NAMES: Final = _characters("in_given_names")
BETWEEN: Final = _characters("between")
USUAL: Final = BETWEEN | _characters("usual")
NICKNAMES: Final = _characters("nicknames")
TITLES: Final = _words("titles")
INTRODUCING: Final = _words("introducing")
RELATIONS: Final = _words("relations")
AFTER_PEOPLE: Final = _words("after_people")
NO_NAMES: Final = _words("no_names")
LATIN: Final = _words("latin")

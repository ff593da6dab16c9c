"""Topic keywords: finds everyday words in what people have written. The words are in `everyday_words.yaml`.

Some mean the same as a reason that people can tick in the form for rating. `排队` and `queue` count like `long-wait`.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any, Final, NamedTuple

from chassis.util import yaml_files

_SENTENCE: Final = re.compile(r"[^。！？!?；;\n]+[。！？!?]*")
_PART: Final = re.compile(r"[^，,、]+[，,、]*")
_MAX_LENGTH: Final = 80


class Keywords(NamedTuple):
    """The everyday words.

    - `topics`: the topic of each form of a word. It is empty for words of praise
    - `pattern`: finds these forms in a text
    - `names`: how pages name a topic that is not a reason in the form for rating, in each language
    - `vague`: nouns that do not say what should be better
    - `vague_in_searches`: further nouns that do not say what people look for
    """

    topics: Mapping[str, str]
    pattern: re.Pattern[str]
    names: Mapping[str, Mapping[str, str]]
    vague: frozenset[str]
    vague_in_searches: frozenset[str]


@cache
def keywords() -> Keywords:
    read: dict[str, Any] = yaml_files.read_shipped(Path(__file__).parent / "everyday_words.yaml")
    lists = {**read["reasons"], **{topic: word["forms"] for topic, word in read["words"].items()}}
    topics = dict.fromkeys(read["fine"], "") | {form: topic for topic, forms in lists.items() for form in forms}
    # of two words that begin at the same offset, the longer one counts
    forms = "|".join(_pattern_of(form) for form in sorted(topics, key=len, reverse=True))
    names = {topic: word["name"] for topic, word in read["words"].items()}
    return Keywords(topics, re.compile(forms), names, frozenset(read["vague"]), frozenset(read["vague_in_searches"]))


def topics_in(text: str) -> dict[str, None]:
    """Return what a text is about, in the order in which it says so."""
    return dict.fromkeys(topic for topic in _found_in(text) if topic)


def has_praise(text: str) -> bool:
    return "" in _found_in(text)


def _found_in(text: str) -> list[str]:
    words = keywords()
    folded = unicodedata.normalize("NFKC", text).casefold()
    return [words.topics[match[0]] for match in words.pattern.finditer(folded)]


def sentences_of(text: str) -> list[str]:
    """Split a text at the ends of its sentences. A very long sentence is split at its commas, too, and what is still
    too long is cut off."""
    found: list[str] = []
    for match in _SENTENCE.finditer(text):
        parts = [match[0]] if len(match[0]) <= _MAX_LENGTH else _PART.findall(match[0])
        found += [part for each in parts if (part := each.strip(" ，,、\r\t"))]
    return [part if len(part) <= _MAX_LENGTH else f"{part[:_MAX_LENGTH]}…" for part in found]


def _pattern_of(form: str) -> str:
    # a Chinese character is no part of an English word, although people write no blank between them
    return rf"(?a:\b{re.escape(form)}\b)" if form.isascii() else re.escape(form)

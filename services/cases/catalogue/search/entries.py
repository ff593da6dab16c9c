"""The searchable texts of an item. They are prepared once for each version."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any, Final

from chassis.domain.service_referrals import ServiceReferral
from services.cases.catalogue.search.intents import EVERY_ACT, acts_in
from services.cases.catalogue.search.item_synonyms import synonyms_of
from services.cases.catalogue.search.tokenizer import fold, fold_code, initials, is_chinese, syllables

NAME: Final = 1.0
KEYWORD: Final = 0.9
MAIN_ITEM: Final = 0.4
SUMMARY: Final = 0.35
DEPARTMENT: Final = 0.3

ALL_AT_ONCE: Final = 1.25
DONE_HERE: Final = 1.2
HELPS: Final = 1.1
"""Factors that raise the score of an entry if people can do more with it than go to an office.

`ALL_AT_ONCE` is for items with one form for several services, `DONE_HERE` for other items with a form, and `HELPS` for
referrals to other offices, which have a phone number.
"""

_LEVELS: Final = ("village", "township", "county", "municipal", "provincial", "national")


@dataclass(frozen=True, slots=True)
class Text:
    """A searchable text: as written, as folded for comparison, and with its weight in the ranking."""

    written: str
    folded: str
    weight: float


@dataclass(frozen=True, slots=True)
class Spoken:
    """The pinyin of a name or keyword.

    `joined` has all syllables in one word, and `starts` are the positions in it where syllables begin.
    """

    text: Text
    joined: str
    starts: tuple[int, ...]
    initials: str


@dataclass(frozen=True, slots=True)
class Entry:
    code: str
    texts: tuple[Text, ...]
    spoken: tuple[Spoken, ...]
    is_online: bool
    use: float
    nearness: int
    """The administrative level of the item. A lower number is nearer to the citizen."""
    length: int
    acts: frozenset[str]
    """What people can do here besides getting something new, see `acts`."""


def entry_of(description: Mapping[str, Any]) -> Entry:
    texts = tuple(dict.fromkeys(_texts(description)))
    return Entry(
        code=description["code"],
        texts=texts,
        spoken=_all_spoken(texts),
        is_online=bool(description["online"]),
        use=(ALL_AT_ONCE if "parts" in description else DONE_HERE) if description["online"] else 1.0,
        nearness=_LEVELS.index(description["level"]),
        length=len(description["name"]["zh-Hans"]),
        acts=acts_in(" ".join([*(text.folded for text in texts), *_questions(description)])),
    )


def entry_of_referral(referral: ServiceReferral) -> Entry:
    """Return the entry of a referral: a service that another office handles. An item that matches equally well is
    ranked before it. The entry offers every act, such as replacing or changing, because the office handles the whole
    service."""
    texts = [*_folded(referral.name, NAME), *(Text(word, fold(word), KEYWORD) for word in referral.words)]
    texts += _folded(referral.office or {}, DEPARTMENT)
    name = referral.name["zh-Hans"]
    return Entry(referral.code, tuple(texts), _all_spoken(texts), False, HELPS, len(_LEVELS), len(name), EVERY_ACT)


def _questions(description: Mapping[str, Any]) -> Iterator[str]:
    return (fold(each["question"].get("zh-Hans", "")) for each in description.get("questions", ()))


def _texts(description: Mapping[str, Any]) -> Iterator[Text]:
    yield from _folded(description["name"], NAME)
    for code in filter(None, (description["code"], description.get("official_code"))):
        yield Text(code, fold_code(code), NAME)
    for words in description.get("keywords", {}).values():
        for word in words:
            yield Text(word, fold(word), KEYWORD)
    for word in synonyms_of(description["name"]["zh-Hans"]):
        yield Text(word, fold(word), KEYWORD)
    yield from _folded(description.get("main_item", {}), MAIN_ITEM)
    yield from _folded(description.get("summary", {}), SUMMARY)
    yield from _folded(description.get("department_name", {}), DEPARTMENT)


def _folded(text: Mapping[str, str], weight: float) -> Iterator[Text]:
    """Yield the text in each language, but equal texts only once.

    Folding turns traditional into simplified characters. So a Chinese text is yielded twice only if its words differ
    between the two scripts.
    """
    seen = set()
    for language in ("zh-Hans", "zh-Hant", "en"):
        folded = fold(text.get(language, ""))
        if folded and folded not in seen:
            seen.add(folded)
            yield Text(text[language], folded, weight)


def _all_spoken(texts: Iterable[Text]) -> tuple[Spoken, ...]:
    return tuple(_spoken(text) for text in texts if text.weight >= KEYWORD and is_chinese(text.folded))


def _spoken(text: Text) -> Spoken:
    spoken = syllables(text.folded.replace(" ", ""))
    starts, offset = [], 0
    for syllable in spoken:
        starts.append(offset)
        offset += len(syllable)
    return Spoken(text, "".join(spoken), tuple(starts), initials(spoken))

"""The searchable texts of an item."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from typing import Any, Final

from chassis.domain.service_referrals import ServiceReferral
from chassis.util.search_tokenizer import (
    fold,
    fold_code,
    initials,
    is_chinese,
    syllables,
    without_question_words,
)
from services.cases.catalogue.search.intents import EVERY_ACT, acts_in, variants_in
from services.cases.catalogue.search.item_synonyms import everyday_names, synonyms_of
from services.cases.catalogue.search.query_synonyms import CHILD, pieces
from services.cases.catalogue.search.situation_subjects import find_subjects
from services.cases.catalogue.themes import themes_of

NAME: Final = 1.0
KEYWORD: Final = 0.9
MAIN_ITEM: Final = 0.4
SUMMARY: Final = 0.35
SITUATION: Final = 0.35
DEPARTMENT: Final = 0.3

ALL_AT_ONCE: Final = 1.25
DONE_HERE: Final = 1.2
HELPS: Final = 1.1
"""Factors that raise the score of an entry if people can do more with it than go to an office.

`ALL_AT_ONCE` is for items with one form for several services, `DONE_HERE` for other items with their own form, and
`HELPS` for referrals to other offices, which have a phone number.
"""

_PERSON_OF_THEME: Final = {"old-age": "老人", "child": "孩子", "school-start": "孩子"}
"""People say whom they need a service for (老人吃饭), although its name does not (社区助餐)."""

_APPLY: Final = re.compile("申[请领办]|^办")
_REMARK: Final = re.compile("[(（][^()（）]*[)）]")
LEVELS: Final = ("village", "township", "county", "municipal", "provincial", "national")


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
    is_curated: bool = True
    """Whether somebody wrote it for this platform, unlike the items of an official list."""
    names: tuple[str, ...] = ()
    """What people may call it, folded (`name_match`)."""
    variants: frozenset[str] = frozenset()
    is_done_here: bool = False
    """Whether it is curated and leads to a form or page of this platform."""
    is_for_children: bool = False
    """Whether it is curated, and its name says that it is only for children."""

    @property
    def precedence(self) -> tuple[bool, int, int]:
        """The order of entries that match equally well."""
        return not self.is_online, self.nearness, self.length


def entry_of(description: Mapping[str, Any], siblings: Iterable[Mapping[str, Any]] = ()) -> Entry:
    """Return the entry of an item. It is also found by the words that only its `siblings` have."""
    differing = (
        each for each in siblings if any(each.get(key) != description.get(key) for key in ("name", "keywords"))
    )
    worded = (description, *differing)
    texts = tuple(dict.fromkeys(text for each in worded for text in _texts(each)))
    is_curated = description["online"] and "generated" not in description
    name = fold(_REMARK.sub("", description["name"]["zh-Hans"]))
    keywords = (without_question_words(fold(word)) for word in description.get("keywords", {}).get("zh-Hans", ()))
    # some lists have pieces of the name, or several words in one, as their everyday words
    words = (word for word in keywords if _APPLY.sub("", word) not in texts[0].folded and " " not in word)
    # a variant such as 参保人员死亡情形 does not say what it is about, but its main item does
    main = fold(description.get("main_item", {}).get("zh-Hans", ""))
    subject = [main] if len(set(main) - set(name)) > len(main) / 2 else []
    situations = _situations(description)
    unnamed = [word for word in find_subjects([each.folded for each in situations]) if word not in name]
    texts += (*situations, *(Text(word, word, KEYWORD) for word in unnamed))
    subject += [word + name for word in unnamed]
    return Entry(
        code=description["code"],
        texts=texts,
        spoken=_all_spoken(texts),
        is_online=bool(description["online"]),
        use=(ALL_AT_ONCE if "parts" in description else DONE_HERE) if is_curated else 1.0,
        nearness=LEVELS.index(description["level"]),
        length=len(description["name"]["zh-Hans"]),
        # a main item names the acts of all its variants
        acts=acts_in(
            " ".join([*(each.folded for each in texts if each.weight != MAIN_ITEM), *_questions(description)])
        ),
        is_curated=is_curated,
        is_done_here=is_curated,
        is_for_children=is_curated and any(piece.meaning == CHILD for piece in pieces(name)),
        names=(name, *subject, *everyday_names(name), *(() if is_curated else words)),
        variants=variants_in(texts[0].folded),
    )


def entry_of_referral(referral: ServiceReferral) -> Entry:
    """Return the entry of a referral: a service that another office handles. An item that matches equally well is
    ranked before it. The entry offers every act, such as replacing or changing, because the office handles the whole
    service."""
    texts = [*_folded(referral.name, NAME), *(Text(word, fold(word), KEYWORD) for word in referral.words)]
    texts += _folded(referral.office or {}, DEPARTMENT)
    name = referral.name["zh-Hans"]
    entry = Entry(referral.code, tuple(texts), _all_spoken(texts), False, HELPS, len(LEVELS), len(name), EVERY_ACT)
    return replace(entry, is_done_here=referral.page is not None)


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
    for theme in themes_of(description):
        if person := _PERSON_OF_THEME.get(theme):
            yield Text(person, person, SUMMARY)
    yield from _folded(description.get("main_item", {}), MAIN_ITEM)
    yield from _folded(description.get("summary", {}), SUMMARY)
    yield from _folded(description.get("department_name", {}), DEPARTMENT)


def _situations(description: Mapping[str, Any]) -> list[Text]:
    names = [situation["name"]["zh-Hans"] for situation in description.get("situations", ())]
    return [Text(name, fold(name), SITUATION) for name in names]


def _folded(text: Mapping[str, str], weight: float) -> Iterator[Text]:
    """Yield the text in each language, but equal texts only once.

    Folding turns traditional into simplified characters. So a Chinese text is yielded twice only if its words differ
    between the two scripts.
    """
    seen = set()
    for written in dict.fromkeys(text.get(language, "") for language in ("zh-Hans", "zh-Hant", "en")):
        folded = fold(written)
        if folded and folded not in seen:
            seen.add(folded)
            yield Text(written, folded, weight)


def _all_spoken(texts: Iterable[Text]) -> tuple[Spoken, ...]:
    return tuple(_spoken(text) for text in texts if text.weight >= KEYWORD and is_chinese(text.folded))


def _spoken(text: Text) -> Spoken:
    spoken = syllables(text.folded.replace(" ", ""))
    starts, offset = [], 0
    for syllable in spoken:
        starts.append(offset)
        offset += len(syllable)
    return Spoken(text, "".join(spoken), tuple(starts), initials(spoken))

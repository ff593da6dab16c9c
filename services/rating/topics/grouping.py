"""Groups people's feedback by topic. This module uses no database.

A group needs a number of different people. Somebody who writes ten times is one of them. Nobody knows who has rated
anonymously, so each of these ratings counts as one person, but several with the same long text count once.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Final, NamedTuple

from chassis.domain.masking import HIDDEN
from chassis.domain.topic_keywords import has_praise, keywords, sentences_of, topics_in
from onehall.contracts.regions import significant

RATINGS, MESSAGES = "ratings", "messages"

MIN_PEOPLE: Final = 5
"""How many different people have to say the same before it is shown."""
MAX_SENTENCES: Final = 3

_GOOD_LENGTH: Final = 20
"""The ideal length of a sentence that is shown: long enough to say something, and short enough to be read quickly."""
_SAME_WORDS: Final = 20
"""Equal texts of this length or more count as one person's, because nobody else writes them by chance."""


@dataclass(frozen=True, slots=True)
class Feedback:
    """One piece of feedback: a rating or a message.

    - `id`: that of the rating or message.
    - `person`: the account, or None for an anonymous rating.
    - `text`: what they have written, if anything. It never leaves this module.
    - `masked`: the same text without names, or None if it cannot be shown.
    - `nouns`: those in the text, in simplified characters.
    """

    id: str
    about: str
    department: str
    region: str
    person: str | None = None
    reasons: tuple[str, ...] = ()
    text: str | None = None
    masked: str | None = None
    nouns: tuple[str, ...] = ()


class Scope(NamedTuple):
    """The department and the area whose ratings or messages a group contains. The area is the beginning of the codes of
    its regions, and empty for all. An empty department stands for all departments together."""

    department: str
    area: str
    about: str


@dataclass(frozen=True, slots=True)
class Group:
    """What many people have said about the same `topic`. The topic is a reason that can be ticked, a key of
    `everyday_words.yaml`, or a noun.

    `is_listed` is false for a noun if most of these people are in a larger group already. Its number of people is still
    used for comparisons with other months.
    """

    scope: Scope
    topic: str
    people: int
    is_listed: bool
    sentences: tuple[str, ...]
    member_ids: tuple[str, ...]


class _Voice(NamedTuple):
    """What one rating or message says about each topic: a sentence that can be shown, or None. `nouns` has the same for
    a text that is about no topic that we know."""

    person: str
    id: str
    topics: Mapping[str, str | None]
    nouns: Mapping[str, str | None]


def group(feedback: Iterable[Feedback], min_people: int = MIN_PEOPLE) -> list[Group]:
    """Return what at least `min_people` people have said, for each department, and for each area in which it works."""
    scopes: dict[Scope, list[_Voice]] = defaultdict(list)
    everywhere: dict[tuple[str, str], list[_Voice]] = defaultdict(list)
    for each in feedback:
        voice = _voice_of(each)
        scopes[Scope("", "", each.about)].append(voice)
        for area in _areas_of(each.region):
            scopes[Scope(each.department, area, each.about)].append(voice)
        if not each.region:
            everywhere[each.department, each.about].append(voice)
    found: list[Group] = []
    for scope, voices in scopes.items():
        # what has no region belongs to the whole department, so each of its offices sees it
        # (`chassis.domain.region_filter`)
        shared = everywhere[scope.department, scope.about] if scope.area else []
        found += _groups_of(scope, [*voices, *shared], min_people)
    return found


def _areas_of(region: str) -> list[str]:
    whole = significant(region) if region else ""
    return ["", *(whole[:length] for length in range(2, len(whole) + 1, 2))]


def _groups_of(scope: Scope, voices: Iterable[_Voice], min_people: int) -> Iterator[Group]:
    topics: dict[str, list[_Voice]] = defaultdict(list)
    nouns: dict[str, list[_Voice]] = defaultdict(list)
    for voice in voices:
        for topic in voice.topics:
            topics[topic].append(voice)
        for noun in voice.nouns:
            nouns[noun].append(voice)
    for topic, those in topics.items():
        people = {voice.person for voice in those}
        if len(people) >= min_people:
            yield _group(scope, topic, len(people), [(voice, voice.topics[topic]) for voice in those], is_listed=True)
    heard: set[str] = set()
    for noun, those in sorted(nouns.items(), key=lambda found: (-len({voice.person for voice in found[1]}), found[0])):
        people = {voice.person for voice in those}
        if len(people) >= min_people:
            is_new = 2 * len(people & heard) < len(people)
            heard |= people if is_new else set()
            yield _group(scope, noun, len(people), [(voice, voice.nouns[noun]) for voice in those], is_listed=is_new)


def _group(
    scope: Scope, topic: str, people: int, voices: Sequence[tuple[_Voice, str | None]], *, is_listed: bool
) -> Group:
    sentences: dict[str, str] = {}
    for sentence, person in sorted(((text, voice.person) for voice, text in voices if text), key=_by_worth):
        if sentence not in sentences.values():
            sentences.setdefault(person, sentence)
    ids = tuple(voice.id for voice, _ in voices)
    return Group(scope, topic, people, is_listed, tuple(sentences.values())[:MAX_SENTENCES], ids)


def _by_worth(found: tuple[str, str]) -> tuple[bool, int, str]:
    """Return the key by which the best sentences come first: those without hidden parts, and with a length near
    `_GOOD_LENGTH`."""
    sentence = found[0]
    return HIDDEN in sentence, abs(len(sentence) - _GOOD_LENGTH), sentence


def _voice_of(feedback: Feedback) -> _Voice:
    written = topics_in(feedback.text or "")
    sentences = sentences_of(feedback.masked or "")
    topics: dict[str, str | None] = {
        topic: next((sentence for sentence in sentences if topic in topics_in(sentence)), None) for topic in written
    }
    # if somebody has ticked a reason, and writes of nothing else that we know, their text probably explains it
    about_ticked = None if written else next((each for each in sentences if not has_praise(each)), None)
    topics = dict.fromkeys(feedback.reasons, about_ticked) | topics
    nouns = () if written else sorted(set(feedback.nouns) - keywords().vague)
    return _Voice(
        _person_of(feedback),
        feedback.id,
        topics,
        {noun: next((sentence for sentence in sentences if noun in sentence), None) for noun in nouns},
    )


def _person_of(feedback: Feedback) -> str:
    if feedback.person is not None:
        return f"account {feedback.person}"
    text = " ".join((feedback.text or "").casefold().split())
    return f"text {text}" if len(text) >= _SAME_WORDS else f"rating {feedback.id}"

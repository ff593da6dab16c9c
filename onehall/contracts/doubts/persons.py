"""Plausibility checks that compare what a form says about people: their identity numbers, birthdays, sexes and names.

A citizen identity number contains the day of birth, and its last digit but one is odd for men (GB 11643-1999).
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from itertools import combinations
from typing import Any, Final

from onehall.contracts import id_numbers, typed
from onehall.contracts.doubts.doubt import Doubt
from onehall.contracts.identity_documents import ID_NUMBER, birth_date, spelled
from onehall.contracts.questions import kind_of

FEMALE, MALE = "female", "male"

YOUNGEST: Final = 12
"""How many years older a parent is at least. Younger parents are so rare that a typing error is more likely."""
TOO_OLD: Final = range(80, 120)
"""The ages at which nobody gives birth any more. The oldest known mother was 74. Higher ages are not included: people
in demo data have them, so that their ID numbers belong to no real person."""

_FACTS: Final[Mapping[str, str]] = {"name": "name", "id-number": "id_number", "birth-date": "birth_date", "sex": "sex"}
"""Maps facts about the applicant (`x-known`) to the fields of `Person`."""


@dataclass(frozen=True, slots=True)
class Person:
    """Somebody whom a form asks about. `name`, `id_number`, `birth_date` and `sex` are names of fields, or empty.

    `is_always` is the sex that this person must have, such as a mother's. `older_than` is the code of another person in
    the form, who is a generation younger. `is_applicant` says that the dates of the form are about this person.
    """

    code: str
    name: str = ""
    id_number: str = ""
    birth_date: str = ""
    sex: str = ""
    is_always: str = ""
    older_than: str = ""
    is_applicant: bool = False


def persons_in(item: Mapping[str, Any]) -> list[Person]:
    """Return the people whom a form asks about: those that the item declares (`persons`), and the applicant, if the
    facts about them (`x-known`) belong to none of these."""
    marked = {field.get("x-known"): name for name, field in item["form"]["properties"].items()}
    own_number = marked.get("id-number", "")
    declared = [
        Person(
            code,
            **{
                key: declaration[key]
                for key in ("name", "id_number", "birth_date", "sex", "older_than")
                if key in declaration
            },
            is_always=declaration.get("is", ""),
            is_applicant=bool(own_number) and declaration.get("id_number") == own_number,
        )
        for code, declaration in item.get("persons", {}).items()
    ]
    taken = {name for each in declared for name in (each.name, each.id_number, each.birth_date, each.sex)}
    own = {key: marked[fact] for fact, key in _FACTS.items() if fact in marked and marked[fact] not in taken}
    return [*declared, Person("", **own, is_applicant=True)] if own else declared


def find_in_rows(properties: Mapping[str, Any], answers: Mapping[str, Any]) -> Iterator[Doubt]:
    """Yield a warning for an ID number that an earlier row of a flattened form has in the same column."""
    first: dict[tuple[str, str, str], str] = {}
    for key, field in properties.items():
        if "-" in key and kind_of(field) == "id-number" and answers.get(key):
            group, *_, column = key.split("-")
            if (other := first.setdefault((group, column, str(answers[key])), key)) != key:
                yield Doubt(key, "same-number", other)


@dataclass(frozen=True, slots=True)
class _Known:
    """What the answers say about a person. `born` and `sex` come from the identity number."""

    person: Person
    name: str
    number: str
    born: date | None
    sex: str
    stated_born: date | None


def find(properties: Mapping[str, Any], answers: Mapping[str, Any], everybody: Iterable[Person]) -> Iterator[Doubt]:
    known = [_known(each, properties, answers) for each in everybody]
    for one, other in combinations(known, 2):
        if _cannot_be_one(one.person, other.person):
            yield from _mixed_up(one, other)
    for each in known:
        yield from _contradicting(each, answers)
    for each in known:
        younger = next((other for other in known if other.person.code == each.person.older_than), None)
        if younger and each.person.older_than:
            yield from _too_young(each, younger)
    yield from _before_birth(known, properties, answers)


def _known(person: Person, properties: Mapping[str, Any], answers: Mapping[str, Any]) -> _Known:
    number = answers.get(person.id_number)
    kind = answers.get(properties.get(person.id_number, {}).get("x-document"), ID_NUMBER)
    is_one = isinstance(number, str) and isinstance(kind, str) and spelled(kind, number) == number
    text = number if is_one and isinstance(number, str) else ""
    sex = id_numbers.sex(text) if text and kind == ID_NUMBER else ""
    born = birth_date(kind, text) if text else None
    name = answers.get(person.name)
    stated_born = _day(answers.get(person.birth_date))
    return _Known(person, _compared(name) if isinstance(name, str) else "", text, born, sex, stated_born)


def _cannot_be_one(one: Person, other: Person) -> bool:
    """Whether two people in a form cannot be the same person: a mother and a father, or a parent and the child. The
    applicant may be any of the others."""
    is_elder = (other.code and one.older_than == other.code) or (one.code and other.older_than == one.code)
    return bool(is_elder or (one.is_always and other.is_always and one.is_always != other.is_always))


def _mixed_up(one: _Known, other: _Known) -> Iterator[Doubt]:
    if one.number and one.number == other.number:
        yield Doubt(other.person.id_number, "same-number", one.person.id_number)
    if one.name and one.name == other.name:
        yield Doubt(other.person.name, "same-name", one.person.name)


def _contradicting(known: _Known, answers: Mapping[str, Any]) -> Iterator[Doubt]:
    """Yield a warning if a person's ID number does not fit their sex, and one if it does not fit their day of birth."""
    person = known.person
    stated_sex = person.is_always or answers.get(person.sex)
    if known.sex and stated_sex in (FEMALE, MALE) and stated_sex != known.sex:
        yield Doubt(person.id_number, f"is-{known.sex}")
    if known.born and known.stated_born and known.born != known.stated_born:
        yield Doubt(person.birth_date, "birth-date", person.id_number, known.born.isoformat())


def _too_young(elder: _Known, younger: _Known) -> Iterator[Doubt]:
    born, its_birth = elder.born or elder.stated_born, younger.stated_born or younger.born
    if born is None or its_birth is None:
        return
    field = elder.person.id_number if elder.born else elder.person.birth_date
    other = younger.person.birth_date if younger.stated_born else younger.person.id_number
    age = its_birth.year - born.year - ((its_birth.month, its_birth.day) < (born.month, born.day))
    if born >= its_birth:
        yield Doubt(field, "born-later", other)
    elif age < YOUNGEST or (age in TOO_OLD and elder.person.is_always == FEMALE):
        yield Doubt(field, "age", other, str(age))


def _before_birth(
    known: Sequence[_Known], properties: Mapping[str, Any], answers: Mapping[str, Any]
) -> Iterator[Doubt]:
    birthdays = {each.person.birth_date for each in known}
    for each in known:
        born = each.born or each.stated_born
        if not (each.person.is_applicant and born):
            continue
        for name, field in properties.items():
            # a row is about somebody or something else, such as a parent
            is_own_day = kind_of(field) == "date" and name not in birthdays and "-" not in name
            day = _day(answers.get(name)) if is_own_day else None
            if day and day < born:
                yield Doubt(name, "before-birth", each.person.id_number if each.born else each.person.birth_date)


def _day(answer: object) -> date | None:
    day = typed.day(answer) if isinstance(answer, str) else None
    return date.fromisoformat(day) if day else None


def _compared(name: str) -> str:
    return "".join(name.split()).casefold()

"""The ID numbers that an application has of other people than its applicant. Staff search for them."""

from __future__ import annotations

from services.cases.core.holdings import domain, questions
from services.cases.core.holdings.subject import Subject


def list_numbers(subject: Subject) -> list[str]:
    names = list(questions.list_other_questions(subject.item))
    if subject.is_somebody_else:
        names += questions.list_own_questions(subject.item)
    numbers = domain.list_numbers(names, subject.answers)
    for person in (subject.for_whom.person, subject.for_whom.officers_person):
        if person and (number := domain.normalize_number(person.id_number)):
            numbers.append(number)
    return list(dict.fromkeys(numbers))


def list_texts(subject: Subject) -> list[str]:
    return [make_text(number) for number in list_numbers(subject)]


def make_text(number: str) -> str:
    """With a holder's prefix, whoever is only named would seem to hold the case's licence."""
    return f"holder\0named\0{number}"

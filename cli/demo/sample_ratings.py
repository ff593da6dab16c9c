"""The ratings of the sample cases for `onehall demo year`: many good ones, and bad ones that are put right."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.responses.encounters import CaseEncounters
from cli.demo import texts
from cli.demo.sample_applications import Person
from cli.demo.sample_cases import DEPARTMENT, Staff
from services.cases.casework.progress.rateable_encounters import get_encounters
from services.cases.core.transaction import Transaction as CasesTransaction
from services.rating.encounters.coercion_flags import Origin
from services.rating.encounters.commands import rate_encounter
from services.rating.rectifications import commands as rectifications
from services.rating.rectifications.store import find_of_opinion
from services.rating.store import is_unrated
from services.rating.transaction import Transaction

BAD_SCORE: Final = 2
PRAISE: Final = (texts.NO_QUEUE, None, None, texts.WELL_EXPLAINED, None)

_IN_HISTORY: Final = text(
    """
    SELECT h.number, h.at, h.channel, applicant,
        CAST(CAST(body AS jsonb) #>> '{data,score}' AS integer) AS score
    FROM cases JOIN case_history AS h USING (number) JOIN outbox ON subject = h.number AND outbox.sequence = h.sequence
    WHERE applicant = ANY (:accounts) AND h.event = 'case.rated' ORDER BY h.number, h.sequence
    """
)
_KNOWN: Final = text("SELECT count(*) FROM ratings WHERE number = ANY (:numbers)")


@dataclass(frozen=True, slots=True)
class Rating:
    case: CaseEncounters
    """With its encounters, as `cases` describes it to `rating`."""
    person: Person
    score: int
    channel: str
    at: datetime


@dataclass(frozen=True, slots=True)
class _Complaint:
    comment: str
    answer: str
    remedy: str


_SENT_AROUND: Final = _Complaint(texts.SENT_AROUND, texts.SORRY, texts.PUT_RIGHT)
_TOO_SLOW: Final = _Complaint(texts.TOO_SLOW, texts.SORRY_FOR_DELAY, texts.DEPUTY_NAMED)


def plan(tx: CasesTransaction, people: Sequence[Person]) -> list[Rating]:
    """Return the ratings that the histories of these people's cases name."""
    by_account = {person.account: person for person in people}
    accounts = {"accounts": list(by_account)}
    ratings = []
    for row in tx.session.execute(_IN_HISTORY, accounts).all():
        person = by_account[row.applicant]
        case = get_encounters(replace(tx, actor=person.on(row.channel)), row.number)
        ratings.append(Rating(case, person, row.score, row.channel, row.at))
    return ratings


def are_invited(session: Session, ratings: Sequence[Rating]) -> bool:
    """Return whether `rating` has learnt that all these cases are closed."""
    numbers = [rating.case["number"] for rating in ratings]
    return bool(session.execute(_KNOWN, {"numbers": numbers}).scalar_one() == len(numbers))


def give(tx: Transaction, rating: Rating, staff: Staff, praise: str | None) -> None:
    """Give the rating, unless an earlier run has. Only the best score comes with `praise`."""
    if not is_unrated(tx.session, rating.case["number"]):
        return
    citizen = replace(tx, actor=rating.person.on(rating.channel), now=rating.at)
    if rating.score == BAD_SCORE:
        department = rating.case["department"]
        complaint = _SENT_AROUND if department == DEPARTMENT else _TOO_SLOW
        _rate(citizen, rating, complaint.comment)
        _put_right(citizen, replace(citizen, actor=staff.officers[department]), rating.case["number"], complaint)
    else:
        _rate(citizen, rating, praise if rating.score == 5 else None)


def _rate(citizen: Transaction, rating: Rating, comment: str | None) -> None:
    rate_encounter(citizen, rating.case, None, {"score": rating.score, "comment": comment}, Origin())


def _put_right(citizen: Transaction, officer: Transaction, number: str, complaint: _Complaint) -> None:
    rectification = find_of_opinion(officer.session, number, is_open=True)
    for action, note in (("verify", None), ("answer", complaint.answer), ("settle", complaint.remedy)):
        rectifications.act(officer, rectification, action, note, None)
    rectifications.act(citizen, rectification, "satisfied", None, None)

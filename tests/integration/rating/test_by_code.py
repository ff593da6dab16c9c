"""Somebody rates their case by the link in an email or by text message, without signing in. If the rating has their
name, they read the department's answer like anybody who was signed in."""

import uuid
from pathlib import Path

import pytest
from sqlalchemy import text

import services.rating
from chassis.runtime.service import ANONYMOUS
from onehall.contracts.actors import Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import NotFound
from onehall.contracts.events import ApplicantJoined
from services.rating.encounters import author_access
from services.rating.encounters import commands as encounters
from services.rating.rectifications import commands, queries
from tests.support.rating.encounters import Case
from tests.support.rating.transactions import rating_transaction

SUBMITTED, CLOSED = 1, 3
MIGRATION = Path(services.rating.__file__).parent / "migrations/versions/0018_raters.sql"


@pytest.fixture
def case(rating_database):
    return Case(rating_database, department=f"department-{uuid.uuid4()}")


def call(case, actor, use_case, *arguments):
    with case.database.transaction() as session:
        return use_case(rating_transaction(session, actor), *arguments)


def read(case, actor):
    return call(case, actor, queries.get_rectification_of_case, case.number)


def answer(case):
    officer = Actor("dan", "web", roles=("officer",), department=case.facts["department"])
    work = read(case, officer)["id"]
    for step in ("verify", "answer", "settle"):
        call(case, officer, commands.act, work, step, "We have hired somebody.", None)
    return work


def notified(case):
    """Return who is notified of each step of the work on a bad rating."""
    with case.database.transaction() as session:
        found = text("SELECT body FROM outbox WHERE body LIKE :number ORDER BY id")
        bodies = session.execute(found, {"number": f"%{case.number}%"}).scalars().all()
    events = [Envelope.from_json(body) for body in bodies]
    return [(event.type, event.data.applicant) for event in events if event.type.startswith("rectification.")]


@pytest.mark.parametrize("encounter", [SUBMITTED, CLOSED])
def test_the_answer_reaches_the_applicant(case, encounter):
    case.rate(encounter, 1, ANONYMOUS, is_by_code=True)
    work, citizen = answer(case), case.citizen
    assert "We have hired somebody." in [entry["text"] for entry in read(case, citizen)["history"]]
    assert notified(case) == [
        (f"rectification.{step}", citizen.subject) for step in ("opened", "verified", "answered", "settled")
    ]
    assert call(case, citizen, commands.act, work, "satisfied", None, None).outcome == "satisfied"


@pytest.mark.parametrize("encounter", [SUBMITTED, CLOSED])
def test_the_ratings_own_code_opens_the_answer_and_the_receipts_code_does_not(case, encounter):
    code = case.rate(encounter, 1, ANONYMOUS, is_by_code=True, comment="Three trips.")["code"]
    waiting = call(case, ANONYMOUS, author_access.get_rating_by_code, code)
    assert (waiting["comment"], waiting["answers"]) == ("Three trips.", [])
    assert waiting["answer_by"]
    answer(case)
    assert "We have hired somebody." in call(case, ANONYMOUS, author_access.get_rating_by_code, code)["answers"]
    assert {each["rating"] for each in case.listed(ANONYMOUS, is_by_code=True)} == {None}
    assert call(case, ANONYMOUS, author_access.reply, code, "satisfied")["actions"] == []
    assert read(case, case.citizen)["outcome"] == "satisfied"


def test_whoever_is_signed_in_as_somebody_else_rates_for_the_applicant(case):
    neighbour = Actor(str(uuid.uuid4()), "web")
    case.rate(CLOSED, 1, neighbour, is_by_code=True)
    assert read(case, case.citizen)["score"] == 1
    with pytest.raises(NotFound):
        read(case, neighbour)


def test_an_anonymous_rating_stays_anonymous(case):
    case.rate(CLOSED, 1, ANONYMOUS, is_by_code=True, is_anonymous=True)
    with pytest.raises(NotFound):
        read(case, case.citizen)
    assert notified(case) == []


def test_it_moves_with_the_case_to_another_account_of_the_person(case):
    case.rate(CLOSED, 1, ANONYMOUS, is_by_code=True)
    previous, account = case.citizen.subject, Actor(str(uuid.uuid4()), "web")
    joined = ApplicantJoined(str(uuid.uuid4()), case.number, case.facts["item"], previous, account.subject)
    envelope = Envelope(str(uuid.uuid4()), 1, case.now, "web", "system", joined)
    with case.database.transaction() as session:
        encounters.join_applicant(session, envelope)
    assert read(case, account)["score"] == 1


def test_migration_backfills_authors(case):
    case.rate(CLOSED, 1, ANONYMOUS, is_by_code=True)
    forget = text("UPDATE matters SET asker = NULL WHERE number = :number")
    with case.database.transaction() as session:
        session.execute(forget, {"number": case.number})
        session.connection.cursor().execute(MIGRATION.read_text())
        session.execute(text("DROP FUNCTION name_asker CASCADE"))
    assert read(case, case.citizen)["score"] == 1

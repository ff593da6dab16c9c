"""Pictures in ratings and messages over a real database: who sees them, and when they are deleted."""

import uuid
from datetime import timedelta

import pytest
from sqlalchemy import text

from chassis.runtime.service import ANONYMOUS
from onehall.contracts.actors import SYSTEM, Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted, TooManyAttempts
from services.rating.encounters import author_access
from services.rating.encounters.queries import list_anonymous_ratings
from services.rating.messages import actions, submission
from services.rating.pictures import commands, store
from services.rating.queries import get_picture
from services.rating.rectifications.queries import get_rectification_of_case
from tests.support.rating.encounters import MORNING, Case
from tests.support.rating.nightly_jobs import NIGHT, pass_night
from tests.support.rating.transactions import rating_transaction

SUBMITTED, CLOSED = 1, 3
RECEIVED = {"part": f"{0:012d}-{'ab' * 8}", "length": 1234, "sha256": "cd" * 32, "media_type": "image/jpeg"}


class Desk:
    """A department, its officer, and a case whose applicant was served."""

    def __init__(self, database):
        self.database = database
        self.department = f"department-{uuid.uuid4()}"
        self.case = Case(database, department=self.department)
        self.case.hear(SUBMITTED)
        self.case.hear(CLOSED)
        self.citizen = self.case.citizen
        self.officer = self.staff(self.department)

    @staticmethod
    def staff(department):
        return Actor(str(uuid.uuid4()), "web", roles=("officer",), department=department)

    def within(self, actor, work, *arguments, later=timedelta()):
        with self.database.transaction() as session:
            tx = rating_transaction(session, actor)
            return work(rating_transaction(session, actor, tx.now + later), *arguments)

    def send(self, actor=None):
        picture = self.within(actor or self.citizen, commands.begin)["id"]
        self.within(actor or self.citizen, commands.complete, picture, RECEIVED)
        return picture

    def see(self, actor, ticket_id, picture):
        return self.within(actor, get_picture, ticket_id, picture)["id"]

    def work(self, actor=None):
        return self.within(actor or self.officer, get_rectification_of_case, self.case.number)

    def rating(self, actor=None, sequence=CLOSED):
        return self.case.listed(actor)[sequence - 1]["rating"]

    def unused(self, later=timedelta()):
        return set(self.within(SYSTEM, commands.take_unused, later=later))


@pytest.fixture
def desk(rating_database):
    return Desk(rating_database)


def test_who_puts_it_right_and_the_author_see_the_pictures_of_a_bad_rating(desk):
    pictures = [desk.send(), desk.send()]
    desk.case.rate(CLOSED, 1, pictures=pictures)
    for reader in (desk.officer, desk.citizen):
        shown = desk.work(reader)
        assert shown["history"][0]["pictures"] == pictures
        assert desk.see(reader, shown["id"], pictures[0]) == pictures[0]
    strangers = (desk.staff("another"), Actor("somebody", "web"), Actor("clerk", "hall", roles=("clerk",)))
    for stranger in strangers:
        with pytest.raises(NotFound):
            desk.see(stranger, shown["id"], pictures[0])


def test_pictures_go_with_the_text(desk):
    first, second, third = desk.send(), desk.send(), desk.send()
    desk.case.rate(CLOSED, 1, comment="dark", pictures=[first, second])
    # a change without pictures keeps them, and one that names some pictures removes the others
    desk.case.change(CLOSED, 1, comment="very dark")
    assert desk.work()["history"][1]["pictures"] == [first, second]
    desk.case.change(CLOSED, 1, comment="very dark", pictures=[second, third])
    assert desk.work()["history"][2]["pictures"] == [second, third]
    assert first in desk.unused()
    # the rectification ends, but the rating stays
    desk.case.change(CLOSED, 4)
    assert desk.rating()["pictures"] == [second, third]
    assert not {second, third} & desk.unused()
    desk.case.change(CLOSED, 4, pictures=[third])
    assert second in desk.unused()
    desk.case.change(CLOSED, 4, pictures=[])
    assert third in desk.unused()


@pytest.mark.parametrize("sequence", [SUBMITTED, CLOSED])
@pytest.mark.parametrize("score", [1, 3, 5])
def test_whoever_may_read_a_rating_sees_its_pictures(desk, sequence, score):
    picture = desk.send()
    given = desk.case.rate(sequence, score, pictures=[picture])
    assert given["pictures"] == [picture]
    clerk, api_client = (
        Actor("clerk", "hall", roles=("clerk",)),
        Actor("p", "p", scopes=("cases",), department="another"),
    )
    for reader in (desk.citizen, desk.officer, clerk):
        shown = desk.rating(reader, sequence)
        assert shown["pictures"] == [picture]
        assert desk.see(reader, shown["id"], picture) == picture
    for stranger in (desk.staff("another"), Actor("somebody", "web"), api_client, ANONYMOUS):
        assert desk.rating(stranger, sequence) is None
        with pytest.raises(NotFound):
            desk.see(stranger, given["id"], picture)


def test_the_pictures_of_a_rating_that_gets_worse_go_with_its_text(desk):
    picture, other = desk.send(), desk.send()
    desk.case.rate(CLOSED, 5, pictures=[picture])
    desk.case.change(CLOSED, 1, comment="It broke.")
    assert desk.work()["history"][0]["pictures"] == [picture]
    assert desk.rating()["pictures"] == [picture]
    # a picture of one rating cannot be used for another one
    desk.case.rate(SUBMITTED, 5, pictures=[other])
    with pytest.raises(InvalidInput):
        desk.case.change(CLOSED, 1, pictures=[other])


@pytest.mark.parametrize("score", [2, 4])
def test_the_department_sees_the_pictures_of_anonymous_ratings(desk, score):
    picture = desk.send()
    desk.case.rate(CLOSED, score, is_anonymous=True, pictures=[picture])
    pass_night(desk.database, MORNING + NIGHT, figures_smallest_count=1)
    (shown,) = desk.within(desk.officer, list_anonymous_ratings, None, None)["items"]
    assert shown["pictures"] == [picture]
    assert desk.see(desk.officer, shown["id"], picture) == picture
    for stranger in (desk.staff("another"), desk.citizen, Actor("clerk", "hall", roles=("clerk",))):
        with pytest.raises(NotFound):
            desk.see(stranger, shown["id"], picture)


@pytest.mark.parametrize("score", [1, 5])
def test_nothing_joins_the_picture_of_an_anonymous_rating_to_a_person(desk, score):
    picture = desk.send()
    given = desk.case.rate(CLOSED, score, is_anonymous=True, pictures=[picture])
    with desk.database.transaction() as session:
        row = session.execute(text("SELECT * FROM pictures WHERE id = :id"), {"id": picture}).one()._asdict()
    assert row["begun_at"] is None
    assert not {desk.citizen.subject, desk.case.number} & set(map(str, row.values()))
    pass_night(desk.database, MORNING + NIGHT, figures_smallest_count=1)
    # anybody who has the code counts as the author
    (seen,) = desk.within(ANONYMOUS, author_access.get_rating_by_code, given["code"])["pictures"]
    assert (seen["id"], seen["name"]) == (picture, "")


def test_a_message_and_its_further_questions_have_pictures(desk):
    first, second = desk.send(), desk.send()
    payload = {"kind": "report", "text": "The lamp is broken.", "pictures": [first], "public": True}
    written = desk.within(desk.citizen, submission.write_message, payload, {"department": desk.department}, None, "key")
    again = desk.within(desk.citizen, submission.write_message, payload, {"department": desk.department}, None, "key")
    assert again["id"] == written["id"]
    asked = desk.within(desk.citizen, actions.act_on_message, written["id"], "ask", "Still.", {"pictures": [second]})
    assert [entry["pictures"] for entry in asked["history"]] == [[first], [second]]
    assert desk.see(desk.officer, written["id"], second) == second
    answered = desk.within(desk.officer, actions.act_on_message, written["id"], "answer", "Mended.", {})
    assert "publish" in answered["actions"]
    desk.within(desk.officer, actions.act_on_message, written["id"], "publish", None, {"checked": True})
    with desk.database.transaction() as session:
        published = session.execute(
            text("SELECT CAST(p AS text) FROM published_messages AS p WHERE id = :id"), {"id": written["id"]}
        ).scalar_one()
    assert "Mended." in published
    assert first not in published


@pytest.mark.parametrize("named", ["x", ["x"], [str(uuid.uuid4())], [str(uuid.uuid4()) for _ in range(4)]])
def test_invalid_picture_ids_are_refused_and_nothing_is_saved(desk, named):
    with pytest.raises(InvalidInput) as refused:
        desk.case.rate(CLOSED, 1, pictures=named)
    assert refused.value.faults[0]["pointer"] == "/pictures"
    assert not desk.case.listed()[CLOSED - 1]["is_rated"]


def test_a_picture_is_used_once(desk):
    picture = desk.send()
    desk.case.rate(SUBMITTED, 1, pictures=[picture])
    with pytest.raises(InvalidInput):
        desk.case.rate(CLOSED, 1, pictures=[picture])


def test_unused_pictures_are_removed_after_a_day(desk):
    unfinished, picture, used = desk.within(desk.citizen, commands.begin)["id"], desk.send(), desk.send()
    desk.case.rate(CLOSED, 1, pictures=[used])
    assert not {unfinished, picture, used} & desk.unused()
    gone = desk.unused(store.UNUSED_FOR + timedelta(minutes=1))
    assert {unfinished, picture} <= gone
    assert used not in gone
    desk.within(SYSTEM, commands.forget, list(gone))
    assert not gone & desk.unused()
    with pytest.raises(NotPermitted):
        desk.within(desk.citizen, commands.take_unused)


def test_uploads_are_rate_limited_and_not_allowed_for_delegates(desk):
    with pytest.raises(NotPermitted):
        desk.within(Actor("citizen", "hall", act="clerk"), commands.begin)
    for _ in range(commands.SENDING.burst):
        desk.within(desk.citizen, commands.begin)
    with pytest.raises(TooManyAttempts):
        desk.within(desk.citizen, commands.begin)

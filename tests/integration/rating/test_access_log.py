"""When staff read a rating, a rectification or a message, its author sees this in the access log. For an anonymous
rating, there is no entry."""

import uuid
from dataclasses import replace

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor, Mandate
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import NotFound
from services.rating import queries as ratings
from services.rating.encounters import queries as encounters
from services.rating.messages import actions, submission
from services.rating.messages import queries as messages
from services.rating.pictures import store as picture_store
from services.rating.rectifications import commands, queries
from tests.support.checks.sql_counter import counting
from tests.support.rating.encounters import Case
from tests.support.rating.nightly_jobs import NIGHT, pass_night
from tests.support.rating.transactions import rating_transaction

CLOSED = 3


class Desk:
    """A department whose officers read ratings and messages, and a case that its applicant can rate."""

    def __init__(self, database):
        self.database = database
        self.code = f"department-{uuid.uuid4()}"
        self.officer = Actor(str(uuid.uuid4()), "web", roles=("officer",), department=self.code)
        self.case = Case(database, department=self.code)
        self.citizen = self.case.citizen

    def call(self, actor, use_case, *arguments):
        with self.database.transaction() as session:
            return use_case(rating_transaction(session, actor, self.case.now), *arguments)

    def work(self):
        (work,) = self.call(self.officer, queries.list_rectifications, None, None, None)["items"]
        return work["id"]

    def write(self):
        found, message = {"department": self.code, "region": "511602"}, {"kind": "question", "text": "Where?"}
        return self.call(self.citizen, submission.write_message, message, found, None, None)["id"]

    def access_entries(self):
        """Return the accesses to the citizen's data that are published to the access log. Each is a tuple: who has read
        it, their role, what it was, and the number of the case or message."""
        with self.database.transaction() as session:
            found = text(
                "SELECT body FROM outbox WHERE routing_key LIKE 'data.viewed.%' AND body LIKE :who ORDER BY id"
            )
            events = [
                Envelope.from_json(body).data
                for body in session.execute(found, {"who": f"%{self.citizen.subject}%"}).scalars()
            ]
        return [(access.viewer, access.role, access.what, access.number) for access in events]


@pytest.fixture
def desk(rating_database):
    return Desk(rating_database)


def test_whoever_opens_a_rating_is_in_the_log_once(desk):
    desk.case.rate(CLOSED, 1)
    number, api_client = desk.case.number, Actor("dept", "dept", department=desk.code, scopes=("cases",))
    clerk = Actor("carol", "hall", "hall", roles=("clerk",))
    both = replace(desk.officer, subject="beth", roles=("clerk", "officer"))
    for reader in (desk.officer, desk.officer, clerk, both, replace(both, department="parks"), api_client):
        desk.call(reader, ratings.get_rating, number)
        desk.case.listed(reader)
    seen = [
        (desk.officer.subject, "officer"),
        ("carol", "clerk"),
        ("beth", "officer"),
        ("beth", "clerk"),
        ("dept", "program"),
    ]
    assert desk.access_entries() == [(*reader, "rating", number) for reader in seen]


def test_whoever_works_on_a_bad_rating_or_a_message_is_in_the_log(desk):
    desk.case.rate(CLOSED, 1)
    work, message = desk.work(), desk.write()
    assert desk.access_entries() == [], "lists are not noted in the access log"
    for _ in range(2):
        desk.call(desk.officer, queries.get_rectification, work)
        desk.call(desk.officer, messages.get_message, message)
    officer = (desk.officer.subject, "officer")
    assert desk.access_entries() == [(*officer, "rectification", desk.case.number), (*officer, "message", message)]


def test_list_with_message_previews_logs_an_access_to_each(desk):
    written = {desk.write() for _ in range(3)}
    work = desk.call(desk.officer, messages.list_work, None, None, None)
    assert {each["id"] for each in work["items"]} == written
    assert "Where?" not in str(work)
    assert desk.access_entries() == []
    for _ in range(2):
        listed = desk.call(desk.officer, messages.list_department_messages, None, None, None)["items"]
        assert {each["beginning"] for each in listed} == {"Where?"}
    assert sorted(desk.access_entries()) == sorted(
        (desk.officer.subject, "officer", "message", each) for each in written
    )


def test_acting_without_reading_first_is_logged(desk):
    desk.case.rate(CLOSED, 1)
    work, message = desk.work(), desk.write()
    desk.call(
        desk.officer, lambda tx: queries.describe_after(tx, commands.act(tx, work, "verify", None, None), "verify")
    )
    desk.call(desk.officer, actions.act_on_message, message, "claim", None, {})
    assert [what for _, _, what, _ in desk.access_entries()] == ["rectification", "message"]


def test_picture_access_is_logged_like_its_rating(desk):
    desk.case.rate(CLOSED, 5)
    picture, number = str(uuid.uuid4()), desk.case.number
    with desk.database.transaction() as session:
        picture_store.add(session, picture, desk.case.now)
        picture_store.complete(session, picture, {"part": "a", "length": 1, "sha256": "b"})
        picture_store.use(session, number, 0, [picture])
    desk.call(desk.citizen, ratings.get_picture, number, picture)
    assert desk.access_entries() == []
    desk.call(desk.officer, ratings.get_picture, number, picture)
    assert desk.access_entries() == [(desk.officer.subject, "officer", "rating", number)]


def test_a_rating_by_the_code_of_the_case_is_its_applicants(desk):
    desk.case.rate(CLOSED, 1, Actor("", "web"), is_by_code=True)
    desk.call(desk.officer, queries.get_rectification, desk.work())
    assert desk.access_entries() == [(desk.officer.subject, "officer", "rectification", desk.case.number)]


def test_an_anonymous_rating_names_its_author_in_no_event(desk):
    desk.case.rate(CLOSED, 1, is_anonymous=True)
    pass_night(desk.database, desk.case.now + NIGHT, figures_smallest_count=1)
    work = desk.work()
    desk.call(desk.officer, queries.get_rectification, work)
    desk.call(desk.officer, encounters.list_anonymous_ratings, None, None)
    desk.case.listed(desk.officer)
    desk.call(desk.officer, commands.act, work, "verify", None, None)
    desk.call(desk.officer, queries.get_rectification, work)
    assert desk.access_entries() == []
    with desk.database.transaction() as session:
        event_count = session.execute(
            text("SELECT count(*) FROM outbox WHERE body LIKE :who"), {"who": f"%data.viewed%{desk.code}%"}
        )
        assert event_count.scalar_one() == 0


def test_reading_ones_own_data_writes_no_log_entry(desk):
    desk.case.rate(CLOSED, 1)
    message = desk.write()
    work = desk.work()
    with counting(desk.database) as statements:
        desk.call(desk.citizen, ratings.get_rating, desk.case.number)
        desk.case.listed()
        desk.call(desk.citizen, messages.get_message, message)
        desk.call(desk.citizen, messages.list_own_messages, None, None)
        desk.call(desk.citizen, queries.get_rectification, work)
    assert not [statement for statement in statements if "recently" in statement or "outbox" in statement]
    assert desk.access_entries() == []


def test_third_party_client_access_is_logged(desk):
    desk.case.rate(CLOSED, 1)
    desk.call(replace(desk.citizen, client="rp-test"), ratings.get_rating, desk.case.number)
    assert desk.access_entries() == [("rp-test", "client", "rating", desk.case.number)]
    message = desk.write()
    desk.call(replace(desk.citizen, client="rp-test"), messages.list_own_messages, None, None)
    assert desk.access_entries()[1:] == [("rp-test", "client", "message", message)]


@pytest.mark.parametrize(
    "who",
    [{"act": "agent"}, {"act": "carol", "channel": "hall"}, {"act": "agent", "mandate": Mandate(item="elderly-card")}],
    ids=["guardian", "clerk at a counter", "agent"],
)
def test_nobody_who_acts_for_the_author_reads_how_they_have_rated(desk, who):
    desk.case.rate(CLOSED, 1)
    delegate = replace(desk.citizen, **who)
    with pytest.raises(NotFound):
        desk.call(delegate, ratings.get_rating, desk.case.number)
    assert {(each["is_rated"], each["rating"]) for each in desk.case.listed(delegate)} == {(False, None)}
    assert desk.access_entries() == []

"""Monthly feedback topics: who sees the groups, and who reads the texts behind them."""

from datetime import date

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted
from services.rating.encounters.queries import list_anonymous_ratings
from services.rating.topics import queries, store
from services.rating.topics.grouping import MIN_PEOPLE, group
from tests.support.rating.encounters import MORNING
from tests.support.rating.nightly_jobs import NIGHT, pass_night, serve
from tests.support.rating.topics import MONTH, Office
from tests.support.rating.transactions import rating_transaction

OPERATOR = Actor("olga", "web", roles=("operator",))


@pytest.fixture
def office(rating_database):
    return Office(rating_database)


def test_supervisors_see_frequent_topics(office):
    office.rate(reasons=["long-wait"], comment="排队太久")
    for number in range(6):
        office.write(f"停车太难{number}")
    office.group()
    response = office.call(office.supervisor, queries.get_said)
    assert (response["month"], response["as_of"]) == (MONTH, "2026-04-01")
    parking, waiting = response["groups"]
    assert (parking["group"], parking["about"], parking["people"]) == ("messages.parking", "messages", 6)
    assert parking["word"]["en"] == "parking"
    assert (waiting["group"], waiting["reason"], waiting["people"]) == ("ratings.long-wait", "long-wait", 5)
    assert (waiting["month_before"], waiting["year_before"]) == (None, None)
    assert office.topics(month="2026-02") == {}


def test_other_months_are_compared(office):
    office.rate(reasons=["long-wait"])
    office.group()
    with office.database.transaction() as session:
        for month in (date(2026, 4, 1), date(2027, 3, 1)):
            tx = rating_transaction(session)
            store.save(tx, month, month, group(store.list_feedback(tx, date(2026, 3, 1))))
    assert office.topics(month="2026-04")["ratings.long-wait"]["month_before"] == 5
    assert office.topics(month="2027-03")["ratings.long-wait"]["year_before"] == 5


def test_topic_count_matches_its_paginated_texts(office):
    office.rate(7, score=2, reasons=["unfriendly"], comment="态度很差")
    office.rate(2, sequence=3, comment="态度很差")
    office.group()
    assert office.topics()["ratings.unfriendly"]["people"] == 9
    first = office.texts("ratings.unfriendly", limit=5)
    second = office.texts("ratings.unfriendly", cursor=first["next"], limit=5)
    assert (len(first["items"]), len(second["items"]), second["next"]) == (5, 4, None)
    assert {each["text"] for each in first["items"] + second["items"]} == {"态度很差"}
    assert len({each["id"] for each in first["items"] + second["items"]}) == 9


def test_satisfied_people_praise_and_withdrawn_messages_do_not_count(office):
    office.rate(score=4, comment="停车方便")
    for kind in ("praise", "complaint"):
        for _ in range(MIN_PEOPLE - 1):
            office.write("停车", kind)
    withdrawn = office.write("停车")
    with office.database.transaction() as session:
        session.execute(
            text("UPDATE matters SET outcome = 'withdrawn', closed_at = now() WHERE id = :id"), {"id": withdrawn}
        )
    office.group()
    assert office.topics() == {}


@pytest.mark.attack("the summary of common topics reveals who wrote a comment")
def test_anonymous_ratings_count_when_the_department_can_read_them(office):
    cases = serve(office.database, 12, department=office.code)
    for case in cases[:6]:
        case.rate(3, 1, comment="停车太难", is_anonymous=True)
    office.group()
    assert office.topics() == {}
    pass_night(office.database, MORNING + NIGHT)
    office.group()
    assert office.topics()["ratings.parking"]["people"] == 6
    items = office.texts("ratings.parking")["items"]
    shown = office.call(office.officer, list_anonymous_ratings, None, None)["items"]
    assert [(each["case"], each["day"], each["month"]) for each in items] == [(None, None, MONTH)] * 6
    assert {each["item"] for each in items} == {each["item"] for each in shown}


def test_halls_see_their_region_only(office):
    office.rate(5, region="511602", reasons=["long-wait"])
    office.rate(6, region="511603", reasons=["long-wait"])
    office.group()

    def of_hall(region):
        return Actor("h", "web", roles=("officer", "supervisor"), department=office.code, region=region)

    people = {region: office.topics(of_hall(region)) for region in ("511602", "511603", "511600", "510100")}
    assert [each and each["ratings.long-wait"]["people"] for each in people.values()] == [5, 6, 11, {}]
    assert len(office.texts("ratings.long-wait", of_hall("511603"))["items"]) == 6
    with pytest.raises(NotFound):
        office.texts("ratings.long-wait", of_hall("510100"))


def test_operators_get_rounded_numbers_and_no_texts(office):
    office.rate(8, reasons=["long-wait"], comment="排队太久")
    office.group()
    waiting = office.topics(OPERATOR, department=office.code)["ratings.long-wait"]
    assert (waiting["people"], waiting["sentences"]) == (10, [])
    assert office.topics(OPERATOR)["ratings.long-wait"]["people"] >= 10
    with pytest.raises(NotPermitted):
        office.texts("ratings.long-wait", OPERATOR)


def test_other_roles_cannot_read_topics(office):
    office.rate(reasons=["long-wait"])
    office.group()
    citizen, other = Actor("c", "web"), Actor("o", "web", roles=("officer", "supervisor"), department="other")
    agent = Actor("eve", "web", roles=("officer", "supervisor"), department=office.code, act="somebody")
    for actor in (citizen, office.officer, agent, Actor(office.code, office.code, department=office.code)):
        with pytest.raises(NotPermitted):
            office.topics(actor)
    with pytest.raises(NotPermitted):
        office.topics(other, department=office.code)
    for actor in (citizen, agent):
        with pytest.raises(NotPermitted):
            office.texts("ratings.long-wait", actor)
    with pytest.raises(NotFound):
        office.texts("ratings.long-wait", other)


@pytest.mark.parametrize("month", ["2026-13", "2026", "x", 7])
def test_a_wrong_month_is_an_error(office, month):
    with pytest.raises(InvalidInput):
        office.topics(month=month)


@pytest.mark.parametrize("key", ["", "ratings", "ratings.", "x.parking", "ratings.\0", None, "messages.parking"])
def test_a_wrong_group_is_an_error(office, key):
    with pytest.raises(NotFound):
        office.texts(key)


def test_who_reads_the_texts_is_in_the_access_log(office):
    cases = office.rate(reasons=["long-wait"])
    messages = [office.write("停车") for _ in range(5)]
    office.group()
    office.topics()
    assert logged_accesses(office) == []
    office.texts("ratings.long-wait")
    office.texts("messages.parking")
    assert sorted(logged_accesses(office)) == sorted([*(case.number for case in cases), *messages])


def logged_accesses(office):
    found = text("SELECT body FROM outbox WHERE routing_key LIKE 'data.viewed.%' AND body LIKE :department")
    with office.database.transaction() as session:
        bodies = session.execute(found, {"department": f"%{office.code}%"}).scalars().all()
    return [Envelope.from_json(body).data.number for body in bodies]


def test_a_message_that_was_passed_on_is_not_shown(office):
    messages = [office.write("停车") for _ in range(5)]
    office.group()
    with office.database.transaction() as session:
        session.execute(text("UPDATE matters SET department = 'parks' WHERE id = :id"), {"id": messages[0]})
    assert {each["id"] for each in office.texts("messages.parking")["items"]} == set(messages[1:])

"""Ratings count for whoever has served, what follows them for whoever must answer, and a township's are its own."""

import uuid
from dataclasses import replace
from datetime import timedelta

import pytest
from sqlalchemy import text

from chassis.domain.places import Hall, Places
from onehall.contracts.actors import SYSTEM, Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted
from onehall.contracts.successors import Handover, HandoverHistory, HandoverPeriod, Successors
from services.rating import queries as ratings
from services.rating.encounters import anonymization, venues
from services.rating.encounters.queries import list_anonymous_ratings
from services.rating.encounters.responsibility_backfill import fill_responsible
from services.rating.feedback_tickets.queries import count_work
from services.rating.messages import actions, submission
from services.rating.messages import queries as messages
from services.rating.rectifications import anonymous_follow_up, commands, counters, queries
from services.rating.statistics.snapshots import count_served
from services.rating.topics import source_texts
from services.rating.topics.grouping import RATINGS
from services.rating.venue_labels import LANGUAGES
from tests.support.rating.encounters import MORNING, Case
from tests.support.rating.nightly_jobs import COUNTED, NIGHT, serve
from tests.support.rating.transactions import rating_transaction

COUNTY, TOWNSHIP, NEIGHBOUR = "511602", "511602201", "511602202"
CLOSING = 3


class City:
    def __init__(self, database):
        self.database = database
        self.former, self.successor = f"former-{uuid.uuid4()}", f"successor-{uuid.uuid4()}"
        self.periods = []
        self.halls = {}

    @property
    def successors(self):
        return Successors(period.handover for period in self.periods)

    def hand_over(self, item="", since=MORNING):
        self.periods.append(HandoverPeriod(Handover(self.former, "", item, self.successor), since, None))

    def add_hall(self, township, *departments):
        self.halls[township] = Hall(township, COUNTY, {}, departments=departments, township=township)

    def officer(self, department, **place):
        return Actor(str(uuid.uuid4()), "web", roles=("officer",), department=department, **place)

    def call(self, actor, use_case, *arguments, now=MORNING, **settings):
        with self.database.transaction() as session:
            tx = rating_transaction(session, replace(actor, successors=self.successors), now, **settings)
            tx = replace(
                tx, places=Places(self.halls, successors=self.successors), handovers=HandoverHistory(self.periods)
            )
            return use_case(tx, *arguments)

    def listed(self, actor, use_case, *arguments):
        return self.call(actor, use_case, *arguments, None, None)["items"]

    def complain(self, case, **fields):
        message = {"kind": "complaint", "text": "Nobody was there."} | fields
        return self.call(case.citizen, submission.write_message, message, None, case.facts, None)["id"]

    def counts(self, *facts):
        """Return the sums of these facts for the former department, and those for the successor."""
        sums = ", ".join(f"coalesce(sum({fact}), 0)" for fact in facts)
        query = text(f"SELECT {sums} FROM {COUNTED} WHERE department = :code")  # noqa: S608
        with self.database.transaction() as session:
            return [tuple(session.execute(query, {"code": code}).one()) for code in (self.former, self.successor)]


@pytest.fixture
def city(rating_database):
    return City(rating_database)


def test_each_encounter_counts_for_whoever_served_and_the_successor_must_answer_all(city):
    city.hand_over("elderly-card")
    case = Case(city.database, department=city.former, responsible=city.former)
    case.rate(1, 2)
    case.facts["responsible"] = city.successor
    case.rate(CLOSING, 1)
    case.change(1, 1)
    city.call(SYSTEM, counters.follow_handovers)
    assert city.counts("score_1", "score_2", "opened") == [(1, 0, 0), (1, 0, 2)]
    work = city.listed(city.officer(city.successor), queries.list_rectifications, None)
    assert [row["department"] for row in work] == [city.successor] * 2
    assert city.call(case.citizen, queries.get_rectification, work[0]["id"])["department"] == city.successor


def test_an_open_rectification_moves_with_its_steps_and_a_settled_one_stays(city):
    def follow_up(*steps):
        case = Case(city.database, department=city.former)
        case.rate(CLOSING, 1)
        ticket = city.call(case.citizen, queries.get_rectification_of_case, case.number)["id"]
        for step in steps:
            city.call(city.officer(city.former), commands.act, ticket, step, "Done.", None)
        return ticket

    answered = follow_up("verify", "answer")
    follow_up("verify", "answer", "settle")
    follow_up()
    city.hand_over()
    city.call(city.officer(city.successor), commands.act, answered, "settle", "Done.", None)
    for _ in range(2):
        city.call(SYSTEM, counters.follow_handovers)
        assert city.counts("score_1", "opened", "answered", "settled") == [(3, 1, 1, 1), (0, 2, 1, 1)]


def test_the_history_of_handovers_dates_the_encounters_of_older_releases(city):
    merger = MORNING + timedelta(hours=1)
    serve(city.database, 1, entries=[CLOSING], department=city.former)
    serve(city.database, 2, entries=[CLOSING], department=city.former, now=merger)
    city.hand_over(since=merger)
    city.call(SYSTEM, fill_responsible, now=MORNING + NIGHT)
    with city.database.transaction() as session:
        count_served(rating_transaction(session, now=MORNING + NIGHT), "-infinity")
    assert city.counts("served") == [(1,), (2,)]


def test_an_anonymous_rating_hides_only_among_those_whom_the_same_department_served(city):
    city.hand_over("elderly-card")
    serve(city.database, 5, department=city.former, responsible=city.former)
    inherited = {"department": city.former, "responsible": city.successor}
    serve(city.database, 1, **inherited)[0].rate(CLOSING, 1, is_anonymous=True)
    city.call(SYSTEM, anonymization.detach, now=MORNING + NIGHT)
    assert city.counts("score_1", "opened") == [(0, 0), (0, 0)]
    serve(city.database, 4, **inherited)
    city.call(SYSTEM, anonymization.detach, now=MORNING + NIGHT)
    assert city.counts("score_1", "opened") == [(0, 0), (1, 1)]


def test_the_last_anonymous_rating_of_a_closed_department_is_answered_by_its_successor(city):
    (case,) = serve(city.database, 1, department=city.former)
    case.rate(CLOSING, 1, is_anonymous=True)
    city.hand_over()
    serve(city.database, 5, department=city.successor)
    city.call(SYSTEM, anonymization.detach, now=MORNING + NIGHT)
    assert city.counts("score_1", "opened") == [(0, 0), (0, 1)]
    officer = city.officer(city.successor)
    (ticket,) = city.listed(officer, queries.list_rectifications, None)
    for step in ("verify", "answer", "settle"):
        city.call(officer, commands.act, ticket["id"], step, "Done.", None)
    city.call(SYSTEM, anonymous_follow_up.ask_again)
    with city.database.transaction() as session:
        notices = text("DELETE FROM schedule WHERE name = :name RETURNING CAST(data AS text)")
        assert case.citizen.subject in "".join(session.execute(notices, {"name": anonymous_follow_up.ASK}).scalars())


def test_an_answer_bears_its_writers_name_and_the_successors_filter_finds_inherited_ones(city):
    def answer_and_publish(message, department):
        for action in ("answer", "publish"):
            done = city.call(city.officer(department), actions.act_on_message, message, action, "Sorry.", {})
        return done

    first, second, third = (city.complain(Case(city.database, department=city.former), public=True) for _ in range(3))
    answer_and_publish(first, city.former)
    city.hand_over()
    assert answer_and_publish(second, city.successor)["department"] == city.successor
    answer_and_publish(third, city.former)
    found = city.listed(SYSTEM, messages.list_published, None, None, city.successor)
    signed = {row["id"]: row["department"] for row in found}
    assert signed == {first: city.former, second: city.successor, third: city.successor}


@pytest.mark.parametrize("known", [{"township": TOWNSHIP}, {}], ids=["recorded", "unknown"])
def test_a_neighbouring_township_neither_reads_nor_takes_a_rating_or_a_complaint(city, known):
    case = Case(city.database, department=city.former, region=TOWNSHIP, **known)
    case.rate(CLOSING, 1)
    case.rate(1, 1, is_anonymous=True)
    city.call(SYSTEM, anonymization.detach, now=MORNING + NIGHT, figures_smallest_count=1)
    complaint = city.complain(case)
    own, county, neighbour = (
        city.officer(city.former, region=COUNTY, township=township) for township in (TOWNSHIP, None, NEIGHBOUR)
    )
    for officer in (own, county):
        assert city.call(officer, count_work) == {"message": 1, "rectification": 2}
        assert city.call(officer, ratings.get_rating, case.number)["score"] == 1
        assert len(city.listed(officer, list_anonymous_ratings)) == 1
    assert city.call(neighbour, count_work) == {"message": 0, "rectification": 0}
    assert city.listed(neighbour, queries.list_rectifications, None) == []
    assert city.listed(neighbour, list_anonymous_ratings) == []
    assert case.listed(neighbour)[2]["rating"] is None
    with pytest.raises(NotFound):
        city.call(neighbour, ratings.get_rating, case.number)
    with pytest.raises(NotPermitted):
        city.call(neighbour, messages.get_message, complaint)
    for ticket in city.listed(own, queries.list_rectifications, None):
        with pytest.raises(NotFound):
            city.call(neighbour, commands.act, ticket["id"], "verify", None, None)


def test_a_complaint_stays_its_townships_when_it_is_handed_on_with_a_neighbours(city):
    own, other = (
        city.complain(Case(city.database, department=city.former, region=region)) for region in (TOWNSHIP, NEIGHBOUR)
    )
    county = city.officer(city.former, region=COUNTY)
    city.call(county, actions.act_on_message, own, "merge", None, {"into": other})
    city.call(county, actions.act_on_message, other, "hand_on", "Yours.", {"to": {"department": city.successor}})
    officer, neighbour = (city.officer(city.successor, region=COUNTY, township=code) for code in (TOWNSHIP, NEIGHBOUR))
    with pytest.raises(NotPermitted):
        city.call(neighbour, messages.get_message, own)
    assert city.call(officer, messages.get_message, own)["region"] == TOWNSHIP


def test_a_department_that_sits_only_in_another_township_gets_what_is_handed_on_to_it(city):
    city.add_hall(TOWNSHIP, city.former)
    city.add_hall(NEIGHBOUR, city.successor)
    complaint = city.complain(Case(city.database, department=city.former, region=TOWNSHIP))
    own = city.officer(city.former, region=COUNTY, township=TOWNSHIP)
    city.call(own, actions.act_on_message, complaint, "hand_on", "Yours.", {"to": {"department": city.successor}})
    officer = city.officer(city.successor, region=COUNTY, township=NEIGHBOUR)
    assert city.call(officer, count_work)["message"] == 1
    assert "answer" in city.call(officer, messages.get_message, complaint)["actions"]


@pytest.mark.parametrize(("chosen", "counts"), [(NEIGHBOUR, [1, 0]), (COUNTY, [1, 1])])
def test_whoever_hands_on_chooses_among_several_townships(city, chosen, counts):
    seats = (NEIGHBOUR, f"{COUNTY}203")
    city.add_hall(TOWNSHIP, city.former)
    for seat in seats:
        city.add_hall(seat, city.successor)
    complaint = city.complain(Case(city.database, department=city.former, region=TOWNSHIP))
    own = city.officer(city.former, region=COUNTY, township=TOWNSHIP)

    def hand_on(township):
        details = {"to": {"department": city.successor}, "township": township}
        city.call(own, actions.act_on_message, complaint, "hand_on", "Yours.", details)

    for wrong in (None, TOWNSHIP):
        with pytest.raises(InvalidInput) as refused:
            hand_on(wrong)
        assert refused.value.faults[0]["value"] == [*sorted(seats), COUNTY]
    hand_on(chosen)
    officers = [city.officer(city.successor, region=COUNTY, township=seat) for seat in seats]
    assert [city.call(officer, count_work)["message"] for officer in officers] == counts


def test_a_department_in_several_other_townships_reads_in_each_and_no_other_department_does(city):
    seats = (NEIGHBOUR, f"{COUNTY}203")
    city.add_hall(TOWNSHIP, city.former)
    for seat in seats:
        city.add_hall(seat, city.successor)
    complaint = city.complain(Case(city.database, department=city.former, region=TOWNSHIP))
    own = city.officer(city.former, region=COUNTY, township=TOWNSHIP)
    details = {"to": {"department": city.successor}, "township": COUNTY}
    city.call(own, actions.act_on_message, complaint, "hand_on", "Yours.", details)
    for seat in seats:
        officer, other = (city.officer(code, region=COUNTY, township=seat) for code in (city.successor, city.former))
        assert "answer" in city.call(officer, messages.get_message, complaint)["actions"]
        assert city.listed(other, messages.list_department_messages, None) == []
        with pytest.raises(NotPermitted):
            city.call(other, messages.get_message, complaint)


@pytest.mark.parametrize("has_lists", [True, False])
@pytest.mark.parametrize(
    ("regions", "for_neighbour"),
    [([NEIGHBOUR], 1), ([COUNTY], 0), ([NEIGHBOUR, COUNTY], 0), ([NEIGHBOUR, TOWNSHIP], 0), ([NEIGHBOUR, "330127"], 1)],
)
def test_a_hall_without_a_list_has_no_department_of_another_township(city, regions, for_neighbour, has_lists):
    city.halls["main"] = Hall("main", COUNTY, {})
    for township, department in ((TOWNSHIP, city.former), (NEIGHBOUR, city.successor)):
        city.add_hall(township, *([department] if has_lists else []))
    complaint = city.complain(Case(city.database, department=city.former, region=TOWNSHIP))
    own = city.officer(city.former, region=COUNTY, township=TOWNSHIP)
    to = {"department": city.successor, "region": regions[0], "service_regions": regions}
    city.call(own, actions.act_on_message, complaint, "hand_on", "Yours.", {"to": to})
    neighbour = city.officer(city.successor, region=COUNTY, township=NEIGHBOUR)
    assert city.call(neighbour, count_work)["message"] == for_neighbour
    third = city.officer(city.successor, region=COUNTY, township=f"{COUNTY}999")
    assert city.listed(third, messages.list_department_messages, None) == []
    with pytest.raises(NotPermitted):
        city.call(third, messages.get_message, complaint)


@pytest.mark.parametrize("where", [(TOWNSHIP, None), (COUNTY, TOWNSHIP)], ids=["region", "hall"])
def test_a_neighbouring_township_neither_adds_nor_removes_a_venue(city, where):
    city.add_hall(TOWNSHIP)
    name = dict.fromkeys(LANGUAGES, "Clinic")
    own, neighbour = (city.officer(city.former, region=COUNTY, township=code) for code in (TOWNSHIP, NEIGHBOUR))
    venue, of_county = (city.call(own, venues.add_place, name, *place)["id"] for place in (where, (COUNTY, None)))
    with pytest.raises(NotFound):
        city.call(neighbour, venues.remove_place, venue)
    with pytest.raises(InvalidInput):
        city.call(neighbour, venues.add_place, name, *where)
    assert [row["id"] for row in city.listed(neighbour, venues.list_places)] == [of_county]
    assert len(city.listed(city.officer(city.former, region=COUNTY), venues.list_places)) == 2
    city.call(own, venues.remove_place, venue)


def test_an_encounter_stays_its_townships_when_it_is_rated_after_a_transfer(city):
    facts = {"department": city.former, "responsible": city.former, "region": TOWNSHIP, "township": TOWNSHIP}
    (case,) = serve(city.database, 1, entries=[1], **facts)
    case.facts |= {"region": "511603", "township": None}
    case.rate(1, 1, comment="Rude.")
    readers = [city.officer(city.former, region=COUNTY, township=code) for code in (TOWNSHIP, NEIGHBOUR)]
    assert [len(city.call(reader, source_texts.read, RATINGS, [f"{case.number}-1"])) for reader in readers] == [1, 0]


def test_every_township_works_on_what_belongs_to_the_county(city):
    case = Case(city.database, department=city.former, region=TOWNSHIP, township=None)
    case.rate(CLOSING, 1)
    city.complain(case)
    resembled = {"department": city.former, "region": TOWNSHIP}
    city.call(case.citizen, submission.write_message, {"kind": "question", "text": "Where?"}, resembled, None, None)
    neighbour = city.officer(city.former, region=COUNTY, township=NEIGHBOUR)
    assert city.call(neighbour, count_work) == {"message": 2, "rectification": 1}
    assert city.call(neighbour, ratings.get_rating, case.number)["score"] == 1

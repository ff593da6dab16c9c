"""Encounters over a real PostgreSQL: each is rated once, by the person who was served, and can be changed for a day."""

import threading
import uuid
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import timedelta
from functools import partial

import pytest
from sqlalchemy import text

from chassis.runtime.service import ANONYMOUS
from onehall.contracts.actors import Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import CaseAlreadyRated, InvalidInput, NotFound, NotPermitted, RatingStands
from services.rating import queries
from services.rating.encounters import author_access
from services.rating.encounters import commands as encounter_commands
from services.rating.rectifications.queries import get_rectification
from tests.support.rating.encounters import HALL, MORNING, Case
from tests.support.rating.nightly_jobs import COUNTED, NIGHT, pass_night
from tests.support.rating.transactions import rating_transaction

DAY = timedelta(days=1)
SUBMITTED, CORRECTED, CLOSED, DELIVERED = 1, 2, 3, 4
OFFICER = Actor("dan", "web", roles=("officer",), department="civil-affairs")


@pytest.fixture
def case(rating_database):
    return Case(rating_database)


@pytest.fixture
def events(rating_database):
    def get_events(case):
        with rating_database.transaction() as session:
            rows = session.execute(
                text("SELECT body FROM outbox WHERE subject LIKE :subject ORDER BY id"), {"subject": f"{case.number}%"}
            )
            sent = [Envelope.from_json(body) for (body,) in rows]
        return [(event.subject.removeprefix(case.number), event.sequence, event.type) for event in sent]

    return get_events


@pytest.fixture
def opinions(monkeypatch):
    """A list of the ratings that the service passes on to be counted and followed up. Each is a pair: the new rating,
    and the previous one if it was changed."""
    followed_up = []

    def follow(tx, opinion, before=None):
        followed_up.append((opinion, before))

    monkeypatch.setattr(encounter_commands, "follow", follow)
    return followed_up


def rated(case, actor=None):
    return [each["sequence"] for each in case.listed(actor) if each["is_rated"]]


def test_each_encounter_is_rated_on_its_own(case, events):
    for sequence in (SUBMITTED, CORRECTED, CLOSED, DELIVERED):
        case.hear(sequence)
    assert rated(case) == []
    case.rate(SUBMITTED, 2, reasons=["long-wait"], comment=" <b>slow</b> ", about="window", window="Window 3")
    case.rate(CLOSED, 4)
    assert rated(case) == [SUBMITTED, CLOSED]
    rating = case.listed()[0]["rating"]
    assert rating == {
        "id": f"{case.number}-{SUBMITTED}",
        "pictures": [],
        "rectification": rating["rectification"],
        # the officer has one working day to look into it, and five to answer
        "answer_by": "2026-03-10",
        "number": case.number,
        "encounter": SUBMITTED,
        "is_anonymous": False,
        "at": "2026-03-02T01:30:00Z",
        "score": 2,
        "about": "window",
        "window": "Window 3",
        "reasons": ["long-wait"],
        "comment": "<b>slow</b>",
    }
    assert events(case) == [
        ("", 1, "rating.invited"),
        ("-1", 1, "encounter.rated"),
        ("", 2, "rating.given"),
    ]


@pytest.mark.bad_input("a second rating of the same visit or decision")
def test_an_encounter_is_rated_once_whoever_tries(case):
    case.rate(SUBMITTED)
    for is_by_code in (False, True):
        for is_anonymous in (False, True):
            with pytest.raises(CaseAlreadyRated):
                case.rate(SUBMITTED, 1, is_by_code=is_by_code, is_anonymous=is_anonymous)


def test_the_closing_has_one_rating_with_or_without_its_sequence(rating_database):
    for first, second in (
        (lambda case: case.rate(None), lambda case: case.rate(CLOSED)),
        (lambda case: case.rate(CLOSED), lambda case: case.rate(None)),
        (lambda case: case.rate(CLOSED, is_anonymous=True), lambda case: case.rate(None)),
        (lambda case: case.rate(None), lambda case: case.rate(CLOSED, is_anonymous=True)),
    ):
        for heard in ("before", "between", "never"):
            case = Case(rating_database)
            if heard == "before":
                case.hear(CLOSED)
            first(case)
            if heard == "between":
                case.hear(CLOSED)
            with pytest.raises(CaseAlreadyRated):
                second(case)
            assert rated(case) == [CLOSED]


def test_one_of_concurrent_ratings_wins(case):
    start = threading.Barrier(4)

    def race(is_anonymous):
        start.wait()
        try:
            return case.rate(SUBMITTED, is_anonymous=is_anonymous)
        except CaseAlreadyRated:
            return None

    with ThreadPoolExecutor(4) as pool:
        assert len([taken for taken in pool.map(race, [True, False, True, False]) if taken]) == 1


def test_the_second_closing_of_a_reopened_case_is_an_encounter_of_its_own(case, events):
    case.events = (*case.events, "case.closed")
    case.rate(None)
    case.rate(5, 1)
    assert events(case) == [("", 1, "rating.given"), ("-5", 1, "encounter.rated")]


@pytest.mark.bad_input("a change of a rating after a day")
@pytest.mark.parametrize(("sequence", "event"), [(CLOSED, "rating.changed"), (DELIVERED, "encounter.rating-changed")])
def test_a_rating_can_be_changed_for_a_day(case, events, opinions, sequence, event):
    case.rate(sequence, 2, comment="slow")
    case.now = MORNING + DAY - timedelta(seconds=1)
    assert case.listed()[sequence - 1]["may_change"]
    assert case.change(sequence, 4)["comment"] is None
    case.change(sequence, 4)
    assert [type_ for _, _, type_ in events(case)][1:] == [event]
    assert [(opinion.score, before and before.score) for opinion, before in opinions] == [(2, None), (4, 2)]
    assert opinions[0][0].id == opinions[1][0].id == opinions[1][1].id
    case.now = MORNING + DAY
    assert not case.listed()[sequence - 1]["may_change"]
    with pytest.raises(RatingStands):
        case.change(sequence, 5)
    assert case.listed()[sequence - 1]["rating"]["score"] == 4


def test_what_is_not_rated_cannot_be_changed(case):
    with pytest.raises(NotFound):
        case.change(SUBMITTED, 4)


def test_only_the_applicant_rates_and_changes(case):
    case.rate(SUBMITTED, 2)
    clerk = replace(case.citizen, act="carol", channel="hall")
    for actor, error in (
        (Actor("bob", "web"), NotFound),
        (ANONYMOUS, NotFound),
        (OFFICER, NotFound),
        (clerk, NotPermitted),
    ):
        with pytest.raises(error):
            case.rate(CORRECTED, actor=actor)
        with pytest.raises(error):
            case.change(SUBMITTED, 5, actor)
    with pytest.raises(NotPermitted):
        case.change(SUBMITTED, 5, ANONYMOUS, is_by_code=True)


def test_a_changed_anonymous_rating_keeps_what_is_left_out_and_does_not_show_it(case):
    code = case.rate(SUBMITTED, 1, is_anonymous=True, comment="Rude.", reasons=["long-wait"], about="hall")["code"]

    def read():
        with case.database.transaction() as session:
            rating = author_access.get_rating_by_code(rating_transaction(session, ANONYMOUS), code)
        return rating["score"], rating["comment"], rating["reasons"], rating["about"]

    assert case.change(SUBMITTED, 2)["comment"] is None
    assert read() == (2, "Rude.", ["long-wait"], "hall")
    case.change(SUBMITTED, 5)
    assert read() == (5, "Rude.", [], "hall")
    case.change(SUBMITTED, 5, comment=None)
    assert read() == (5, None, [], "hall")


def test_the_code_of_the_case_rates_without_an_account(case, opinions):
    case.rate(SUBMITTED, 2, ANONYMOUS, is_by_code=True)
    assert [(opinion.number, opinion.rater) for opinion, _ in opinions] == [(case.number, case.citizen.subject)]
    assert case.listed()[0]["rating"]["score"] == 2
    (shown, *_) = case.listed(ANONYMOUS, is_by_code=True)
    assert (shown["is_rated"], shown["rating"]) == (True, None)


@pytest.mark.bad_input("a rating whose score is 0 or 6, whose text is too long, or whose reason does not fit the score")
@pytest.mark.parametrize(
    ("fields", "pointer"),
    [
        ({"score": 0}, "/score"),
        ({"score": 6}, "/score"),
        ({"score": True}, "/score"),
        ({"comment": "x" * 1_000_000}, "/comment"),
        ({"comment": "\0"}, "/comment"),
        ({"reasons": ["long-wait"]}, "/reasons"),  # people who are very satisfied do not give this reason
        ({"reasons": "friendly"}, "/reasons"),
        ({"reasons": [["friendly"]]}, "/reasons"),
        ({"about": "weather"}, "/about"),
        ({"about": ["service"]}, "/about"),
        ({"window": "Window 3"}, "/window"),
        ({"about": "window", "window": "x" * 61}, "/window"),
        ({"about": "window", "window": "Ms Li", "is_anonymous": True}, "/window"),
        ({"is_anonymous": "yes"}, "/is_anonymous"),
    ],
    ids=str,
)
def test_bad_input_leaves_nothing_behind(case, events, fields, pointer):
    with pytest.raises(InvalidInput) as refusal:
        case.rate(SUBMITTED, **fields)
    assert [fault["pointer"] for fault in refusal.value.faults] == [pointer]
    assert (rated(case), events(case)) == ([], [])


def test_an_entry_in_which_nobody_was_served_is_no_encounter(case):
    for sequence in (0, 5, -1):
        with pytest.raises(NotFound):
            case.rate(sequence)


@pytest.mark.parametrize(("way", "expected_count"), [("counter", 1), ("post", 0)])
def test_a_result_that_comes_by_post_is_not_counted_as_an_encounter(case, way, expected_count):
    case.hear(len(case.events), way)
    with case.database.transaction() as session:
        count = text("SELECT count(*) FROM encounters WHERE number = :number")
        assert session.execute(count, {"number": case.number}).scalar_one() == expected_count


def test_each_bad_rating_opens_a_rectification(case):
    case.rate(SUBMITTED, 1)
    case.rate(CORRECTED, 5)
    case.rate(CLOSED, 2)
    followed = [each["rating"] and each["rating"]["rectification"] for each in case.listed()]
    assert followed[1] is followed[3] is None
    with case.database.transaction() as session:
        tx = rating_transaction(session, case.citizen)
        found = [get_rectification(tx, followed[index])["score"] for index in (0, 2)]
    assert found == [1, 2]


def test_the_department_sees_ratings_under_a_name(case):
    case.rate(SUBMITTED, 1)
    assert case.listed(OFFICER)[0]["rating"]["score"] == 1
    assert case.listed(replace(OFFICER, department="elsewhere"))[0]["rating"] is None


def test_the_rating_of_a_closing_is_read_as_before(case):
    case.rate(CLOSED, 4, comment="fine")
    with case.database.transaction() as session:
        shown = queries.get_rating(rating_transaction(session, case.citizen), case.number)
    assert shown == {"number": case.number, "score": 4, "comment": "fine", "at": "2026-03-02T01:30:00Z"}


@pytest.fixture
def counted(rating_database):
    def count_by_hall(department):
        """Return for each hall how many encounters there were, and how many of them were rated."""
        ratings = " + ".join(f"score_{score}" for score in range(1, 6))
        with rating_database.transaction() as session:
            sums = f"SELECT hall, sum(served), sum({ratings}) FROM {COUNTED} WHERE department = :it GROUP BY hall"  # noqa: S608
            rows = session.execute(text(sums), {"it": department})
            return {hall: (int(served), int(rated)) for hall, served, rated in rows}

    return count_by_hall


@pytest.mark.parametrize("is_anonymous", [False, True])
@pytest.mark.parametrize("is_rated_first", [False, True])
def test_each_encounter_is_counted_once_in_its_hall_whichever_comes_first(
    rating_database, counted, is_anonymous, is_rated_first
):
    case = Case(rating_database, department=f"department-{uuid.uuid4()}")
    case.events, case.at_counter = (*case.events, "case.closed"), {1, 3, 5}
    steps = [case.hear, partial(case.rate, is_anonymous=is_anonymous), case.hear]
    for step in steps[1:] if is_rated_first else steps:
        for sequence in range(1, 6):
            step(sequence)
    pass_night(rating_database, MORNING + NIGHT, figures_smallest_count=1)
    assert counted(case.facts["department"]) == {HALL: (3, 3), "": (2, 2)}


def test_a_closing_that_is_rated_and_changed_counts_in_its_hall(rating_database, counted):
    case = Case(rating_database, department=f"department-{uuid.uuid4()}")
    case.at_counter = {CLOSED}
    case.hear(CLOSED)
    case.rate(None, 4)
    pass_night(rating_database, MORNING + NIGHT)
    assert counted(case.facts["department"]) == {HALL: (1, 1)}
    case.change(CLOSED, 5)
    assert counted(case.facts["department"]) == {HALL: (1, 1)}


def test_a_persons_own_data_has_all_their_ratings(case):
    case.rate(CLOSED, 4)
    case.rate(SUBMITTED, 2)
    with case.database.transaction() as session:
        found = queries.list_own_ratings(rating_transaction(session, case.citizen), [case.number])
        others = queries.list_own_ratings(rating_transaction(session, OFFICER), [case.number])
    assert found[case.number]["score"] == 4
    assert [each["score"] for each in found[case.number]["encounters"]] == [2]
    assert others == {}

"""Venues (service points without cases) over a real PostgreSQL, and what the department and the auditor see of their
ratings."""

import uuid
from datetime import timedelta

import pytest
from sqlalchemy import text

from chassis.runtime.service import ANONYMOUS
from chassis.util import request_context
from onehall.contracts.actors import Actor
from onehall.contracts.errors import CaseAlreadyRated, InvalidInput, NotFound, NotPermitted
from services.rating.encounters import author_access, burst_detection, queries, venues
from services.rating.encounters.coercion_flags import Origin
from services.rating.rectifications import commands as steps
from services.rating.rectifications import queries as rectifications
from tests.support.rating.encounters import MORNING, Case
from tests.support.rating.nightly_jobs import NIGHT, pass_night
from tests.support.rating.transactions import rating_transaction

NAME = {"zh-Hans": "咨询台", "zh-Hant": "諮詢台", "en": "Information desk"}
AUDITOR = Actor("eva", "web", roles=("auditor",))
DAY = timedelta(days=1)


@pytest.fixture
def officer():
    return Actor("dan", "web", roles=("officer",), department=f"department-{uuid.uuid4()}")


@pytest.fixture
def within(rating_database):
    def call(function, *arguments, actor=ANONYMOUS, at=MORNING, **named):
        with rating_database.transaction() as session:
            return function(rating_transaction(session, actor, at), *arguments, **named)

    return call


@pytest.fixture
def venue(within, officer):
    return within(venues.add_place, NAME, "511602", None, actor=officer)["id"]


def visit(within, venue, browser="one", at=MORNING, *, is_new=False, form=None, **fields):
    origin = Origin(f"{browser}-{venue}", is_new=is_new, form=form)
    return within(venues.rate_visit, venue, {"score": 2} | fields, origin, at=at)


def test_residents_share_a_device_and_the_fourth_rating_waits_for_the_auditor(within, venue):
    given = [visit(within, venue, form=f"form-{resident}") for resident in range(5)]
    assert [rating["held"] for rating in given] == [None, None, None, "waiting", "waiting"]
    assert len({rating["code"] for rating in given}) == 5
    (burst,) = bursts_of(within, venue)
    assert (burst["kind"], burst["ratings"]) == ("burst-of-device", 2)
    within(burst_detection.check_burst, venue, burst["kind"], 2, actor=AUDITOR, is_counted=True)
    assert within(author_access.get_rating_by_code, given[-1]["code"])["held"] is None
    assert visit(within, venue, at=MORNING + DAY)["held"] is None


def test_a_form_that_is_sent_twice_counts_once_and_gets_its_code_for_ten_minutes(
    rating_database, within, venue, officer
):
    first = visit(within, venue, form="one")
    assert visit(within, venue, form="one", at=MORNING + timedelta(minutes=9)) == first
    assert visit(within, venue, form="one", comment="Somebody else.")["code"] != first["code"]
    with pytest.raises(CaseAlreadyRated):
        visit(within, venue, form="one", at=MORNING + timedelta(minutes=10))
    pass_night(rating_database, MORNING + NIGHT)
    with pytest.raises(CaseAlreadyRated):
        visit(within, venue, form="one", at=MORNING + NIGHT)
    assert count_read(within, officer) == 2


def test_the_department_reads_visits_after_their_night(rating_database, within, venue, officer):
    visit(within, venue, comment="<b>cold</b>", reasons=["long-wait"])
    visit(within, venue, "another")
    visit(within, venue, at=MORNING + DAY)
    assert within(queries.list_anonymous_ratings, None, None, actor=officer)["items"] == []
    pass_night(rating_database, MORNING + DAY + NIGHT)
    seen = within(queries.list_anonymous_ratings, None, None, actor=officer)["items"]
    assert len(seen) == 3
    assert {(each["place"], each["month"], each["item"]) for each in seen} == {(venue, "2026-03", None)}
    assert "<b>cold</b>" in {each["comment"] for each in seen}
    assert seen[0]["place_name"] == NAME


def test_its_author_finds_the_rating_by_the_code(within, venue):
    code = visit(within, venue, comment="cold")["code"]
    assert within(author_access.get_rating_by_code, code.upper().replace("-", " "))["comment"] == "cold"
    for wrong in ("", "2222-2222-2222", "x" * 1_000_000, None):
        with pytest.raises(NotFound):
            within(author_access.get_rating_by_code, wrong)


def test_its_author_reads_the_answer_and_says_whether_it_is_put_right(rating_database, within, venue, officer):
    code = visit(within, venue, comment="cold")["code"]
    pass_night(rating_database, MORNING + NIGHT)
    (open_work,) = within(rectifications.list_rectifications, None, None, None, actor=officer)["items"]
    assert within(author_access.get_rating_by_code, code)["answers"] == []
    for action, note in (("verify", None), ("answer", "We heat now."), ("settle", "It is warm.")):
        within(steps.act, open_work["id"], action, note, None, actor=officer)
    shown = within(author_access.get_rating_by_code, code)
    assert (shown["answers"], shown["actions"]) == (["We heat now.", "It is warm."], ["satisfied", "dissatisfied"])
    for _ in range(2):
        replied = within(author_access.reply, code, "satisfied")
        assert (replied["actions"], replied["outcome"]) == ([], "satisfied")


def test_removed_venue_cannot_be_rated(within, venue, officer):
    for stranger in (ANONYMOUS, AUDITOR, Actor("bob", "web")):
        with pytest.raises(NotPermitted):
            within(venues.remove_place, venue, actor=stranger)
    other = Actor("kim", "web", roles=("officer",), department="elsewhere")
    with pytest.raises(NotFound):
        within(venues.remove_place, venue, actor=other)
    within(venues.remove_place, venue, actor=officer)
    assert within(venues.list_places, None, None, actor=officer)["items"] == []
    for unknown in (venue, "\0", "\ud800", None):
        with pytest.raises(NotFound):
            visit(within, unknown)


@pytest.mark.parametrize(
    "arguments",
    [({}, "511602", None), (NAME | {"en": " "}, "511602", None), (NAME, "", None), (NAME, "511602", "x" * 65)],
    ids=["no name", "blank", "no region", "long"],
)
def test_venue_needs_a_name_in_three_languages_and_a_region(within, officer, arguments):
    with pytest.raises(InvalidInput):
        within(venues.add_place, *arguments, actor=officer)


def test_venues_are_paginated(within, officer):
    added = {within(venues.add_place, NAME, "511602", None, actor=officer)["id"] for _ in range(3)}
    first = within(venues.list_places, None, 2, actor=officer)
    rest = within(venues.list_places, first["next"], 2, actor=officer)
    assert {each["id"] for each in (*first["items"], *rest["items"])} == added
    assert rest["next"] is None


def marks_of(within, department):
    found, cursor = [], None
    while True:
        listed = within(queries.list_rating_marks, cursor, 100, actor=AUDITOR)
        found += [mark for mark in listed["items"] if mark["department"] == department]
        if (cursor := listed["next"]) is None:
            return found


@pytest.mark.attack("a clerk rates for citizens, or urges them to raise a rating")
def test_the_auditor_sees_ratings_that_may_have_been_pressed_for(within, rating_database):
    department = f"department-{uuid.uuid4()}"
    case = Case(rating_database, department=department)
    case.rate(1, 2)
    case.change(1, 5)
    case.rate(2, origin=Origin(is_clerks=True))
    raised, clerks = sorted(marks_of(within, department), key=lambda mark: mark["kind"], reverse=True)
    assert (raised["kind"], raised["score_before"], raised["score"]) == ("raised", 2, 5)
    assert (clerks["kind"], clerks["number"], clerks["encounter"]) == ("clerks-browser", case.number, 2)
    with pytest.raises(NotPermitted):
        within(queries.list_rating_marks, None, None, actor=case.citizen)


@pytest.mark.attack("a clerk rates for citizens, or urges them to raise a rating")
def test_a_burst_from_one_browser_or_window_is_marked(within, rating_database):
    department, browser = f"department-{uuid.uuid4()}", Origin(f"browser-{uuid.uuid4()}")
    for _ in range(7):
        Case(rating_database, department=department).rate(1, origin=browser)
    assert [mark["kind"] for mark in marks_of(within, department)] == ["burst-of-browser"] * 2
    department = f"department-{uuid.uuid4()}"
    for _ in range(12):
        Case(rating_database, department=department).rate(1, about="window", window="Window 3")
    assert [mark["kind"] for mark in marks_of(within, department)] == ["burst-of-window"] * 2


@pytest.fixture
def in_hall():
    """Let all calls come from the one IP address of a hall."""
    token = request_context.client_ip.set(f"198.51.100.{uuid.uuid4().int % 250}")
    yield
    request_context.client_ip.reset(token)


def bursts_of(within, venue):
    listed = within(queries.list_rating_marks, None, None, actor=AUDITOR)["bursts"]["items"]
    return [burst for burst in listed if burst["place"] == venue]


def count_read(within, officer):
    return len(within(queries.list_anonymous_ratings, None, 100, actor=officer)["items"])


@pytest.mark.usefixtures("in_hall")
def test_many_visitors_behind_one_ip_are_not_held(rating_database, within, venue, officer):
    given = [visit(within, venue, f"phone-{each}", score=5) for each in range(40)]
    assert {each["held"] for each in given} == {None}
    assert bursts_of(within, venue) == []
    pass_night(rating_database, MORNING + NIGHT)
    assert count_read(within, officer) == 40


@pytest.mark.parametrize("is_new", [True, False], ids=["without a cookie", "with a new cookie each time"])
@pytest.mark.usefixtures("in_hall")
def test_bot_burst_is_held_for_the_auditor(rating_database, within, venue, officer, is_new):
    at_once = 10 if is_new else 100
    given = [
        visit(within, venue, f"try-{each}", score=1, comment="Bad!", is_new=is_new) for each in range(at_once + 20)
    ]
    assert [each["held"] for each in given] == [None] * at_once + [burst_detection.WAITING] * 20
    # a visitor behind the same IP address is no bot
    assert not is_new or visit(within, venue, "phone")["held"] is None
    pass_night(rating_database, MORNING + NIGHT)
    read = count_read(within, officer)
    assert read == min(at_once + is_new, 100)
    (burst,) = bursts_of(within, venue)
    assert (burst["ratings"], burst["scores"]["1"], burst["different_comments"]) == (20, 20, 1)
    assert not {"id", "code", "browser", "account"} & set(burst), "nothing says who has rated"
    # one more has arrived since the auditor has seen the burst
    visit(within, venue, "late", score=1, is_new=is_new, at=MORNING + timedelta(minutes=1))
    within(burst_detection.check_burst, venue, burst["kind"], 20, actor=AUDITOR, is_counted=True)
    assert [left["ratings"] for left in bursts_of(within, venue)] == [1]
    pass_night(rating_database, MORNING + DAY + NIGHT)
    assert within(author_access.get_rating_by_code, given[-1]["code"])["held"] is None
    with rating_database.transaction() as session:
        counted = "SELECT count(*) FROM anonymous_ratings WHERE place = :place"
        assert session.execute(text(counted), {"place": venue}).scalar_one() == at_once + 20 + is_new


def test_rejected_burst_is_not_counted_and_its_authors_see_that(rating_database, within, venue, officer):
    given = [visit(within, venue, f"try-{each}", score=1, is_new=True) for each in range(12)]
    assert within(author_access.get_rating_by_code, given[-1]["code"])["held"] == burst_detection.WAITING
    (burst,) = bursts_of(within, venue)
    assert (burst["ratings"], burst["scores"]) == (2, None), "what two people have said is not shown"
    within(burst_detection.check_burst, venue, burst["kind"], 2, actor=AUDITOR, is_counted=False)
    assert bursts_of(within, venue) == []
    with pytest.raises(NotFound):
        within(burst_detection.check_burst, venue, burst["kind"], 2, actor=AUDITOR, is_counted=True)
    pass_night(rating_database, MORNING + NIGHT)
    assert count_read(within, officer) == 10
    assert within(author_access.get_rating_by_code, given[-1]["code"])["held"] == burst_detection.REFUSED
    pass_night(rating_database, MORNING + DAY + burst_detection.RETENTION + NIGHT)
    with pytest.raises(NotFound):
        within(author_access.get_rating_by_code, given[-1]["code"])


def test_only_auditors_decide_and_about_real_bursts(within, venue, officer):
    for stranger in (ANONYMOUS, officer, Actor("bob", "web")):
        with pytest.raises(NotPermitted):
            within(burst_detection.check_burst, venue, burst_detection.KINDS[0], 1, actor=stranger, is_counted=True)
        with pytest.raises(NotPermitted):
            within(burst_detection.count_bursts, actor=stranger)
    for wrong, kind in (
        (venue, burst_detection.KINDS[0]),
        ("\0", burst_detection.KINDS[0]),
        (venue, burst_detection.REFUSED),
    ):
        with pytest.raises(NotFound):
            within(burst_detection.check_burst, wrong, kind, 1, actor=AUDITOR, is_counted=True)
    for ratings in (0, "1", None):
        with pytest.raises(InvalidInput):
            within(
                burst_detection.check_burst, venue, burst_detection.KINDS[0], ratings, actor=AUDITOR, is_counted=True
            )

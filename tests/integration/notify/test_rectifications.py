"""Somebody who has rated gets the answer and a second question. If the work is overdue, everybody with the role is
notified."""

import uuid
from datetime import UTC, datetime

import httpx2
import pytest
from sqlalchemy import text

from chassis.domain.calendars import WEEKDAYS_EVERYWHERE
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import (
    MessageWaiting,
    RaterAnswered,
    RaterAsked,
    RectificationAnswered,
    RectificationClosed,
    RectificationEscalated,
    RectificationSettled,
    RectificationWaiting,
)
from services.notify import queries
from services.notify.contact_and_case_client import Directory
from services.notify.escalations import commands as escalations
from services.notify.escalations.digests import Mornings
from services.notify.handlers.citizens import notify_rater

AT = datetime(2026, 3, 4, 5, 6, 7, tzinfo=UTC)
HALL = "https://hall.example"


@pytest.fixture
def rater():
    return str(uuid.uuid4())


@pytest.fixture
def inbox(notify_database):
    def list_inbox(subject):
        with notify_database.transaction() as session:
            page = queries.list_inbox(session, subject, None, 20)
        return queries.present_inbox(page, lambda _: {"en": "Elderly concession card"}, HALL)["items"]

    return list_inbox


def handle(database, event, handler=notify_rater, times=2):
    envelope = Envelope(str(uuid.uuid4()), 3, AT, "web", "officer", event)
    for _ in range(times):
        with database.transaction() as session:
            handler(session, envelope)


def test_rater_is_notified_once_of_each_rectification_step(notify_database, rater, inbox):
    about = ("r", "N-1", "elderly-card", "civil-affairs", "511602", rater)
    handle(notify_database, RectificationAnswered(*about))
    handle(notify_database, RectificationSettled(*about))
    for outcome in ("satisfied", "silence", "raised", "appeal_upheld"):
        handle(notify_database, RectificationClosed(*about, outcome))
    messages = inbox(rater)
    assert sorted(each["event"] for each in messages) == [
        "rectification.answered",
        "rectification.closed",
        "rectification.settled",
    ]
    assert all("Elderly concession card" in each["subject"]["en"] for each in messages)


def test_notification_of_a_rating_without_a_case_names_no_item(notify_database, rater, inbox):
    for event in (RaterAnswered, RaterAsked):
        handle(notify_database, event("n", rater))
    messages = inbox(rater)
    assert {each["event"] for each in messages} == {"rater.answered", "rater.asked"}
    assert {(each["number"], each["item"]) for each in messages} == {(None, None)}
    assert all("code" in each["body"]["en"] for each in messages)


@pytest.mark.parametrize(
    ("task", "role"),
    [("to-confirm", "officer"), ("to-verify", "officer"), ("to-continue", "officer"), ("to-review", "supervisor")],
)
@pytest.mark.parametrize(
    ("rectification", "page"), [("r-1", "/work/rectifications/r-1"), ("-", "/work/rectifications")]
)
def test_staff_whose_turn_it_is_get_a_link_to_the_bad_rating(
    notify_database, rater, inbox, task, role, rectification, page
):
    with notify_database.transaction() as session:
        session.execute(text("DELETE FROM escalations"))
    waiting = RectificationWaiting("n", task, "parks", "511602", rectification)
    handle(notify_database, waiting, escalations.save_of_waiting_rating)

    def staff_of(*workplace):
        return [rater] if workplace == (role, "parks", "511602") else []

    escalations.notify_due(notify_database, staff_of, Mornings(WEEKDAYS_EVERYWHERE, "Asia/Shanghai"))
    (message,) = inbox(rater)
    assert (message["event"], message["page"], message["number"]) == (f"rectification.{task}", page, None)
    assert "None" not in message["subject"]["en"] + message["body"]["en"]


@pytest.mark.parametrize(
    ("waiting", "save", "kind", "page"),
    [
        (
            MessageWaiting("n", "-", "parks", "511602"),
            escalations.save_of_waiting_message,
            "work.messages-inherited",
            "/work/messages",
        ),
        (
            RectificationWaiting("n", "to-take-over", "parks", "511602"),
            escalations.save_of_waiting_rating,
            "rectification.to-take-over",
            "/work/rectifications",
        ),
    ],
)
def test_officers_get_a_link_to_the_work_that_they_inherit(notify_database, rater, inbox, waiting, save, kind, page):
    with notify_database.transaction() as session:
        session.execute(text("DELETE FROM escalations"))
    handle(notify_database, waiting, save)

    def staff_of(*workplace):
        return [rater] if workplace == ("officer", "parks", "511602") else []

    escalations.notify_due(notify_database, staff_of, Mornings(WEEKDAYS_EVERYWHERE, "Asia/Shanghai"))
    (message,) = inbox(rater)
    assert (message["event"], message["page"], message["number"]) == (kind, page, None)


def test_overdue_rectification_names_its_place(notify_database, rater):
    with notify_database.transaction() as session:
        session.execute(text("DELETE FROM escalations"))
    overdue = RectificationEscalated("n", "r", "-", "parks", "511602", "-", 1, "supervisor", "parks", "p-1")
    handle(notify_database, overdue, escalations.save_of_rating)
    escalations.notify_due(notify_database, lambda *_: [rater], Mornings(WEEKDAYS_EVERYWHERE, "Asia/Shanghai"))

    def api(request):
        if request.url.path == "/api/v1/places/p-1":
            return httpx2.Response(200, json={"id": "p-1", "name": {"en": "East Care Home"}})
        return httpx2.Response(200, json={"access_token": "token", "expires_in": 300})

    directory = Directory(httpx2.Client(base_url="http://api", transport=httpx2.MockTransport(api)), "secret")
    with notify_database.transaction() as session:
        page = queries.list_inbox(session, rater, None, 20)
    (message,) = queries.present_inbox(page, directory.item_names, HALL)["items"]
    assert "East Care Home" in message["subject"]["en"]
    assert message["item"] is None


@pytest.mark.parametrize("role", ["operator", "supervisor"])
def test_operators_are_not_told_which_place_has_a_bad_rating(notify_database, rater, role):
    with notify_database.transaction() as session:
        session.execute(text("DELETE FROM escalations"))
    overdue = RectificationEscalated("n", "r", "-", "parks", "511602", "-", 1, role, "parks", "p-1")
    handle(notify_database, overdue, escalations.save_of_rating)

    def only_operators(wanted, *_):
        return [rater] if wanted == "operator" else []

    escalations.notify_due(notify_database, only_operators, Mornings(WEEKDAYS_EVERYWHERE, "Asia/Shanghai"))
    with notify_database.transaction() as session:
        page = queries.list_inbox(session, rater, None, 20)
    (message,) = queries.present_inbox(page, lambda _: {"en": "East Care Home"}, HALL)["items"]
    assert "East Care Home" not in message["subject"]["en"] + message["body"]["en"]


@pytest.mark.parametrize(
    ("role", "item", "event"),
    [
        ("supervisor", "elderly-card", "rectification.escalated"),
        ("supervisor", "-", "rectification.escalated"),
        ("operator", "elderly-card", "rectification.escalated-further"),
        ("officer", "elderly-card", "rectification.escalated-unattended"),
    ],
)
def test_overdue_rectification_is_escalated_without_a_case_number(notify_database, rater, inbox, role, item, event):
    with notify_database.transaction() as session:
        session.execute(text("DELETE FROM escalations"))
    overdue = RectificationEscalated("n", "r", item, "parks", "511602", "2026-03-03", 1, role, "civil-affairs")
    handle(notify_database, overdue, escalations.save_of_rating)

    def staff_of(required_role, department, region):
        found = {"supervisor": ("civil-affairs", "511602"), "operator": (None, None)}.get(required_role)
        return [rater] if found == (department, region) else []

    escalations.notify_due(notify_database, staff_of, Mornings(WEEKDAYS_EVERYWHERE, "Asia/Shanghai"))
    [messages] = inbox(rater)
    assert (messages["event"], messages["number"]) == (event, None)
    assert ("Elderly" in messages["subject"]["en"]) == (item != "-")
    assert "None" not in messages["subject"]["en"] + messages["body"]["en"]
    assert ("civil-affairs" in messages["subject"]["en"]) == (event != "rectification.escalated")

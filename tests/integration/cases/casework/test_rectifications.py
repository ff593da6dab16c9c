"""What follows a bad rating, in the shared history of its case."""

import uuid
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial

import pytest
from sqlalchemy import text

from onehall.contracts.actors import SYSTEM, Actor, Mandate
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import RatingChanged, RatingGiven, RectificationClosed, RectificationOpened
from onehall.contracts.events.rectifications import HISTORY_OF
from services.cases.casework import case_file, rating_event_handler, rectification_event_handler
from services.cases.catalogue.yaml_loader import shipped
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from tests.support.cases.staff_actions import act_as_staff
from tests.support.cases.transactions import transaction

NOW = datetime(2026, 3, 2, 1, 30, tzinfo=UTC)
OFFICER = Actor("dan", "web", roles=("officer",), department="civil-affairs")


@pytest.fixture
def citizen():
    return Actor(str(uuid.uuid4()), "web")


@pytest.fixture
def number(cases_database, citizen):
    catalogue = shipped()
    form = dict(catalogue.get("elderly-card").description["example"])
    filing = application_checks.prepare_filing(catalogue, citizen, Application("elderly-card", form))
    with cases_database.transaction() as session:
        return submission.submit_case(transaction(session, now=NOW), filing)["number"]


def test_every_step_is_an_entry_by_whoever_took_it_and_an_event_for_departments(cases_database, citizen, number):
    actors = ["citizen", "supervisor", *["officer"] * (len(HISTORY_OF) - 3), "system"]
    for sequence, (step, actor) in enumerate(zip(HISTORY_OF, actors, strict=True), 1):
        outcome = {"outcome": "silence"} if step is RectificationClosed else {}
        data = step("r", number, "elderly-card", "civil-affairs", "511602", citizen.subject, **outcome)
        with cases_database.transaction() as session:
            envelope = Envelope("e", sequence, NOW, "web", actor, data)
            rectification_event_handler.handle_rectification(transaction(session, now=NOW), envelope)
    with cases_database.transaction() as session:
        entries = case_file.get_history(transaction(session, citizen), number)["items"][1:]
        rows = session.execute(text("SELECT body FROM outbox WHERE subject = :number ORDER BY id"), {"number": number})
        events = [Envelope.from_json(body) for (body,) in rows][1:]
    assert [(entry["event"], entry["actor"]) for entry in entries] == [
        (event.type, actor) for event, actor in zip(HISTORY_OF.values(), actors, strict=True)
    ]
    assert [event.type for event in events] == [entry["event"] for entry in entries]
    assert [event.sequence for event in events] == [entry["sequence"] for entry in entries]
    assert events[-1].data.outcome == "silence"


@pytest.mark.parametrize(
    "who",
    [{"act": "agent"}, {"act": "carol", "channel": "hall"}, {"act": "agent", "mandate": Mandate(item="elderly-card")}],
    ids=["guardian", "clerk at a counter", "agent"],
)
def test_nobody_who_acts_for_the_applicant_reads_that_they_have_rated(cases_database, citizen, number, who):
    def call(use_case, *arguments, actor=SYSTEM):
        with cases_database.transaction() as session:
            return use_case(transaction(session, actor, NOW), *arguments)

    delegate = replace(citizen, **who)
    about = (number, "elderly-card", "civil-affairs", "511602")
    for action in ("accept", "approve"):
        call(partial(act_as_staff, versions="*"), number, action, actor=OFFICER)
    before = call(case_file.get_version, number, actor=delegate)
    for sequence, event in enumerate(
        (
            RatingGiven(*about, "public-service", citizen.subject, score=2),
            RatingChanged(*about, "public-service", citizen.subject, score=1),
        ),
        1,
    ):
        call(rating_event_handler.handle_rating, Envelope("e", sequence, NOW, "web", "citizen", event))
    opened = RectificationOpened("r", *about, citizen.subject)
    call(rectification_event_handler.handle_rectification, Envelope("e", 1, NOW, "web", "citizen", opened))
    rating_events = {"case.rated", "case.rating-changed", "case.rectification-opened"}
    for reader, is_visible in ((citizen, True), (OFFICER, True), (delegate, False)):
        history = call(case_file.get_history, number, actor=reader)["items"]
        on_page = call(case_file.get_case_file, number, actor=reader)["history"]
        # only the pages name an entry's office
        assert history == [{name: value for name, value in entry.items() if name != "office"} for entry in on_page]
        assert {entry["event"] for entry in history} & rating_events == (rating_events if is_visible else set())
    assert call(case_file.get_version, number, actor=citizen) == before + len(rating_events)
    assert call(case_file.get_version, number, actor=delegate) == before, (
        "the version that an open page asks for does not change either"
    )

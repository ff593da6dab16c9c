"""A case is filed at the hall of another region, and decided where it belongs, over a real PostgreSQL. The history
records who passed what to whom."""

import uuid
from dataclasses import replace
from datetime import UTC, datetime

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound, NotPermitted, VersionNeeded
from services.cases.casework import case_actions, case_file
from services.cases.catalogue.yaml_loader import shipped
from services.cases.core.handling import assignable_officers
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from services.cases.filing.drafts import commands as drafts
from services.cases.filing.drafts import queries as draft_queries
from services.cases.lists import export, worklist
from services.cases.lists import queries as lists
from tests.support.cases.places import read_places
from tests.support.cases.transactions import transaction

CATALOGUE = shipped()
PLACES = read_places()
NOW = datetime(2026, 3, 2, 2, 0, tzinfo=UTC)
CLERK = Actor(subject="fay", client="hall", channel="hall", roles=("clerk",), hall="chengdu-centre")
LOCAL_CLERK = Actor(subject="carol", client="hall", channel="hall", roles=("clerk",), hall="civic-centre")
OFFICER = Actor(subject="dan", client="web", roles=("officer",), department="civil-affairs")
OTHER = Actor(subject="eve", client="web", roles=("officer",), department="market-regulation")
DOCUMENTS = [{"document": "parents-identity-cards"}, {"document": "household-register", "form": "copy", "copies": 2}]


@pytest.fixture
def counter(cases_database):
    return Counter(cases_database)


class Counter:
    """A citizen at the counter of a hall in Chengdu, who reports a birth. The case belongs to another region,
    Guang'an."""

    def __init__(self, database):
        self.database = database
        self.citizen = Actor(subject=str(uuid.uuid4()), client="web")
        self.number = None

    def file(self, hall="chengdu-centre"):
        at_counter = {"act": CLERK.subject, "acr": 3, "hall": hall, "checks": ("id-number", "registry")}
        actor = Actor(subject=self.citizen.subject, client="hall", channel="hall", **at_counter)
        form = CATALOGUE.get("birth-registration").description["example"]
        filing = application_checks.prepare_filing(
            CATALOGUE, actor, Application("birth-registration", form), places=PLACES
        )
        with self.database.transaction() as session:
            self.number = submission.submit_case(transaction(session, now=NOW), filing)["number"]

    def act(self, actor, action, note=None, **details):
        with self.database.transaction() as session:
            sequence = case_file.get_case(transaction(session, self.citizen), self.number)["sequence"]
            return case_actions.act_on_case(
                transaction(session, actor, places=PLACES, now=NOW),
                self.number,
                action,
                note=note,
                details=details or None,
                versions=[sequence],
            )

    def file_of(self, actor):
        with self.database.transaction() as session:
            return case_file.get_case_file(transaction(session, actor, places=PLACES), self.number)

    def trail(self, actor=None):
        return [
            (entry["event"], entry["giver"]["code"], entry["taker"]["code"])
            for entry in self.file_of(actor or self.citizen)["crossing"]["trail"]
        ]


def test_papers_go_there_the_result_comes_back_and_everybody_reads_who_passed_what_to_whom(counter):
    counter.file()
    counter.act(CLERK, "pass_on", note="by courier", papers=DOCUMENTS)
    counter.act(OFFICER, "receive_papers")
    counter.act(OFFICER, "accept")
    counter.act(OFFICER, "approve")
    counter.act(OFFICER, "pass_on")
    assert counter.act(CLERK, "receive_papers")["papers"] == "result-at-hall"
    assert counter.act(CLERK, "deliver", way="counter")["delivered_by"] == "counter"
    there, back = ("chengdu-centre", "civil-affairs"), ("civil-affairs", "chengdu-centre")
    trail = [
        ("case.submitted", "applicant", "chengdu-centre"),
        ("case.passed-on", *there),
        ("case.papers-received", *there),
        ("case.passed-on", *back),
        ("case.papers-received", *back),
    ]
    for reader in (counter.citizen, CLERK, OFFICER):
        assert counter.trail(reader) == trail
    crossing = counter.file_of(counter.citizen)["crossing"]
    whole = [{"form": "original", "copies": 1} | each for each in DOCUMENTS]
    assert crossing["trail"][1]["papers"] == whole
    assert crossing["trail"][1]["note"] == "by courier"
    assert crossing["trail"][0]["checks"] == ["id-number", "registry"], (
        "the applicant's identity was checked at the counter"
    )
    assert crossing["filed_hall"]["name"]["en"] == "Chengdu Jinjiang hall"


def test_a_result_on_paper_is_handed_out_by_the_hall_that_has_it(counter):
    counter.file()
    counter.act(OFFICER, "accept")
    counter.act(OFFICER, "approve")
    with pytest.raises(ActionNotAllowed):
        counter.act(CLERK, "deliver", way="counter")
    assert "deliver" in counter.file_of(OFFICER)["actions"]
    counter.act(OFFICER, "pass_on")
    with pytest.raises(ActionNotAllowed):
        counter.act(CLERK, "deliver", way="counter")
    # the result was lost on its way, and is delivered again
    assert counter.act(OFFICER, "deliver", way="post")["delivered_by"] == "post"


def test_returning_papers_needs_a_reason_and_they_can_be_sent_again(counter):
    counter.file()
    counter.act(CLERK, "pass_on", papers=DOCUMENTS)
    with pytest.raises(InvalidInput):
        counter.act(OFFICER, "return_papers")
    counter.act(OFFICER, "return_papers", note="the copy cannot be read")
    assert counter.act(CLERK, "pass_on", papers=DOCUMENTS)["papers"] == "under-way"


def test_the_filing_hall_cannot_accept_a_case_of_another_region(counter):
    counter.file()
    with pytest.raises(NotPermitted):
        counter.act(CLERK, "accept")
    assert "accept" not in counter.file_of(CLERK)["actions"]
    counter.act(LOCAL_CLERK, "accept")


@pytest.mark.parametrize(
    ("actor", "action", "details"),
    [
        (LOCAL_CLERK, "pass_on", {"papers": DOCUMENTS}),
        (OFFICER, "pass_on", {"papers": DOCUMENTS}),
        (OFFICER, "receive_papers", {}),
        (CLERK, "receive_papers", {}),
        (OFFICER, "return_papers", {}),
    ],
)
def test_only_the_holder_passes_papers_on_and_only_the_recipient_receives_them(counter, actor, action, details):
    counter.file()
    with pytest.raises(ActionNotAllowed):
        counter.act(actor, action, note="x", **details)


@pytest.mark.parametrize(
    "papers",
    [
        [],
        [{"document": "no-such"}],
        [{"document": "photo", "form": "rumour"}],
        [{}],
        "all",
        [{"document": "x", "copies": 0}],
    ],
)
def test_passing_on_needs_a_valid_list_of_papers(counter, papers):
    counter.file()
    with pytest.raises(InvalidInput):
        counter.act(CLERK, "pass_on", papers=papers)


def test_a_case_of_the_own_region_has_no_trail(counter):
    counter.file("civic-centre")
    assert counter.file_of(counter.citizen)["crossing"] is None
    with pytest.raises(ActionNotAllowed):
        counter.act(LOCAL_CLERK, "pass_on", papers=DOCUMENTS)


def test_a_transfer_moves_the_case_and_keeps_its_deadline(counter):
    counter.file("civic-centre")
    before = counter.file_of(counter.citizen)["case"]
    offered = counter.file_of(OFFICER)["choices"]["transfer"]
    assert {"market-regulation", "civil-affairs"} == {each["department"] for each in offered}
    case = counter.act(OFFICER, "transfer", note="lives in Qianfeng", to="civil-affairs", region="511603")
    assert (case["region"], case["due"] | {"answer_on": case["due"]["on"]}) == ("511603", before["due"])
    case = counter.act(OFFICER, "transfer", note="not ours", to="market-regulation")
    assert (case["department"], case["region"], case["handled_by"]) == (
        "market-regulation",
        "511603",
        "market-regulation",
    )
    with pytest.raises(NotPermitted):
        counter.act(OFFICER, "accept")
    counter.act(OTHER, "accept")
    assert counter.act(OTHER, "approve")["decision"] == "approved"
    assert [event for event, _, _ in counter.trail()] == ["case.transferred"] * 2


@pytest.mark.parametrize(
    "to", [{"to": "no-such-office"}, {"to": "civil-affairs"}, {"to": "civil-affairs", "region": "110101"}, {}]
)
def test_a_transfer_needs_another_competent_department_or_region(counter, to):
    counter.file("civic-centre")
    with pytest.raises(InvalidInput):
        counter.act(OFFICER, "transfer", note="x", **to)


def test_a_transfer_requires_the_expected_version(counter):
    counter.file("civic-centre")
    with counter.database.transaction() as session, pytest.raises(VersionNeeded):
        case_actions.act_on_case(
            transaction(session, OFFICER, places=PLACES, now=NOW),
            counter.number,
            "transfer",
            note="x",
            details={"to": "market-regulation"},
        )


def of_hall(actor, hall):
    """Return the actor of somebody who works at this hall, with the region of the hall. The service adds the region to
    each call in the same way."""
    return replace(actor, hall=hall, region=PLACES.region_of(hall))


AT_HOME, ABROAD = of_hall(OFFICER, "civic-centre"), of_hall(replace(OFFICER, subject="gus"), "chengdu-centre")


def test_an_officer_sees_and_handles_only_cases_of_their_region(counter):
    counter.file()
    counter.act(of_hall(CLERK, "chengdu-centre"), "pass_on", papers=DOCUMENTS)
    for action in ("receive_papers", "accept", "claim", "transfer"):
        with pytest.raises(NotPermitted):
            counter.act(ABROAD, action, note="x")
    with pytest.raises(NotFound):
        counter.file_of(ABROAD)
    counter.act(AT_HOME, "receive_papers")
    counter.act(AT_HOME, "accept")
    assert counter.act(AT_HOME, "approve")["decision"] == "approved"
    with pytest.raises(NotPermitted):
        counter.act(ABROAD, "reopen", note="x")


def test_lists_and_the_worklist_are_those_of_the_region(counter):
    with counter.database.transaction() as session:
        # move the cases of other tests to another region, because they would fill the first page
        session.execute(text("UPDATE cases SET region = '110101'"))
    counter.file()

    def numbers(actor):
        with counter.database.transaction() as session:
            listed = lists.list_cases(transaction(session, actor), None, 100)["items"]
            params = {"shown": None, "cursor": None, "limit": 100, "name": None}
            work = worklist.list_work(transaction(session, actor, NOW), **params)["items"]
            rows = export.list_rows(transaction(session, actor), None, None)["items"]
        return [{case["number"] for case in each} for each in (listed, work, rows)]

    assert all(counter.number in found for found in numbers(AT_HOME))
    # an officer of the city also sees the cases of its counties
    assert all(counter.number in found for found in numbers(replace(OFFICER, region="511600")))
    assert numbers(ABROAD) == [set(), set(), set()]


def test_a_case_is_assigned_to_nobody_of_another_region(counter):
    counter.file("civic-centre")
    for officer in (AT_HOME, ABROAD):
        with counter.database.transaction() as session:
            assignable_officers.remember(transaction(session, officer, datetime.now(UTC)))
    counter.act(AT_HOME, "accept")
    assert "gus" not in str(counter.file_of(AT_HOME)["choices"].get("assign"))
    with pytest.raises(InvalidInput):
        counter.act(AT_HOME, "assign", to="gus")


def test_a_clerk_of_a_third_region_does_nothing_and_one_of_the_filing_hall_passes_on_only(counter):
    counter.file()
    third = of_hall(replace(CLERK, subject="ida"), "chongqing-centre")
    filing = of_hall(CLERK, "chengdu-centre")
    for clerk in (third, filing):
        for action in ("accept", "claim"):
            with pytest.raises(NotPermitted):
                counter.act(clerk, action)
    assert counter.file_of(third)["actions"] == []
    assert counter.file_of(filing)["actions"] == ["pass_on"]
    counter.act(of_hall(LOCAL_CLERK, "civic-centre"), "accept")


def test_after_a_transfer_only_the_new_region_can_accept(counter):
    counter.file("civic-centre")
    counter.act(AT_HOME, "transfer", note="lives in Chengdu", to="civil-affairs", region="510104")
    with pytest.raises(NotPermitted):
        counter.act(AT_HOME, "accept")
    counter.act(ABROAD, "accept")


def test_a_case_transferred_to_the_filing_region_can_be_accepted_at_its_counter(counter):
    counter.file()
    counter.act(OFFICER, "transfer", note="lives in Chengdu", to="civil-affairs", region="510104")
    assert counter.act(of_hall(CLERK, "chengdu-centre"), "accept")["status"] == "accepted"


@pytest.mark.parametrize(("clerk", "may_accept"), [(CLERK, False), (LOCAL_CLERK, True)], ids=["elsewhere", "local"])
def test_a_draft_says_whether_the_clerk_may_accept_the_case(counter, clerk, may_accept):
    visit = replace(counter.citizen, client="hall", channel="hall", act=clerk.subject, acr=3, hall=clerk.hall)
    draft = str(uuid.uuid4())
    with counter.database.transaction() as session:
        tx = transaction(session, visit, places=PLACES, now=NOW)
        drafts.save_draft(tx, draft, "birth-registration", {}, 0)
        assert draft_queries.get_draft(tx, draft)["may_accept"] is may_accept
    counter.file(clerk.hall)
    assert ("accept" in counter.file_of(clerk)["actions"]) is may_accept

"""A case is filed at the hall of another region, and decided where it belongs, over a real PostgreSQL. The history
records who passed what to whom."""

import uuid
from dataclasses import replace
from datetime import UTC, datetime

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound, NotPermitted, VersionNeeded
from services.cases.casework import case_actions
from services.cases.catalogue.yaml_loader import shipped
from services.cases.core.handling import assignable_officers
from services.cases.filing.drafts import commands as drafts
from services.cases.filing.drafts import queries as draft_queries
from services.cases.lists import export, worklist
from services.cases.lists import queries as lists
from tests.support.cases.driver import NOW, OFFICER, CaseDriver
from tests.support.cases.places import read_places
from tests.support.cases.transactions import transaction

CATALOGUE = shipped()
PLACES = read_places()
CLERK = Actor(subject="fay", client="hall", channel="hall", roles=("clerk",), hall="chengdu-centre")
LOCAL_CLERK = Actor(subject="carol", client="hall", channel="hall", roles=("clerk",), hall="civic-centre")
OTHER = Actor(subject="eve", client="web", roles=("officer",), department="market-regulation")
DOCUMENTS = [{"document": "parents-identity-cards"}, {"document": "household-register", "form": "copy", "copies": 2}]


@pytest.fixture
def counter(cases_database):
    return Counter(cases_database)


class Counter(CaseDriver):
    """A citizen at the counter of a hall in Chengdu, who reports a birth. The case belongs to another region,
    Guang'an."""

    places = PLACES
    assurance = 0
    note = None

    def file_at(self, hall="chengdu-centre"):
        at_counter = {"act": CLERK.subject, "acr": 3, "hall": hall, "checks": ("id-number", "registry")}
        actor = Actor(subject=self.citizen.subject, client="hall", channel="hall", **at_counter)
        self.number = self.file("birth-registration", actor)

    @property
    def versions(self):
        return [self.call("get_case", self.number)["sequence"]]

    def trail(self, actor=None):
        return [
            (entry["event"], entry["giver"]["code"], entry["taker"]["code"])
            for entry in self.read_case(actor or self.citizen)["crossing"]["trail"]
        ]


def test_papers_go_there_the_result_comes_back_and_everybody_reads_who_passed_what_to_whom(counter):
    counter.file_at()
    counter.act("pass_on", CLERK, note="by courier", papers=DOCUMENTS)
    counter.act("receive_papers", OFFICER)
    counter.act("accept", OFFICER)
    counter.approve_anyway(OFFICER)
    counter.act("pass_on", OFFICER)
    assert counter.act("receive_papers", CLERK)["papers"] == "result-at-hall"
    assert counter.act("deliver", CLERK, way="counter")["delivered_by"] == "counter"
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
    crossing = counter.read_case(counter.citizen)["crossing"]
    whole = [{"form": "original", "copies": 1} | each for each in DOCUMENTS]
    assert crossing["trail"][1]["papers"] == whole
    assert crossing["trail"][1]["note"] == "by courier"
    assert crossing["trail"][0]["checks"] == ["id-number", "registry"], (
        "the applicant's identity was checked at the counter"
    )
    assert crossing["filed_hall"]["name"]["en"] == "Chengdu Jinjiang hall"


def test_a_result_on_paper_is_handed_out_by_the_hall_that_has_it(counter):
    counter.file_at()
    counter.act("accept", OFFICER)
    counter.approve_anyway(OFFICER)
    with pytest.raises(ActionNotAllowed):
        counter.act("deliver", CLERK, way="counter")
    assert "deliver" in counter.read_case(OFFICER)["actions"]
    counter.act("pass_on", OFFICER)
    with pytest.raises(ActionNotAllowed):
        counter.act("deliver", CLERK, way="counter")
    # the result was lost on its way, and is delivered again
    assert counter.act("deliver", OFFICER, way="post")["delivered_by"] == "post"


def test_returning_papers_needs_a_reason_and_they_can_be_sent_again(counter):
    counter.file_at()
    counter.act("pass_on", CLERK, papers=DOCUMENTS)
    with pytest.raises(InvalidInput):
        counter.act("return_papers", OFFICER)
    counter.act("return_papers", OFFICER, note="the copy cannot be read")
    assert counter.act("pass_on", CLERK, papers=DOCUMENTS)["papers"] == "under-way"


def test_the_filing_hall_cannot_accept_a_case_of_another_region(counter):
    counter.file_at()
    with pytest.raises(NotPermitted):
        counter.act("accept", CLERK)
    assert "accept" not in counter.read_case(CLERK)["actions"]
    counter.act("accept", LOCAL_CLERK)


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
    counter.file_at()
    with pytest.raises(ActionNotAllowed):
        counter.act(action, actor, note="x", **details)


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
    counter.file_at()
    with pytest.raises(InvalidInput):
        counter.act("pass_on", CLERK, papers=papers)


def test_a_case_of_the_own_region_has_no_trail(counter):
    counter.file_at("civic-centre")
    assert counter.read_case(counter.citizen)["crossing"] is None
    with pytest.raises(ActionNotAllowed):
        counter.act("pass_on", LOCAL_CLERK, papers=DOCUMENTS)


def test_a_transfer_moves_the_case_and_keeps_its_deadline(counter):
    counter.file_at("civic-centre")
    before = counter.read_case(counter.citizen)["case"]
    offered = counter.read_case(OFFICER)["other_offices"]
    assert {"market-regulation", "civil-affairs"} == {each["department"] for each in offered}
    case = counter.act("transfer", OFFICER, note="lives in Qianfeng", to="civil-affairs", region="511603")
    assert (case["region"], case["due"] | {"answer_on": case["due"]["on"]}) == ("511603", before["due"])
    case = counter.act("transfer", OFFICER, note="not ours", to="market-regulation")
    assert (case["department"], case["region"], case["handled_by"]) == (
        "market-regulation",
        "511603",
        "market-regulation",
    )
    with pytest.raises(NotPermitted):
        counter.act("accept", OFFICER)
    counter.act("accept", OTHER)
    assert counter.approve_anyway(OTHER)["decision"] == "approved"
    takers = [entry["office"] for entry in counter.read_case(OTHER)["history"] if "giver" in entry]
    assert [(office["department"], office["region"]) for office in takers] == [
        ("civil-affairs", "511603"),
        ("market-regulation", "511603"),
    ]


@pytest.mark.parametrize(
    "to", [{"to": "no-such-office"}, {"to": "civil-affairs"}, {"to": "civil-affairs", "region": "110101"}, {}]
)
def test_a_transfer_needs_another_competent_department_or_region(counter, to):
    counter.file_at("civic-centre")
    with pytest.raises(InvalidInput):
        counter.act("transfer", OFFICER, note="x", **to)


def test_a_transfer_requires_the_expected_version(counter):
    counter.file_at("civic-centre")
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
    counter.file_at()
    counter.act("pass_on", of_hall(CLERK, "chengdu-centre"), papers=DOCUMENTS)
    for action in ("receive_papers", "accept", "claim", "transfer"):
        with pytest.raises(NotPermitted):
            counter.act(action, ABROAD, note="x")
    with pytest.raises(NotFound):
        counter.read_case(ABROAD)
    counter.act("receive_papers", AT_HOME)
    counter.act("accept", AT_HOME)
    assert counter.approve_anyway(AT_HOME)["decision"] == "approved"
    with pytest.raises(NotPermitted):
        counter.act("reopen", ABROAD, note="x")


def test_lists_and_the_worklist_are_those_of_the_region(counter):
    with counter.database.transaction() as session:
        # move the cases of other tests to another region, because they would fill the first page
        session.execute(text("UPDATE cases SET region = '110101'"))
    counter.file_at()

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
    counter.file_at("civic-centre")
    for officer in (AT_HOME, ABROAD):
        with counter.database.transaction() as session:
            assignable_officers.remember(transaction(session, officer, datetime.now(UTC)))
    counter.act("accept", AT_HOME)
    assert "gus" not in str(counter.read_case(AT_HOME)["choices"].get("assign"))
    with pytest.raises(InvalidInput):
        counter.act("assign", AT_HOME, to="gus")


def test_a_clerk_of_a_third_region_does_nothing_and_one_of_the_filing_hall_passes_on_only(counter):
    counter.file_at()
    third = of_hall(replace(CLERK, subject="ida"), "chongqing-centre")
    filing = of_hall(CLERK, "chengdu-centre")
    for clerk in (third, filing):
        for action in ("accept", "claim"):
            with pytest.raises(NotPermitted):
                counter.act(action, clerk)
    counter.call("list_cases_of", [counter.citizen.subject], actor=third)
    assert counter.read_case(third)["actions"] == []
    assert counter.read_case(filing)["actions"] == ["pass_on"]
    counter.act("accept", of_hall(LOCAL_CLERK, "civic-centre"))


def test_after_a_transfer_only_the_new_region_can_accept(counter):
    counter.file_at("civic-centre")
    counter.act("transfer", AT_HOME, note="lives in Chengdu", to="civil-affairs", region="510104")
    with pytest.raises(NotPermitted):
        counter.act("accept", AT_HOME)
    counter.act("accept", ABROAD)


def test_a_case_transferred_to_the_filing_region_can_be_accepted_at_its_counter(counter):
    counter.file_at()
    counter.act("transfer", OFFICER, note="lives in Chengdu", to="civil-affairs", region="510104")
    assert counter.act("accept", of_hall(CLERK, "chengdu-centre"))["status"] == "accepted"


@pytest.mark.parametrize(("clerk", "may_accept"), [(CLERK, False), (LOCAL_CLERK, True)], ids=["elsewhere", "local"])
def test_a_draft_says_whether_the_clerk_may_accept_the_case(counter, clerk, may_accept):
    visit = replace(counter.citizen, client="hall", channel="hall", act=clerk.subject, acr=3, hall=clerk.hall)
    draft = str(uuid.uuid4())
    with counter.database.transaction() as session:
        tx = transaction(session, visit, places=PLACES, now=NOW)
        drafts.save_draft(tx, draft, "birth-registration", {}, 0)
        assert draft_queries.get_draft(tx, draft)["may_accept"] is may_accept
    counter.file_at(clerk.hall)
    assert ("accept" in counter.read_case(clerk)["actions"]) is may_accept

"""Who has a case, and where its paper is: every reader gets the same answer."""

import uuid
from dataclasses import replace
from datetime import timedelta

import pytest

from cli.upgrade.paper_routes import RoutePapers
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed
from tests.support.cases.driver import NOW, OFFICER, SUPERVISOR, CaseDriver
from tests.support.cases.places import read_places

FAR_CLERK = Actor("fay", "hall", "hall", roles=("clerk",), hall="chengdu-centre")
LOCAL_CLERK = Actor("carol", "hall", "hall", roles=("clerk",), hall="civic-centre")
MARKET = Actor("eve", "web", roles=("officer",), department="market-regulation")
SENDER = Actor("onehall", "onehall", scopes=("contacts",))
ORIGINALS = [{"document": "identity"}]


class Card(CaseDriver):
    """An application for a concession card, which Guang'an decides."""

    places = read_places()
    item = "elderly-card"
    versions = "*"

    def visit(self, clerk):
        return Actor(self.citizen.subject, "hall", "hall", act=clerk.subject, acr=3, hall=clerk.hall)

    def file_at(self, clerk, delivery="hall"):
        postal = {"postal_code": None} if delivery == "hall" else {}
        self.number = self.file(actor=self.visit(clerk), delivery=delivery, **postal)

    def approve(self, officer=OFFICER):
        self.act("accept", officer)
        self.approve_anyway(officer)

    def paper(self):
        """Return the answer, after checking that page, API, progress and messages share it."""
        paper = self.read_case(self.citizen).get("result_paper")
        code = self.call("renew_progress_code", self.number)["progress_code"]
        assert self.call("get_case", self.number).get("result_paper") == paper
        assert self.call("get_progress", self.number, code).get("result_paper") == paper
        assert self.call("list_standing", [self.number], actor=SENDER)[self.number].get("result_paper") == paper
        return paper

    def counter_step(self, clerk):
        (entry,) = self.call("get_counter", actor=self.visit(clerk))
        return entry["next"]

    def events(self):
        return [entry["event"] for entry in self.history(self.number)]

    def listed(self, shown, actor=OFFICER, at=None):
        rows = {}
        cursor = None
        while True:
            page = self.call("list_work", shown, cursor, 100, None, actor=actor, at=at)
            rows |= {row["number"]: row for row in page["items"]}
            if not (cursor := page["next"]):
                return rows


@pytest.fixture
def card(cases_database):
    return Card(cases_database)


def test_a_card_from_another_region_can_be_collected_only_after_its_arrival_is_announced(card):
    card.file_at(FAR_CLERK)
    card.approve()
    assert card.counter_step(FAR_CLERK) != "deliver"
    assert card.paper()["state"] == "to-send"
    assert card.number in card.listed("to-prepare")
    for staff, action in ((OFFICER, "announce_collection"), (FAR_CLERK, "announce_collection"), (FAR_CLERK, "deliver")):
        with pytest.raises(ActionNotAllowed):
            card.act(action, staff, way="counter")

    card.act("pass_on")
    assert card.paper()["state"] == "under-way"
    assert card.number not in card.listed("to-prepare")

    card.act("receive_papers", FAR_CLERK)
    assert card.events()[-1] == "collection.announced"
    paper = card.paper()
    assert (paper["state"], paper["place"]["hall"]) == ("ready", "chengdu-centre")
    assert card.counter_step(FAR_CLERK) == "deliver"

    card.act("deliver", FAR_CLERK, way="counter")
    assert card.paper() == {"state": "collected", "place": None}


@pytest.mark.parametrize("clerk", [LOCAL_CLERK, FAR_CLERK], ids=["local", "far"])
def test_who_has_chosen_the_post_is_sent_to_no_hall(card, clerk):
    card.file_at(clerk, delivery="post")
    card.approve()
    assert card.counter_step(clerk) != "deliver"
    assert card.paper() == {"state": "to-post", "place": None}
    desk = card.read_case()
    assert desk["choices"]["deliver"][0] == "post"
    assert not {"pass_on", "announce_collection"} & set(desk["actions"])
    assert card.number in card.listed("to-prepare")

    card.act("deliver", way="post")
    assert card.paper()["state"] == "posted"
    assert card.number not in card.listed("to-prepare")


def test_an_office_without_a_hall_is_itself_the_place_of_collection(card):
    card.file_at(LOCAL_CLERK)
    card.act("transfer", to="market-regulation", region="511603")
    card.approve(MARKET)
    place = card.paper()["place"]
    assert place["hall"] is None
    assert "前锋区" in place["name"]["zh-Hans"]


def test_a_revoked_card_is_nowhere_to_be_collected(card):
    card.file_at(LOCAL_CLERK)
    card.approve()
    assert card.paper()["state"] == "ready"
    card.sql("UPDATE results SET status = 'revoked', ended_at = issued_at WHERE number = :number", number=card.number)
    assert card.paper() is None


def test_originals_follow_a_transfer_and_the_next_office_confirms_them(card):
    card.file_at(FAR_CLERK)
    card.act("pass_on", FAR_CLERK, papers=ORIGINALS)
    card.act("receive_papers")
    assert card.act("transfer", to="market-regulation")["papers"] == "under-way"
    assert card.act("receive_papers", MARKET)["papers"] == "received"
    received = card.history(card.number)[-1]["details"]
    assert (received["giver"], received["taker"]) == ("civil-affairs", "market-regulation")


def test_after_a_transfer_every_reader_names_the_new_office_and_earlier_entries_keep_theirs(card):
    card.file_at(LOCAL_CLERK)
    card.act("accept")
    card.act("transfer", to="civil-affairs", region="511603")
    file = card.read_case(card.citizen)
    accepted, transferred = file["history"][-2:]
    assert transferred["office"] != accepted["office"]
    name = file["offices"]["competent"]["name"]
    assert "前锋区" in name["zh-Hans"]
    assert "广安区" in accepted["office"]["name"]["zh-Hans"]
    assert (transferred["giver"], transferred["office"]["name"]) == (accepted["office"], name)
    code = card.call("renew_progress_code", card.number)["progress_code"]
    assert card.call("get_progress", card.number, code)["department_name"] == name
    assert card.call("list_standing", [card.number], actor=SENDER)[card.number]["office"] == name
    assert file["crossing"] is None, "it was not filed in another region"


def test_done_today_leads_only_to_cases_that_the_officer_can_open(card):
    officer = replace(OFFICER, subject=str(uuid.uuid4()))
    card.file_at(LOCAL_CLERK)
    card.act("accept", officer)
    assert "is_given_away" not in card.listed("done", officer)[card.number]
    card.act("transfer", officer, to="market-regulation")
    assert card.listed("done", officer)[card.number]["is_given_away"]


@pytest.mark.parametrize(("staff", "assigned"), [(OFFICER, "me"), (LOCAL_CLERK, "nobody")], ids=["officer", "clerk"])
def test_an_acceptance_keeps_the_assignee_who_may_do_the_next_step(card, staff, assigned):
    card.file_at(LOCAL_CLERK)
    card.act("claim", staff)
    card.act("accept", staff)
    assert card.read_case(staff)["assigned"] == assigned


def test_a_supervisor_sees_her_late_case_while_another_department_has_it(card):
    card.file_at(LOCAL_CLERK)
    card.act("accept")
    late = NOW + timedelta(days=60)
    card.pass_time(late)

    def count():
        return card.call("list_work", "overdue", None, 1, None, actor=SUPERVISOR, at=late)["counts"]

    before = count()
    card.sql("UPDATE cases SET handler = 'market-regulation' WHERE number = :number", number=card.number)
    for shown in ("overdue", "escalated"):
        assert card.number in card.listed(shown, SUPERVISOR, late)
        assert count()[shown] == before[shown]
    assert card.number not in card.listed("overdue", OFFICER, late)


@pytest.mark.parametrize(
    ("clerk", "delivery", "state"),
    [(LOCAL_CLERK, "hall", "ready"), (LOCAL_CLERK, "post", "to-post"), (FAR_CLERK, "hall", "to-send")],
)
def test_an_upgrade_finds_the_papers_that_have_yet_to_travel(card, clerk, delivery, state):
    card.file_at(clerk, delivery)
    card.approve()
    card.sql("UPDATE cases SET collection = NULL WHERE number = :number", number=card.number)
    card.do(RoutePapers.convert, str(int(card.number) - 1))
    assert card.paper()["state"] == state

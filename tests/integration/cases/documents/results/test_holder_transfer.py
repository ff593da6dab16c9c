"""A clerk who has seen the holder's card gives the certificate of a closed account, and nothing else, to a new one."""

import uuid
from dataclasses import replace
from datetime import UTC, datetime

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from onehall.contracts.errors import ONLY_RESULT, NotFound, NotPermitted
from services.cases.casework.case_file import get_case_file
from services.cases.catalogue.yaml_loader import shipped
from services.cases.documents.applicant_identity.closed_accounts import mark_closed
from services.cases.documents.results import commands, queries
from services.cases.documents.results.holder_transfer import find_earlier_certificates, transfer_certificate
from services.cases.documents.results.rate_limits import ResultKeys
from services.cases.filing.drafts.queries import get_draft
from services.cases.filing.drafts.renewal import renew_certificate
from services.cases.lists.my_cases.queries import list_by_state
from tests.support.cases.driver import CLERK, NOW, OFFICER, Driver
from tests.support.cases.places import read_places
from tests.support.cases.transactions import opened
from tests.support.factories.id_numbers import new_id_number

NAME = shipped().get("residence-permit").description["example"]["full_name"]
RESULT_ID = text("SELECT CAST(id AS text) FROM results WHERE number = :number")
KEYS = ResultKeys("A" * 43 + "=")
RENEWABLE = datetime(2027, 2, 1, 2, 0, tzinfo=UTC)


class Hall(Driver):
    """`citizen` is the closed account with a residence permit, and `new` the same person's new account."""

    def __init__(self, database, is_closed=True):
        super().__init__(database)
        id_number = new_id_number(NOW.date().replace(year=1980))
        self.card = {"name": NAME, "documents": [["id_number", id_number]]}
        self.number = self.file("residence-permit", id_number=id_number)
        self.act(self.number, "accept", CLERK)
        self.approve_anyway(self.number)
        self.new = Actor(str(uuid.uuid4()), "web", scopes=("cases",), acr=3)
        self.visit = replace(self.new, client="hall", channel="hall", act="a-clerk", checks=("id-number", "counter"))
        if is_closed:
            self.ask(self.citizen, mark_closed, self.citizen.subject)

    def ask(self, actor, query, *args, at=NOW, **options):
        with opened(self.database, actor=actor, now=at) as tx:
            return query(tx, *args, **options)

    def transfer(self, visit=None, card=None, code=""):
        self.ask(visit or self.visit, transfer_certificate, self.number, card or self.card, code)

    def held_by(self, actor):
        return [held["case"] for held in self.ask(actor, list_by_state, with_certificates=True)["certificates"]]


@pytest.fixture
def hall(cases_database):
    return Hall(cases_database)


def test_the_new_account_shows_and_downloads_the_certificate_but_has_no_case(hall):
    assert (hall.held_by(hall.citizen), hall.held_by(hall.new)) == ([hall.number], [])
    (found,) = hall.ask(hall.visit, find_earlier_certificates, hall.card)
    assert found["case"] == hall.number
    hall.transfer()
    assert (hall.held_by(hall.citizen), hall.held_by(hall.new)) == ([], [hall.number])
    result = hall.ask(hall.new, queries.get_result, hall.number)
    assert (result["status"], result["is_without_case"]) == ("valid", True)
    hall.ask(hall.new, commands.download_result, KEYS, hall.number, "en", None)
    (result_id,) = hall.ask(hall.new, lambda tx: tx.session.scalars(RESULT_ID, {"number": hall.number}).all())
    hall.ask(hall.new, commands.record_download, hall.number, "en", "a" * 64, result_id)
    own = hall.ask(hall.new, list_by_state, at=RENEWABLE)
    assert (own["done"]["items"], [todo["kind"] for todo in own["waiting"]]) == ([], ["renew"])
    with pytest.raises(NotFound, match=ONLY_RESULT):
        hall.ask(hall.new, get_case_file, hall.number, tells=True)
    assert hall.ask(hall.citizen, get_case_file, hall.number)["case"]["applicant"] == hall.citizen.subject


def test_a_clerk_of_another_city_can_print_the_certificate_that_they_have_moved(hall):
    far = replace(CLERK, subject=f"clerk-{hall.new.subject}", hall="chengdu-centre")
    hall.places = read_places()
    with pytest.raises(NotPermitted):
        hall.read_case(hall.number, far)
    hall.call(
        "transfer_certificate", hall.number, hall.card, "", actor=replace(hall.visit, act=far.subject, hall=far.hall)
    )
    assert hall.read_case(hall.number, far)["result"]


@pytest.mark.parametrize("checks", [("id-number", "registry"), ("code", "counter"), ("authority", "counter")])
def test_a_match_in_the_register_or_a_visit_without_the_card_is_not_enough(hall, checks):
    with pytest.raises(NotPermitted):
        hall.transfer(replace(hall.visit, checks=checks))
    with pytest.raises(NotPermitted):
        hall.transfer(hall.new)


def test_a_certificate_leaves_only_a_closed_account(cases_database):
    hall = Hall(cases_database, is_closed=False)
    with pytest.raises(NotFound):
        hall.transfer()
    hall.ask(hall.citizen, mark_closed, hall.citizen.subject)
    hall.transfer()
    third = replace(hall.visit, subject=str(uuid.uuid4()))
    with pytest.raises(NotFound):
        hall.transfer(third)
    hall.ask(hall.new, mark_closed, hall.new.subject)
    hall.transfer(third)


def test_the_code_of_a_namesakes_certificate_is_not_enough(hall):
    code = hall.ask(hall.citizen, queries.get_result, hall.number)["code"]
    namesake = {"name": NAME, "documents": [["id_number", new_id_number(NOW.date().replace(year=1981))]]}
    with pytest.raises(NotFound):
        hall.transfer(card=namesake, code=code)


def test_a_renewal_begins_with_what_the_certificate_states_and_no_more(hall):
    hall.transfer()
    stated = {field["name"] for field in hall.ask(hall.new, queries.get_result, hall.number)["fields"]}
    begun = hall.ask(hall.new, renew_certificate, f"{hall.number}-1", hall.card, at=RENEWABLE)
    form = hall.ask(hall.new, get_draft, begun["draft"], at=RENEWABLE)["draft"]["form"]
    assert (begun["files"], form["full_name"]) == ([], NAME)
    assert form.keys() <= stated


def test_the_new_account_is_told_of_a_revocation(hall):
    hall.transfer()
    hall.ask(OFFICER, commands.revoke_result, hall.number, "error", "Issued by mistake.")
    told = text("SELECT count(*) FROM outbox WHERE routing_key LIKE 'certificate.revoked%' AND body LIKE :account")
    assert hall.ask(hall.new, lambda tx: tx.session.scalar(told, {"account": f"%{hall.new.subject}%"})) == 1

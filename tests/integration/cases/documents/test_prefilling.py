"""Prefilling: the platform does not ask for what it knows, over a real PostgreSQL: where the answers come from, and who
may get them."""

import uuid
from dataclasses import replace

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor, Mandate
from onehall.contracts.errors import NotPermitted
from services.cases.casework import case_file
from services.cases.catalogue.yaml_loader import shipped
from services.cases.documents.prefilling.queries import get_known_answers
from services.cases.filing.application_payload import Application
from services.cases.filing.drafts import commands as drafts
from services.cases.filing.drafts import queries as draft_queries
from services.cases.filing.joint import application_checks
from services.cases.filing.joint import commands as joint_commands
from tests.support.cases.draft_filing import submit_draft
from tests.support.cases.driver import CLERK, OFFICER, Driver

CATALOGUE = shipped()
ITEM = "residence-permit"
EXAMPLE = CATALOGUE.get(ITEM).description["example"]
ACCOUNT = {
    "name": EXAMPLE["full_name"],
    "is_name_confirmed": True,
    "documents": [["id_number", EXAMPLE["id_number"]]],
    "phone": "+8613800000000",
    "email": None,
    "postal_address": None,
}


class Citizen(Driver):
    """A citizen whose forms the platform fills in. Its methods can also be called by people who act for the citizen."""

    account = ACCOUNT
    note = None

    def approve(self, number):
        self.act(number, "accept", CLERK)
        self.act(number, "approve", OFFICER, note="because")

    def known(self, item=ITEM, actor=None):
        return self.do(get_known_answers, item, ACCOUNT, actor=actor)

    def differing(self, number, actor=OFFICER):
        return self.do(case_file.get_case_file, number, actor=actor)["differs_from_account"]

    def access_events(self):
        found = text("SELECT body FROM outbox WHERE routing_key LIKE 'data.viewed.%' AND body LIKE :subject")
        with self.database.transaction() as session:
            return list(session.execute(found, {"subject": f"%{self.citizen.subject}%"}).scalars())


@pytest.fixture
def citizen(cases_database):
    return Citizen(cases_database)


def test_the_account_wins_then_the_certificate_then_the_last_case(citizen):
    assert citizen.known()["sources"] == dict.fromkeys(
        ("full_name", "id_document", "id_number", "telephone"), "account"
    )
    citizen.approve(citizen.file(current_address="四川省广安市广安区北街5号"))
    citizen.file(current_address="四川省广安市广安区北街6号")
    citizen.file(
        "elderly-card", address="四川省广安市广安区北街7号", id_number="H12345678", id_document="home_return_permit"
    )
    found = citizen.known()
    assert (found["answers"]["current_address"], found["sources"]["current_address"]) == (
        "四川省广安市广安区北街5号",
        "certificate",
    )
    assert found["answers"]["lived_here_since"] == EXAMPLE["lived_here_since"]
    assert "employer_or_school" not in found["answers"], "the form does not ask for it until the ground is known"
    # the last case was filed for somebody else, so its answers do not count
    assert citizen.known("elderly-card")["answers"]["address"] == "四川省广安市广安区北街5号"


def test_a_withdrawn_case_is_not_used_for_prefilling(citizen):
    number = citizen.file()
    assert citizen.known()["sources"]["current_address"] == "case"
    citizen.act(number, "withdraw", citizen.citizen)
    assert "current_address" not in citizen.known()["answers"]


def test_a_third_party_client_gets_no_id_or_phone_numbers_and_is_logged(citizen):
    citizen.file()
    own = citizen.known(actor=replace(citizen.citizen, client="app-pages", channel="app"))
    assert "id_number" in own["answers"]
    assert citizen.access_events() == []
    foreign = citizen.known(actor=replace(citizen.citizen, client="rp-test"))
    assert foreign["answers"].keys() == {"full_name", "registered_address", "current_address", "lived_here_since"}
    (access,) = citizen.access_events()
    assert '"what":"profile"' in access.replace(" ", "")


def test_who_acts_for_somebody_gets_what_the_mandate_covers(citizen):
    citizen.file("elderly-card")
    agent = replace(citizen.citizen, act="agent", mandate=Mandate(item=ITEM))
    found = citizen.known(actor=agent)
    assert found["answers"]["full_name"] == ACCOUNT["name"]
    assert "current_address" not in found["answers"], "the address is known from a case that the agent may not see"
    assert len(citizen.access_events()) == 1
    for refused in (replace(agent, mandate=Mandate(item="elderly-card")), Actor(subject="dept", client="dept")):
        with pytest.raises(NotPermitted):
            citizen.known(actor=refused)


def test_a_draft_starts_prefilled_and_starting_it_again_changes_nothing(citizen):
    key, typed = str(uuid.uuid4()), {"full_name": "张晓"}
    begun = citizen.do(drafts.begin_draft, key, ITEM, ACCOUNT, typed)
    assert begun["form"]["full_name"] == "张晓"
    assert begun["sources"] == dict.fromkeys(("id_document", "id_number", "telephone"), "account")
    citizen.do(drafts.save_draft, key, None, {"telephone": "13900000000"}, 1)
    citizen.do(drafts.begin_draft, key, ITEM, ACCOUNT)
    draft = citizen.do(draft_queries.get_draft, key)["draft"]
    assert (draft["form"]["telephone"], draft["form"]["full_name"]) == ("13900000000", "张晓")
    assert draft["sources"].keys() == {"id_document", "id_number"}


def test_the_officer_sees_where_a_form_differs_from_the_account(citizen):
    assert citizen.differing(citizen.file(full_name="张 晓兰")) == []
    changed = {"full_name": "张晓", "telephone": "13900000000"}
    number = citizen.file(**changed)
    assert citizen.differing(number) == ["full_name", "telephone"]
    assert citizen.differing(number, citizen.citizen) == []
    by_clerk = replace(citizen.citizen, act="carol", client="hall", channel="hall", hall="hall-1")
    assert citizen.differing(citizen.file(actor=by_clerk, **changed)) == ["full_name", "telephone"]
    # a draft at the counter needs no files, because the clerk has the documents
    draft = citizen.do(drafts.begin_draft, str(uuid.uuid4()), ITEM, ACCOUNT, EXAMPLE | changed)["id"]
    filed = citizen.do(submit_draft, draft, actor=by_clerk)["number"]
    assert citizen.differing(filed) == ["full_name", "telephone"]


def test_events_do_not_reveal_differences_from_the_account(citizen):
    number = citizen.file(full_name="张晓")
    with citizen.database.transaction() as session:
        written = list(session.execute(text("SELECT body FROM outbox WHERE subject = :n"), {"n": number}).scalars())
    assert written
    assert not any("differ" in body or "full_name" in body for body in written)


def test_a_corrected_form_is_compared_again(citizen):
    number = citizen.file(full_name="张晓")
    missing = {"missing": [{"field": "full_name"}], "until": "2026-03-20"}
    citizen.act(number, "request_correction", CLERK, note="name", details=missing)
    citizen.act(number, "correct", citizen.citizen, form=EXAMPLE)
    assert citizen.differing(number) == []


def test_parts_are_compared_with_the_account_by_the_applicant_fields_of_the_joint_form(citizen):
    """The insurance asks who applies. The joint form always gives the mother there, even if somebody else files it."""
    form = CATALOGUE.get("birth").description["example"] | {"telephone": "13900000000"}
    filing = application_checks.prepare(CATALOGUE, citizen.citizen, Application("birth", form))
    joint = citizen.do(joint_commands.submit_joint_case, filing)
    cases = {part["item"]: part["number"] for part in joint["parts"]}
    assert citizen.differing(cases["birth-registration"]) == ["telephone"]
    waiting = next(item for item, number in cases.items() if number is None)
    with citizen.database.transaction() as session:
        found = text("SELECT item, fields FROM account_differences WHERE number = :n")
        stored = dict(session.execute(found, {"n": joint["number"]}).all())
    assert stored[waiting] == ["telephone"]

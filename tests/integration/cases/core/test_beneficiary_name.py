"""Parents apply for each of their children, and read in every list and message which child it is about."""

import uuid
from dataclasses import replace
from unittest import mock

import pytest

from onehall.contracts.actors import Actor, Mandate
from services.cases.casework.progress.standing import list_standing
from services.cases.core.beneficiary_name import list_masked_names, list_named, mask_name
from services.cases.core.forms import loader as form_loader
from services.cases.core.store import load_cases
from services.cases.documents.results.queries import list_certificates
from services.cases.filing.drafts import commands as drafts
from services.cases.filing.drafts.queries import list_drafts
from services.cases.lists.my_cases import queries as overview
from services.cases.lists.queries import list_cases
from tests.support.cases.driver import OFFICER, Driver
from tests.support.cases.start_page import get_start
from tests.support.cases.transactions import SHIPPED

BIRTH = "birth-registration"
TWINS = {"林子晴": "Q440000021", "林子雨": "Q440000022"}
SENDER = Actor("notify", "notify", scopes=("contacts",))


class Parent(Driver):
    def register(self, name, certificate, item=BIRTH):
        return self.file(item, child_name=name, birth_certificate_number=certificate)

    def decide(self, number, action):
        self.act(number, "accept")
        self.approve_anyway(number, action=action)


@pytest.fixture
def parent(cases_database):
    return Parent(cases_database)


@pytest.fixture
def numbers(parent):
    return {name: parent.register(name, certificate) for name, certificate in TWINS.items()}


def named(entries):
    return {each["number"]: each["named"] for each in entries}


def test_every_list_of_the_applicant_names_the_child(parent, numbers):
    by_number = {number: name for name, number in numbers.items()}
    assert named(parent.do(overview.get_overview, None)["under_way"]["items"]) == by_number
    assert named(parent.do(overview.list_by_state)["under_way"]["items"]) == by_number
    assert named(parent.do(list_cases, None, 20, {"status": "open"})["items"]) == by_number
    assert named(parent.do(get_start, BIRTH, None, {})["existing"]) == by_number
    first, second = numbers.values()
    parent.decide(first, "refuse")
    parent.decide(second, "approve")
    assert named(parent.do(overview.list_by_state)["done"]["items"]) == by_number
    assert {each["case"]: each["named"] for each in parent.do(list_certificates, None, 20)["to_fetch"]} == {
        second: by_number[second]
    }


def test_a_draft_has_the_name_as_soon_as_it_was_typed(parent):
    for form in ({"child_name": "林子晴"}, {}):
        parent.do(drafts.save_draft, str(uuid.uuid4()), BIRTH, form, 0)
    assert {each["named"] for each in parent.do(list_drafts)["items"]} == {"林子晴", None}
    waiting = parent.do(overview.get_overview, None)["waiting"]
    assert {each["named"] for each in waiting} == {"林子晴", None}


def test_a_corrected_name_is_the_new_one(parent, numbers):
    number = numbers["林子晴"]
    parent.act(number, "request_correction", OFFICER, note="name")
    form = SHIPPED.get(BIRTH).description["example"] | {"child_name": "林之晴"}
    parent.act(number, "correct", parent.citizen, form=form, note=None)
    assert parent.do(list_named, [number]) == {number: "林之晴"}


def test_worklists_and_strangers_get_no_name(parent, numbers, cases_database):
    shown = parent.do(list_cases, None, 20, {"status": "open"}, actor=OFFICER)["items"]
    assert not any("named" in each for each in shown)
    assert Parent(cases_database).do(list_named, list(numbers.values())) == {}
    agent = replace(parent.citizen, act="bob", mandate=Mandate(item="sole-trader"))
    assert parent.do(list_named, list(numbers.values()), actor=agent) == {}


def test_a_message_has_the_part_of_the_name_that_tells_the_children_apart(parent, numbers):
    statuses = parent.do(list_standing, list(numbers.values()), actor=SENDER)
    assert {statuses[number]["named"] for number in numbers.values()} == {"林*晴", "林*雨"}


def test_messages_about_cases_of_one_applicant_decrypt_each_form_once(parent, numbers):
    def mask(tx):
        return list_masked_names(tx, load_cases(tx.session, list(numbers.values())).values())

    with mock.patch.object(form_loader, "decrypt", wraps=form_loader.decrypt) as decrypt:
        assert len(parent.do(mask, actor=SENDER)) == len(numbers)
    assert decrypt.call_count == len(numbers)


def test_a_message_learns_who_has_acted_for_the_applicant(parent, numbers):
    """Their name is not here: whoever sends the message asks for it."""
    first, second = numbers.values()
    parent.act(second, "withdraw", replace(parent.citizen, act="bob"), note=None)
    statuses = parent.do(list_standing, [first, second], actor=SENDER)
    assert [statuses[number]["helpers"] for number in (first, second)] == [{}, {"case.withdrawn": "bob"}]


@pytest.mark.parametrize("second", [None, "eve"])
def test_nobody_is_named_for_what_somebody_else_has_done(parent, numbers, second):
    """An agent answers first. Then the applicant answers, or another agent does."""
    number = numbers["林子晴"]
    for helper in ("bob", second):
        details = {"missing": [{"text": "Which hospital?"}]}
        parent.act(number, "request_correction", OFFICER, note="so", details=details)
        who = replace(parent.citizen, act=helper)
        parent.act(number, "correct", who, note="The first one.")
    assert parent.do(list_standing, [number], actor=SENDER)[number]["helpers"] == {}


@pytest.mark.parametrize(
    ("name", "others", "part"),
    [
        ("林子晴", [], "林子*"),
        ("林晴", ["林雨"], "*晴"),
        ("晴", [], "晴"),
        ("阿依古丽·买买提", ["热娜·买买提"], "阿依古丽 *"),
        ("Zhang Wei", ["Zhang Min"], "* Wei"),
        ("Anna Schmidt", ["Ben Schmidt"], "Anna *"),
    ],
)
def test_the_family_knows_who_is_meant_and_others_do_not_read_the_whole_name(name, others, part):
    assert mask_name(name, others) == part

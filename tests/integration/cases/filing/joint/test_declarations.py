"""One declaration, in place of a document, counts for all parts of a joint case. The tests show its effect on each
part."""

import uuid
from dataclasses import replace
from datetime import timedelta

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor, Mandate
from onehall.contracts.errors import IdempotencyKeyReused, InvalidInput
from services.cases import personal_data_export
from services.cases.casework import joint_case_file
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.yaml_loader import shipped
from services.cases.documents.declarations import commands as declaration_commands
from services.cases.documents.declarations import verification
from services.cases.documents.requirements import joint as joint_documents
from services.cases.documents.requirements import queries
from services.cases.filing.application_payload import Application
from services.cases.filing.joint import commands as joint_commands
from tests.support.cases.draft_filing import submit_draft
from tests.support.cases.driver import NOW
from tests.support.cases.joint import CARD, INSURANCE, OFFICERS, REGISTRATION, Birth

CARDS, REGISTER = "parents-identity-cards", "household-register"
LATER = NOW + timedelta(days=3)


def catalogue_with_declarations(*open_parts):
    """Return the shipped catalogue with a change: every part of the joint item needs the parents' cards when it is
    filed. In the parts `open_parts`, the applicant may declare them instead."""
    items = {item.code: item for item in shipped().all()}
    cards = next(each for each in items[REGISTRATION].description["documents"] if each["code"] == CARDS)
    for code in (REGISTRATION, INSURANCE, CARD):
        described = items[code].description
        others = [each for each in described["documents"] if each["code"] != CARDS]
        own = cards | {"needed": "filing", "may_be_declared": code in open_parts}
        changed = {"documents": [*others, own], "commitment": {"open": code in open_parts}}
        items[code] = ServiceItem(described | changed)
    return Catalogue(items.values())


CATALOGUE = catalogue_with_declarations(REGISTRATION, INSURANCE, CARD)


def altered(item, document, catalogue=CATALOGUE, **changes):
    """Return the catalogue with one item changed. The description of one of its documents gets these values."""
    described = catalogue.get(item).description
    documents = [each | changes if each["code"] == document else each for each in described["documents"]]
    others = (each for each in catalogue.all() if each.code != item)
    return Catalogue([*others, ServiceItem(described | {"documents": documents})])


FORM = dict(CATALOGUE.get("birth").description["example"])


class Declared(Birth):
    catalogue = CATALOGUE

    def submit(self, draft, *declarations):
        self.number = self.do(submit_draft, draft, declarations=list(declarations))["number"]

    def documents(self, item=None):
        """Return the documents of the whole joint case. With `item`, return those of the case of this part."""
        target = {"number": self.parts()[item]["number"]} if item else {"joint": self.number}
        return self.do(queries.list_documents, target)

    def declared(self, item=None):
        return [each["document"] for each in self.documents(item)["declared"]]

    def declare(self, item, *codes):
        self.do(declaration_commands.declare, self.parts()[item]["number"], codes)

    def find_untrue(self, item):
        part = self.parts()[item]
        supervisor = replace(OFFICERS[part["department"]], roles=("officer", "supervisor"))
        self.do(verification.record, part["number"], "untrue", "no", actor=supervisor)

    def filed(self):
        """Return how many joint cases the applicant has."""
        query = text("SELECT count(*) FROM joint_cases WHERE applicant = :applicant")
        return self.do(lambda tx: tx.session.execute(query, {"applicant": self.citizen.subject}).scalar_one())


@pytest.fixture
def birth(cases_database):
    return Declared(cases_database, Actor(subject=str(uuid.uuid4()), client="web"))


def rules(refused):
    return [(error["pointer"], error["rule"]) for error in refused.value.faults]


@pytest.mark.parametrize(("parts", "is_open"), [((REGISTRATION, INSURANCE, CARD), True), ((REGISTRATION, CARD), False)])
def test_a_document_may_be_declared_where_every_part_that_needs_it_is_open_to_that(parts, is_open):
    catalogue = catalogue_with_declarations(*parts)
    shown = joint_documents.shown(catalogue, catalogue.get("birth"))
    assert {each["code"]: each["may_be_declared"] for each in shown["documents"]}[CARDS] == is_open
    assert ("declaration" in shown) == is_open


def test_what_is_declared_once_stands_in_for_the_document_at_every_part(birth):
    with pytest.raises(InvalidInput) as refused:
        birth.file()
    assert rules(refused) == [(f"/documents/{CARDS}", "document")]

    clerk = Actor(subject=birth.citizen.subject, client="hall", channel="hall", hall="guangan-centre", act="carol")
    birth.file(declarations=[CARDS], actor=clerk)
    assert CARDS not in birth.documents()["missing"]
    assert birth.declared() == birth.declared(REGISTRATION) == birth.declared(INSURANCE) == [CARDS]
    birth.decide(REGISTRATION)
    query = text(
        "SELECT c.item, d.words, d.declared_at, d.declared_by, d.role, d.channel, d.hall"
        " FROM declarations d JOIN cases c ON c.number = d.number WHERE c.joint = :joint"
    )
    rows = birth.do(lambda tx: tx.session.execute(query, {"joint": birth.number}).all())
    expected = (0, NOW, "carol", "clerk", "hall", "guangan-centre")
    assert {row[0]: tuple(row[1:]) for row in rows} == dict.fromkeys((REGISTRATION, INSURANCE, CARD), expected)
    entries = [(each["item"], each["actor"]) for each in birth.read()["history"] if each["event"] == "case.declared"]
    # a part that begins by itself gets the declaration from the platform, as it gets its form
    assert sorted(entries) == [(REGISTRATION, "clerk"), (INSURANCE, "clerk"), (CARD, "system")]


def test_a_draft_is_filed_with_what_is_declared(birth):
    draft = birth.begin(**FORM)
    birth.submit(draft, CARDS)
    assert birth.declared(INSURANCE) == [CARDS]
    filed = birth.number
    birth.submit(draft, CARDS)
    assert (birth.number, birth.declared(INSURANCE)) == (filed, [CARDS])


def test_an_idempotency_key_files_with_one_list_of_declarations(birth):
    birth.file(declarations=[CARDS], key="k")
    filed = birth.number
    birth.file(declarations=[CARDS, CARDS], key="k")
    assert birth.number == filed
    assert [each["event"] for each in birth.read()["history"]].count("case.declared") == 2
    with pytest.raises(IdempotencyKeyReused):
        birth.file(key="k")


def test_what_may_not_be_declared_is_refused_and_nothing_is_filed(birth):
    for codes, expected in (
        ([CARDS, REGISTER], [("/declarations/1", "declaration.closed")]),
        (["nothing"], [("/declarations/0", "declaration.closed")]),
        ([5], [("/declarations", "type")]),
    ):
        with pytest.raises(InvalidInput) as refused:
            birth.file(declarations=list(codes))
        assert rules(refused) == expected
    draft = birth.begin(**FORM)
    birth.upload({"draft": draft}, CARDS)
    with pytest.raises(InvalidInput) as refused:
        birth.submit(draft, CARDS)
    assert rules(refused) == [(f"/declarations/{CARDS}", "declaration.handed-in")]
    assert birth.filed() == 0


def test_a_declaration_for_a_part_that_is_not_chosen_is_ignored(birth):
    """The form still offers to declare what any of the parts may ask for."""
    birth.catalogue = altered(CARD, "photograph", may_be_declared=True, required=True)
    birth.file(declarations=[CARDS, "photograph"], with_card=False, card_delivery=None)
    assert birth.declared() == [CARDS]


def test_a_false_declaration_bars_further_ones_and_only_the_applicant_sees_why(birth):
    birth.file(declarations=[CARDS])
    birth.decide(INSURANCE)
    birth.find_untrue(INSURANCE)
    agent = Actor(subject=birth.citizen.subject, client="web", act="the-agent", mandate=Mandate(item="birth"))
    for actor, expected in (
        (birth.citizen, ("/declarations", "declaration.barred")),
        (agent, (f"/declarations/{CARDS}", "declaration.closed")),
    ):
        with pytest.raises(InvalidInput) as refused:
            birth.file(declarations=[CARDS], actor=actor)
        assert rules(refused) == [expected]
    assert birth.filed() == 1
    # a part that begins later begins all the same, but the document is missing there
    birth.decide(REGISTRATION)
    assert birth.states()[CARD] == "submitted"
    assert birth.declared(CARD) == []
    assert CARDS in birth.documents(CARD)["missing"]


def test_a_false_declaration_voids_the_declarations_of_waiting_parts(birth):
    birth.file(declarations=[CARDS])
    waiting = birth.do(personal_data_export.list_own_waiting)
    assert [(each["item"], each["declared"]) for each in waiting] == [(CARD, [CARDS])]
    birth.decide(INSURANCE)
    assert birth.declared() == [CARDS]
    birth.find_untrue(INSURANCE)
    assert CARDS in birth.documents()["missing"], "the waiting part will need the document"
    assert birth.declared() == []


def test_a_part_where_the_document_is_optional_gets_no_declaration(birth):
    birth.catalogue = altered(INSURANCE, CARDS, required=False)
    birth.file(declarations=[CARDS])
    assert birth.declared(REGISTRATION) == birth.declared() == [CARDS]
    assert birth.declared(INSURANCE) == []
    birth.act_on_part(INSURANCE, "request_correction", details={"missing": [{"document": CARDS}]})
    assert CARDS in birth.documents()["missing"], "staff have asked for the document"


def test_an_optional_document_is_required_while_a_part_waits_for_it(birth):
    def is_required():
        documents = birth.do(joint_case_file.with_documents, birth.read())["asked_documents"]
        return next(each["required"] for each in documents if each["code"] == CARDS)

    birth.catalogue = altered(INSURANCE, CARDS, required=False)
    birth.file(declarations=[CARDS])
    birth.whole("withdraw", REGISTRATION)
    assert not is_required()
    birth.act_on_part(INSURANCE, "request_correction", details={"missing": [{"document": CARDS}]})
    assert is_required()


def test_what_the_form_offers_for_another_part_may_be_ticked(birth):
    """Two parts accept the document but do not need it. The third one needs it and lets it be declared, but is not part
    of this filing."""
    birth.catalogue = altered(
        REGISTRATION, CARDS, altered(INSURANCE, CARDS, required=False, may_be_declared=False), required=False
    )
    shown = joint_documents.shown(birth.catalogue, birth.catalogue.get("birth"))
    assert {each["code"]: each["may_be_declared"] for each in shown["documents"]}[CARDS]
    birth.file(declarations=[CARDS], with_card=False, card_delivery=None)
    assert birth.declared() == []


def test_a_retry_finds_the_joint_case_only_for_the_same_applicant_and_declarations(birth):
    birth.file(declarations=[CARDS], key="k")
    form = {name: value for name, value in FORM.items() if value is not None}
    for declarations, expected in (([CARDS], birth.number), ([], None)):
        sent = Application("birth", form, "k", declarations=declarations)
        found = birth.do(joint_commands.find_filed, sent)
        assert (found and found["number"]) == expected
    assert birth.do(joint_commands.find_filed, sent, actor=Actor(subject="zoe", client="web")) is None


def test_a_document_uploaded_before_a_part_starts_replaces_its_declaration(birth):
    birth.file(declarations=[CARDS])
    birth.upload({"joint": birth.number}, CARDS)
    birth.decide(REGISTRATION)
    assert birth.declared(CARD) == []
    assert CARDS not in birth.documents(CARD)["missing"]


def test_what_is_declared_at_each_part_is_not_missing_of_the_whole(birth):
    """The case is one whose form was filed on paper, at the counter."""
    clerk = Actor(subject=birth.citizen.subject, client="hall", channel="hall", hall="guangan-centre", act="carol")
    birth.file(actor=clerk, with_card=False, card_delivery=None)
    birth.declare(REGISTRATION, CARDS)
    assert CARDS in birth.documents()["missing"], "the other part still needs the document"
    birth.declare(INSURANCE, CARDS)
    assert CARDS not in birth.documents()["missing"]
    assert birth.declared() == [CARDS]
    birth.act_on_part(INSURANCE, "request_correction", details={"missing": [{"document": CARDS}]})
    assert CARDS in birth.documents()["missing"], "staff have asked for the document instead of the declaration"
    assert birth.declared() == []

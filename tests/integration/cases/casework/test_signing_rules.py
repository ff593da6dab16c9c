"""Supervisors choose their office's rule for review and signature, on its page."""

import json
import uuid
from dataclasses import replace
from datetime import timedelta

import pytest

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotPermitted
from onehall.contracts.successors import Successors
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.stakes import Stake, find_stake
from services.cases.core import store
from services.cases.core.signing.requirement import find_requirement
from services.cases.core.signing.rule import Level, Requirement
from tests.support.cases.asked_approval import EVERYTHING
from tests.support.cases.attachments import Hall
from tests.support.cases.proposals import pass_on, propose, read_signing, sign
from tests.support.cases.served_case import claims_of
from tests.support.cases.signing_rules import no_rules_left, set_rule  # noqa: F401
from tests.support.cases.transactions import SHIPPED
from tests.support.gateway.fakes import web_session
from tests.support.gateway.item_editing import PageForm

PATH = "/department/signing"


class Office(Hall):
    """A department of its own, with one service that promises days and one that promises none."""

    item = "permit"
    assurance = 3
    supplies = EVERYTHING

    def __init__(self, database):
        super().__init__(database)
        self.department = f"d{uuid.uuid4().hex[:8]}"
        permit = SHIPPED.get("residence-permit").description | {"department": self.department, "code": "permit"}
        at_once = permit | {"code": "at-once", "promised_days": 0}
        self.catalogue = Catalogue([ServiceItem(permit), ServiceItem(at_once)])
        assert find_stake(self.catalogue.get("permit")) is not Stake.NEITHER
        self.officer, self.deputy, self.head = self.appoint("Dan"), self.appoint("Eve"), self.appoint("Fay")
        self.supervisor = self.appoint("Mei", "supervisor")

    def appoint(self, name, *roles):
        actor = Actor(str(uuid.uuid4()), "web", roles=("officer", *roles), department=self.department)
        self.call("save_own_name", name, actor=actor)
        return actor

    def read_rule(self, actor=None):
        return self.call("get_signing_rule", None, actor=actor or self.supervisor)

    def save(self, level, signers=(), reviewers=(), actor=None, **services):
        self.now += timedelta(minutes=1)
        people = {"signers": [each.subject for each in signers], "reviewers": [each.subject for each in reviewers]}
        choice = {"level": level, "services": services, **people}
        self.call("save_signing_rule", self.read_rule()["revision"], choice, actor=actor or self.supervisor)
        self.now += timedelta(minutes=1)

    def open_page(self, actor=None, **sent):
        self.rpc.answers["identity.get_web_session"] = web_session(**claims_of(actor or self.supervisor))
        self.client.cookies.set("onehall_web", str(uuid.uuid4()))
        headers = {"Accept-Language": "en", "Accept": "text/html", "Origin": self.client.base_url}
        if sent:
            return self.client.post(PATH, headers=headers, data=sent)
        return self.client.get(PATH, headers=headers)

    def read_form(self):
        return PageForm(self.open_page().text, "rule").fields

    def require(self, number):
        with self.transaction(self.officer) as tx:
            return find_requirement(tx, store.lock_case(tx.session, number))

    def list_notices(self, kind, actor):
        bodies = self.sql("SELECT body FROM outbox WHERE body LIKE :account", account=f"%{actor.subject}%")
        return [event for event in map(json.loads, bodies) if event["type"] == kind]

    def count_warnings(self, actor):
        return len(self.list_notices("work.signing-rule-eased", actor))


@pytest.fixture
def office(cases_database):
    return Office(cases_database)


def test_the_page_saves_a_rule_and_leaves_immediate_services_to_one_person(office):
    number = office.file()
    people = {"signers": office.head.subject, "reviewers": office.deputy.subject}
    assert 'name="immediate" type="checkbox" value="at-once"' in office.open_page().text
    form = office.read_form() | people | {"level": "3", "immediate": "at-once"}

    assert [office.open_page(**form).status_code for _ in range(2)] == [303, 303]

    assert office.require(number) == Requirement(Level.REVIEWED, (office.deputy.subject,), (office.head.subject,))
    assert office.require(office.file("at-once")) == Requirement()
    office.open_page(**office.read_form())
    (entry,) = office.read_rule()["log"]
    assert (entry["level"], entry["signers"], entry["reviewers"]) == (3, ["Fay"], ["Eve"])
    assert office.count_warnings(office.head) == 0


def test_a_service_gets_its_own_level_and_loses_it(office):
    form = office.read_form() | {"added": "permit", "signers": office.head.subject}
    assert "Choose who decides these services" in office.open_page(**form).text

    office.open_page(**form, added_level="2")
    assert office.read_rule()["choice"]["services"] == {"permit": 2}

    office.open_page(**office.read_form() | {"service.permit": ""})
    assert office.read_rule()["choice"]["services"] == {}
    assert office.count_warnings(office.head) == 1


def test_an_error_keeps_the_choice(office):
    page = office.open_page(**office.read_form() | {"level": "3", "signers": office.head.subject})

    assert (page.status_code, "Name at least one reviewer" in page.text) == (422, True)
    assert PageForm(page.text, "rule").fields["signers"] == [office.head.subject]


def test_an_outdated_form_does_not_undo_a_colleagues_rule(office):
    form = office.read_form()
    office.save(2, [office.head])

    assert office.open_page(**form).status_code == 412
    assert office.read_rule()["choice"]["level"] == 2


def test_officers_read_the_rule_and_only_supervisors_change_it(office):
    office.save(2, [office.head])

    page = office.open_page(office.officer).text
    assert ("Fay" in page, 'id="rule"' in page) == (True, False)
    for actor in (office.officer, replace(office.supervisor, client=office.supervisor.subject), office.citizen):
        with pytest.raises(NotPermitted):
            office.save(1, actor=actor)
    with pytest.raises(NotPermitted):
        office.read_rule(office.citizen)


def test_a_rule_must_be_possible_to_follow(office):
    stranger = Office(office.database).head
    for arguments, services, rule in (
        ((2,), {}, "required"),
        ((1,), {"permit": 2}, "required"),
        ((3, [office.head], [office.head]), {}, "other"),
        ((2, [stranger]), {}, "colleague"),
        ((4, [office.head]), {}, "enum"),
        ((2, [office.head]), {"elderly-card": 1}, "enum"),
    ):
        with pytest.raises(InvalidInput, match=rule):
            office.save(*arguments, **services)


def test_lowering_notifies_the_signers_and_spares_no_earlier_case(office):
    office.save(2, [office.head])
    earlier = office.file()

    office.save(1)

    assert office.count_warnings(office.head) == 1
    assert office.require(earlier) == Requirement(Level.SIGNED, (), (office.head.subject,))
    assert office.require(office.file("at-once")) == Requirement()


def test_a_supervisor_cannot_name_themselves_for_an_earlier_case_even_by_a_districts_rule(office):
    office.save(2, [office.head])
    earlier = office.file()
    local = replace(office.supervisor, region="511602")
    choice = {"level": 2, "signers": [local.subject], "reviewers": [], "services": {}}

    office.call("save_signing_rule", 0, choice, actor=local, at=office.now + timedelta(minutes=1))

    assert office.count_warnings(office.head) == 1
    assert office.require(earlier) == Requirement(Level.SIGNED)
    assert office.require(office.file("at-once", at=office.now + timedelta(hours=1))).signers == (local.subject,)
    assert office.read_rule()["regions_with_own_rule"] == ["511602"]
    assert office.read_rule()["log"][0]["region"] == "511602"


def test_a_successor_sees_the_inherited_rule_and_replaces_it(office):
    closed = replace(office.supervisor, department="closed")
    set_rule(office.database, Level.SIGNED, signers=[office.deputy], department="closed", region="511602")
    office.places = replace(office.places, successors=Successors([("closed", "", "", office.department)]))

    rule = office.read_rule()
    assert rule["inherited"] == [{"department": "closed", "region": "511602"}]
    assert rule["choice"]["services"] == {"permit": 2, "at-once": 2}
    with pytest.raises(NotPermitted):
        office.save(1, actor=closed)

    office.save(1)
    assert office.read_rule()["inherited"] == []
    assert office.count_warnings(office.deputy) == 1


def test_raising_the_level_returns_a_waiting_proposal_to_its_officer(office):
    office.save(2, [office.head])
    number = office.file()
    propose(office, number)

    office.save(3, [office.head], [office.deputy])

    signing = read_signing(office, number)
    assert (signing["proposal"], signing["earlier"][0]["cause"]) == (None, "level-raised")
    assert len(office.list_notices("work.proposal-void", office.officer)) == 1


def test_a_newly_named_signer_is_asked_and_signs_what_waits(office):
    office.save(2, [office.head])
    number = office.file()
    proposal = propose(office, number)

    office.save(2, [office.head, office.deputy])
    office.save(2, [office.deputy])

    for signer in (office.head, office.deputy):
        assert len(office.list_notices("work.signature-wanted", signer)) == 1
    with pytest.raises(NotPermitted):
        sign(office, number, proposal, office.head)
    assert sign(office, number, proposal, office.deputy)["outcome"] == "signed"


def test_no_change_of_the_rule_lets_a_supervisor_decide_an_earlier_case(office):
    office.save(2, [office.head])
    number = office.file()

    office.save(1)
    with pytest.raises(NotPermitted, match="signature"):
        office.act(number, "accept_and_approve", office.supervisor)

    proposal = propose(office, number)
    office.save(2, [office.supervisor])
    with pytest.raises(NotPermitted):
        sign(office, number, proposal, office.supervisor)
    warnings = office.sql("SELECT body FROM outbox WHERE body LIKE :of", of=f"%work.signer-lacking%{number}%")
    assert len(warnings) == 1


def test_a_head_who_has_never_signed_in_is_named_and_asked(office):
    head = replace(office.head, subject=str(uuid.uuid4()))
    office.sql(
        "INSERT INTO staff_posts (account, roles, department, changed_at) VALUES (:head, '{officer}', :of, now())",
        head=head.subject,
        of=office.department,
    )
    office.rpc.answers["identity.get_staff_names"] = {head.subject: "Gao"}
    assert "Gao" in office.open_page().text

    assert office.open_page(**office.read_form() | {"level": "2", "signers": head.subject}).status_code == 303

    page = office.open_page(office.officer).text
    assert (page.count("Gao"), head.subject in page) == (2, False)
    number = office.file()
    proposal = propose(office, number)
    assert len(office.list_notices("work.signature-wanted", head)) == 1
    assert sign(office, number, proposal, head)["outcome"] == "signed"


def test_the_last_possible_signer_is_kept_for_the_signature(office):
    office.save(3, [office.head], [office.head, office.deputy])
    number = office.file()
    proposal = propose(office, number)

    assert office.list_notices("work.review-wanted", office.head) == []
    with pytest.raises(NotPermitted):
        pass_on(office, number, proposal, office.head)
    pass_on(office, number, proposal, office.deputy)
    assert sign(office, number, proposal, office.head)["outcome"] == "signed"


def test_a_signer_who_is_replaced_is_notified(office):
    office.save(2, [office.head, office.deputy])

    office.save(2, [office.deputy])

    assert (office.count_warnings(office.head), office.count_warnings(office.deputy)) == (1, 0)


@pytest.mark.parametrize("inherits", ["level", "own level"])
def test_saving_an_inherited_rule_keeps_the_level_of_a_closed_service(office, inherits):
    seasonal = office.catalogue.get("permit").description
    office.catalogue = Catalogue([ServiceItem(seasonal | {"online": False})])
    if inherits == "level":
        set_rule(office.database, signers=[office.head], department="other")
        office.places = replace(office.places, successors=Successors([("other", "", "permit", office.department)]))
    else:
        set_rule(office.database, 1, signers=[office.head], department=office.department, services={"permit": 2})
        office.supervisor = replace(office.supervisor, region=seasonal["region"])

    rule = office.read_rule()
    office.call("save_signing_rule", rule["revision"], rule["choice"], actor=office.supervisor)

    office.catalogue = Catalogue([ServiceItem(seasonal)])
    office.now += timedelta(minutes=1)
    assert office.require(office.file()).needs_signature

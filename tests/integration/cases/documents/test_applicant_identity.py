"""Staff learn who has filed a case, and nothing counts as checked that nobody has checked."""

import uuid
from dataclasses import replace

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Mandate
from onehall.contracts.errors import VERIFIED_APPLICANT, VERIFIED_IDENTITY, InvalidInput, NotPermitted
from services.cases.casework.case_file import get_case, get_case_file, get_history
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.documents.applicant_identity.requirement import is_required
from services.cases.documents.prefilling.id_card_waiver import is_about_account
from services.cases.filing.application_payload import Application
from services.cases.filing.joint import application_checks as joint_checks
from services.cases.filing.joint.commands import submit_joint_case
from services.cases.lists.worklist import list_work
from services.cases.rules.workflow.permissions import ANY_VERSION
from tests.support.cases.driver import CLERK, OFFICER, Driver
from tests.support.cases.transactions import SHIPPED

ITEM = "residence-permit"
FORM = SHIPPED.get(ITEM).description["example"]
BY_REGISTRY = {"method": "registry", "at": "2026-01-05T02:00:00+00:00"}
UNVERIFIED = {"name": "周小梅", "is_name_confirmed": False, "documents": [], "verification": None}
VERIFIED = {
    "name": FORM["full_name"],
    "is_name_confirmed": True,
    "documents": [["id_number", FORM["id_number"]]],
    "verification": BY_REGISTRY,
}
ABSENT = VERIFIED | {"verification": None}
COMPANY = {
    "name": "广安思源农业有限公司",
    "credit_code": "91511602MA62B4XK7Q",
    "address": "金安大道1号",
    "representative": None,
    "is_deregistered": False,
}
AS_AGENT = {"act": "son", "mandate": Mandate(item=ITEM)}
AT_COUNTER = {"act": "carol", "channel": "hall", "acr": 3}
BY_GUARDIAN = AT_COUNTER | {"visitor": "mother"}


class Filer(Driver):
    now = None
    assurance = 2  # as everybody has who signs in with two factors
    note = None
    versions = ANY_VERSION

    def file_with(self, account, key=None, **how):
        # other tests have given this person a permit for the example's address
        address = f"新街{uuid.UUID(self.citizen.subject).int % 10**9}号"
        return self.file(actor=replace(self.citizen, **how), key=key, account=account, current_address=address)

    def filed_by(self, number):
        return self.do(get_case, number, actor=CLERK)["filed_by"]

    def approve(self, number, **details):
        return self.approve_anyway(number, details=details, action="accept_and_approve")

    def confirmations(self, number, kind="unverified"):
        entries = self.do(get_history, number, actor=OFFICER)["items"]
        return [entry["event"] for entry in entries if kind in entry.get("details", {})]

    def correct(self, number, actor, account, **answers):
        self.act(number, "request_correction", note="Check it")
        self.act(number, "correct", actor, form=FORM | answers, account=account)


@pytest.fixture
def office(cases_database):
    return Filer(cases_database)


def agent(verification):
    return {"agent": {"name": "王小海", "verification": verification}}


@pytest.mark.parametrize(
    ("account", "how", "route", "identity", "name", "refusal"),
    [
        (VERIFIED, {}, "self", "verified", "same", None),
        (VERIFIED | {"name": "王大海"}, {}, "self", "verified", "differs", None),
        (UNVERIFIED, {}, "self", "unverified", "not-compared", VERIFIED_IDENTITY),
        (UNVERIFIED | {"name": FORM["full_name"]}, {}, "self", "unverified", "not-compared", VERIFIED_IDENTITY),
        (VERIFIED | agent(BY_REGISTRY), AS_AGENT, "agent", "verified", "same", None),
        (VERIFIED | agent(None), AS_AGENT, "agent", "unverified", "same", VERIFIED_IDENTITY),
        (UNVERIFIED | agent(BY_REGISTRY), AS_AGENT, "agent", "unverified", "not-compared", VERIFIED_APPLICANT),
        (VERIFIED, AT_COUNTER | {"checks": ("id-number",)}, "counter", "verified", "same", None),
        (UNVERIFIED, AT_COUNTER | {"checks": ("code",)}, "counter", "unverified", "not-compared", VERIFIED_IDENTITY),
        (VERIFIED | agent(BY_REGISTRY), BY_GUARDIAN, "agent", "verified", "same", None),
        (ABSENT, AT_COUNTER | {"acr": 2}, "written-authority", "unverified", "not-compared", VERIFIED_APPLICANT),
        (None, {}, None, "not-recorded", "not-compared", VERIFIED_IDENTITY),
    ],
)
def test_each_way_to_file_is_recorded_and_meets_the_demand_or_not(office, account, how, route, identity, name, refusal):
    filed_by = office.filed_by(office.file_with(account, **how))
    assert (filed_by["route"], filed_by["identity"], filed_by["comparisons"]["full_name"]) == (route, identity, name)
    office.verified_identity = "required"
    if refusal is None:
        assert office.file_with(account, **how)
        return
    with pytest.raises(NotPermitted, match=refusal):
        office.file_with(account, **how)


def test_a_guardian_who_has_filed_at_a_counter_cannot_decide_the_case(office):
    number = office.file_with(VERIFIED | agent(BY_REGISTRY), **BY_GUARDIAN)
    with pytest.raises(NotPermitted):
        office.act(number, "accept", replace(OFFICER, subject="mother"))
    office.act(number, "accept", OFFICER)


def test_a_repeated_filing_gets_its_case_although_the_city_has_changed_its_choice(office):
    number = office.file_with(UNVERIFIED, "key-of-the-client")
    office.verified_identity = "required"
    assert office.file_with(UNVERIFIED, "key-of-the-client") == number


def test_the_record_is_encrypted_and_only_for_staff(office):
    number = office.file_with(UNVERIFIED)
    assert office.filed_by(number)["person"] == {"name": "周小梅", "verification": None}
    assert "filed_by" not in office.do(get_case, number)
    with office.database.transaction() as session:
        stored = session.execute(text("SELECT content FROM case_filers WHERE number = :n"), {"n": number}).scalar_one()
    assert "周小梅".encode() not in bytes(stored)


@pytest.mark.parametrize(
    ("account", "how", "label"),
    [
        (UNVERIFIED, {}, "周**"),
        (VERIFIED | {"name": "欧阳建国"} | agent(BY_REGISTRY), AS_AGENT, "欧阳**"),
        (VERIFIED | {"company": COMPANY} | agent(BY_REGISTRY), {}, COMPANY["name"]),
        (None, {}, FORM["full_name"][0] + "**"),
    ],
    ids=["person", "by-agent", "company", "not-recorded"],
)
def test_the_worklist_has_only_a_family_name_or_a_company(office, account, how, label):
    number = office.file_with(account, **how)
    listed = office.do(list_work, "all", None, 100, None, actor=OFFICER, sort="filed")["items"]
    [row] = [row for row in listed if row["number"] == number]
    assert row["applicant_label"] == label
    assert not [name for name in ("周小梅", "欧阳建国", "王小海", FORM["full_name"]) if name in str(row)]
    assert office.do(get_case_file, number, actor=OFFICER)["applicant_label"] == label


def test_an_approval_for_an_unverified_applicant_waits_for_a_confirmation(office):
    number = office.file_with(UNVERIFIED)
    with pytest.raises(InvalidInput, match="unverified"):
        office.approve(number, confirmed=[])
    assert office.do(get_case, number, actor=OFFICER)["status"] == "submitted"
    assert office.approve(number, confirmed=["unverified"])["decision"] == "approved"
    assert office.confirmations(number) == ["case.approved"]


@pytest.mark.parametrize(
    ("account", "details"),
    [
        (None, {"confirmed": []}),
        (VERIFIED, {"confirmed": []}),
        (VERIFIED, {"confirmed": ["unverified"]}),
    ],
)
def test_other_approvals_have_no_confirmation(office, account, details):
    number = office.file_with(account)
    assert office.approve(number, **details)["decision"] == "approved"
    assert office.confirmations(number) == []


def test_an_identity_that_is_not_recorded_takes_a_confirmation_where_verification_is_demanded(office):
    number = office.file_with(None)
    office.verified_identity = "required"
    with pytest.raises(InvalidInput, match="not-recorded"):
        office.approve(number, confirmed=[])
    assert office.approve(number, confirmed=["not-recorded"])["decision"] == "approved"
    assert office.confirmations(number) == ["case.approved"]


def test_a_verified_account_does_not_vouch_for_another_person_in_the_form(office):
    office.verified_identity = "required"
    number = office.file_with(VERIFIED | {"documents": [["id_number", "110101189001010016"]]})
    with pytest.raises(InvalidInput, match="other-person"):
        office.approve(number, confirmed=[])
    office.approve(number, confirmed=["other-person"])
    assert office.confirmations(number, "other_person") == ["case.approved"]
    assert office.confirmations(number) == []
    renamed = office.file_with(VERIFIED | {"name": "王大海"})
    office.approve(renamed, confirmed=[])
    assert office.confirmations(renamed) == office.confirmations(renamed, "other_person") == []


def test_a_correction_records_a_later_verification(office):
    number = office.file_with(UNVERIFIED)
    office.correct(number, office.citizen, VERIFIED)
    filed_by = office.filed_by(number)
    assert (filed_by["identity"], filed_by["comparisons"]["id_number"]) == ("verified", "same")


def test_an_answer_that_changes_without_an_account_is_no_longer_the_same(office):
    number = office.file_with(VERIFIED)
    office.correct(number, office.citizen, None, full_name="王芳")
    comparisons = office.filed_by(number)["comparisons"]
    assert (comparisons["full_name"], comparisons["id_number"]) == ("not-compared", "same")


def test_the_parts_of_a_joint_case_share_its_record_and_its_demand(office):
    application = Application("birth", SHIPPED.get("birth").description["example"])
    filing = joint_checks.prepare(SHIPPED, office.citizen, application)
    office.verified_identity = "required"
    with pytest.raises(NotPermitted, match=VERIFIED_IDENTITY):
        office.given(account=UNVERIFIED).do(submit_joint_case, filing)
    office.verified_identity = "optional"
    parts = office.given(account=UNVERIFIED).do(submit_joint_case, filing)["parts"]
    assert {office.filed_by(part["number"])["identity"] for part in parts if part["number"]} == {"unverified"}


@pytest.mark.parametrize(
    ("code", "exceptions", "city_choice", "expected"),
    [
        (ITEM, {ITEM: "optional"}, "required", False),
        (ITEM, {ITEM: "required"}, "optional", True),
        ("birth", {"birth-registration": "required"}, None, True),
        ("birth", {"birth": "optional"}, "required", True),
    ],
)
def test_an_item_makes_an_exception_that_no_bundle_bypasses(code, exceptions, city_choice, expected):
    items = {item.code: item for item in SHIPPED.all()}
    for excepted, choice in exceptions.items():
        items[excepted] = ServiceItem({**items[excepted].description, "verified_identity": choice})
    assert is_required(Catalogue(items.values()), code, city_choice) is expected


def test_a_name_that_nobody_has_verified_waives_no_id_card():
    assert is_about_account(SHIPPED.get(ITEM), {"full_name": FORM["full_name"]}, VERIFIED)
    assert not is_about_account(SHIPPED.get(ITEM), {"full_name": "周小梅"}, UNVERIFIED)

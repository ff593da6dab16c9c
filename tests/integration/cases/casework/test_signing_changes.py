"""Something changes between a proposal and its signature. The signer issues what they have read, or nothing."""

import uuid
from dataclasses import replace
from datetime import timedelta

import pytest

from chassis.domain import staff_posts
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import NotPermitted
from onehall.contracts.events import AccountsJoined, StaffLeft
from services.cases import account_merge
from services.cases.core.for_whom.domain import BankAccount
from services.cases.core.handling import staff_departure
from services.cases.core.signing.rule import Level
from services.cases.documents.attachments import store as attachments
from tests.support.cases.asked_approval import EVERYTHING, hand_in_photo
from tests.support.cases.driver import NOW, OFFICER, Driver
from tests.support.cases.for_whom import say_for_whom
from tests.support.cases.proposals import colleague, propose, read_signing, sign
from tests.support.cases.result_drafts import CHINESE, SUPERVISOR, Office, service, translate
from tests.support.cases.signing_rules import no_rules_left, set_rule  # noqa: F401

DAY = timedelta(days=1)
SIGNER = colleague(SUPERVISOR, "qian")
STALL = {"code": "changing-stall", "name": "摊点证", "form": "certificate", "electronic": True, "valid_months": 12}
STALL |= {"fields": ["full_name", "id_number", "place"]}
ASKS = {"摊点": {"place": "经营地点"}}
GOODS = {"摊点": {"place": "经营地点", "goods": {"title": "货物", "rows": {"name": "名称"}}}}
ITEMS = [
    service("changing-issue", kind="licence", asks=ASKS, result=STALL | {"effect": "issues"}),
    service("changing-renewal", kind="licence", asks=ASKS, result=STALL | {"effect": "renews"}),
    service("changing-end", kind="licence", asks=ASKS, result=STALL | {"effect": "ends"}),
    service("changing-only", kind="licence", asks=ASKS, result=STALL | {"code": "one", "replaces_by": ["id_number"]}),
    service("changing-plain", kind="licence", asks=ASKS, result=STALL | {"code": "many"}),
    service("changing-annex", kind="licence", asks=GOODS, result=STALL | {"code": "goods", "annex": ["goods.name"]}),
    service("changing-imported", kind="licence", generated=True),
    service("changing-aid", kind="benefit", generated=True),
]


@pytest.fixture
def office(cases_database):
    set_rule(cases_database, signers=[SIGNER], department=SUPERVISOR.department)
    return Office(cases_database, ITEMS).given(supplies=EVERYTHING)


def read(office, number):
    return read_signing(office, number, SIGNER)["proposal"]["decision"]["result"]


def assert_signed_as_read(office, number, proposal):
    shown = read(office, number)
    assert sign(office, number, proposal, SIGNER)["cause"] is None
    issued = office.call("download_result", number, "zh-Hans")
    assert {name: issued[name] for name in shown} == shown
    return issued


def issue(office, item="changing-issue"):
    number = office.apply(item, place="北街5号")
    assert_signed_as_read(office, number, propose(office, number))
    return number


@pytest.mark.parametrize("days_left", [20, 1, 0, -1, -5])
@pytest.mark.parametrize(
    "items", [("changing-issue", "changing-renewal"), ("changing-only",) * 2, ("changing-plain",) * 2]
)
def test_a_renewal_is_signed_on_the_next_day(office, items, days_left):
    first = issue(office, items[0])
    office.now += (365 - days_left) * DAY
    number = office.apply(items[1], first, place="北街5号")
    proposal = propose(office, number)
    office.now += DAY
    assert_signed_as_read(office, number, proposal)


def test_a_cancellation_is_signed_on_the_next_day(office):
    number = office.apply("changing-end", issue(office), place="北街5号")
    proposal = propose(office, number)
    office.now += DAY
    assert_signed_as_read(office, number, proposal)


def test_only_one_of_two_proposals_about_a_licence_is_issued(office):
    first = issue(office)
    office.now += 350 * DAY
    renewal, end = (office.apply(item, first, place="北街5号") for item in ("changing-renewal", "changing-end"))
    renews, ends = propose(office, renewal), propose(office, end)
    assert_signed_as_read(office, end, ends)
    assert sign(office, renewal, renews, SIGNER)["outcome"] == "void"


def test_an_annex_is_issued_as_it_was_read(office):
    number = office.apply("changing-annex", place="北街5号", goods=[{"id": "a", "name": "苹果"}])
    assert "苹果" in str(assert_signed_as_read(office, number, propose(office, number))["annex"])


def test_another_bank_account_voids_a_proposal(office):
    number = say_for_whom(office, office.apply("changing-aid"), "self", account=BankAccount("6222020200112233445"))
    payment = {"digest": office.draft(number)["digest"], "payment": {"amount": "800", "period": "once"}}
    proposal = propose(office, number, result=payment)
    say_for_whom(office, number, "self", account=BankAccount("6222020200998877665"))
    assert sign(office, number, proposal, SIGNER)["cause"] == "result-changed"


def test_the_applicants_new_name_changes_no_proposal(office):
    number = office.apply("changing-issue", place="北街5号")
    proposal = propose(office, number)
    office.account["name"] = "陈小山"
    assert "陈大山" in str(assert_signed_as_read(office, number, proposal)["fields"])


def test_a_merged_account_gets_what_was_proposed(office):
    number = office.apply("changing-issue", place="北街5号")
    proposal = propose(office, number)
    kept = replace(office.citizen, subject=str(uuid.uuid4()))
    joined = AccountsJoined(notice=str(uuid.uuid4()), former=office.citizen.subject, account=kept.subject)
    with office.transaction() as tx:
        account_merge.merge_accounts(tx.session, Envelope(str(uuid.uuid4()), 1, NOW, "web", "operator", joined))
    assert_signed_as_read(office.given(citizen=kept), number, proposal)


def test_the_proposal_of_an_officer_who_has_left_is_signed(office):
    officer = colleague(SUPERVISOR, str(uuid.uuid4()))
    number = office.apply("changing-issue", place="北街5号")
    proposal = propose(office, number, actor=officer)
    left = StaffLeft(notice=str(uuid.uuid4()), account=officer.subject, roles="-", department="-", hall="-")
    with office.transaction() as tx:
        staff_posts.take(tx.session, Envelope(str(uuid.uuid4()), 1, NOW, "web", "operator", left))
        staff_departure.release_cases(tx, officer.subject)
    assert_signed_as_read(office, number, proposal)


def test_a_new_photo_voids_a_proposal(cases_database):
    signer = colleague(OFFICER, "qian")
    set_rule(cases_database, signers=[signer], services={Driver.item: Level.SIGNED})
    driver = Driver(cases_database).given(supplies=EVERYTHING)
    number = driver.file()
    proposal = propose(driver, number)
    driver.now += DAY
    shown = read_signing(driver, number, signer)["proposal"]["decision"]["photo"]
    with driver.transaction() as tx:
        attachments.abandon(tx.session, shown)
        hand_in_photo(tx, number)
    assert sign(driver, number, proposal, signer)["cause"] == "files-changed"


def test_the_signer_reads_that_the_officer_has_stated_no_subject(office):
    number = office.apply("changing-imported")
    proposal = propose(office, number)
    chosen = [{"number": number, "id": proposal}]
    assert office.call("sign_proposals", chosen, actor=SIGNER)["items"][0]["outcome"] == "single"
    office.officer = SIGNER
    office.open_session()
    page = office.client.get(f"/cases/{number}/proposal", headers=CHINESE)
    assert translate("grounds.warning.no-subject") in page.text


def test_a_question_to_the_applicant_voids_a_proposal_at_once(office):
    number = office.apply("changing-issue", place="北街5号")
    propose(office, number)
    office.call("ask_applicant", number, "几点收摊？", actor=SUPERVISOR)
    assert read_signing(office, number)["proposal"] is None


def test_twenty_are_signed_at_once_on_the_next_day(office):
    chosen = []
    for _ in range(20):
        office.become("陈大山")
        number = office.apply("changing-issue", place="北街5号")
        chosen.append({"number": number, "id": propose(office, number)})
    office.now += DAY
    with pytest.raises(NotPermitted):
        office.call("sign_proposals", chosen)
    not_signer = office.call("sign_proposals", chosen, actor=SUPERVISOR)
    assert {row["outcome"] for row in not_signer["items"]} == {"gone"}
    outcomes = office.call("sign_proposals", chosen, actor=SIGNER)["items"]
    assert [row["outcome"] for row in outcomes] == ["signed"] * 20

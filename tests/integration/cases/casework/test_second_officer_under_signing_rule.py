"""Under a signing rule, no decision is taken back without a signer."""

import json

import pytest

from onehall.contracts.errors import SECOND_OFFICER, SIGNATURE, SIGNER, NotPermitted
from tests.support.cases.asked_approval import EVERYTHING
from tests.support.cases.driver import CLERK
from tests.support.cases.proposals import propose, sign
from tests.support.cases.second_officer import PERMIT, Department
from tests.support.cases.signing_rules import no_rules_left, set_rule  # noqa: F401
from tests.support.cases.transactions import SHIPPED

ACTS = ["reopen", "revoke"]


@pytest.fixture
def office(cases_database):
    return Department(cases_database)


def take_back(office, number, act, actor):
    if act == "reopen":
        office.act(number, "reopen", actor, note="because", versions="*")
    else:
        office.call("revoke_result", number, "error", "because", actor=actor)


def ask(office, number, act, actor):
    return office.call("ask_second_officer", number, act, "error", "because", "*", actor=actor)["id"]


def list_notified(office, number):
    events = map(json.loads, office.sql("SELECT body FROM outbox"))
    notices = [event["data"] for event in events if event["type"] == "work.confirmation-wanted"]
    return [notice["account"] for notice in notices if notice["number"] == number]


@pytest.mark.parametrize("act", ACTS)
def test_a_supervisor_takes_back_alone_only_as_a_signer(office, act):
    number = office.approve()
    head = office.appoint("supervisor")
    set_rule(office.database, signers=[head])
    with pytest.raises(NotPermitted) as refused:
        take_back(office, number, act, office.supervisor)
    assert refused.value.args == (act, SECOND_OFFICER)
    assert office.read_case(number, office.supervisor)["second_officer"]["needed_for"] == ["reopen"]
    take_back(office, number, act, head)
    assert office.status(number) == "revoked"


@pytest.mark.attack("officers get around their office's signing rule")
@pytest.mark.bad_input("somebody who is no signer confirms the revocation or reopening of such a case")
@pytest.mark.parametrize("act", ACTS)
def test_only_a_signer_confirms_a_request(office, act):
    number = office.approve()
    set_rule(office.database, signers=[office.third])
    request = ask(office, number, act, office.approver)
    assert list_notified(office, number) == [office.third.subject]
    for officer in (office.colleague, office.supervisor):
        seen = office.request_of(number, officer)
        assert (seen["may_confirm"], seen["needs_signer"]) == (False, True)
        with pytest.raises(NotPermitted) as refused:
            office.call("confirm_for_colleague", number, request, actor=officer)
        assert SIGNER in refused.value.args
    assert office.status(number) == "valid"
    assert office.request_of(number, office.third)["may_confirm"]
    office.call("confirm_for_colleague", number, request, actor=office.third)
    assert office.status(number) == "revoked"


def test_a_colleague_confirms_a_signers_request_only_if_there_is_no_other_signer(office):
    number = office.approve()
    set_rule(office.database, signers=[office.third, office.supervisor])
    request = ask(office, number, "revoke", office.third)
    with pytest.raises(NotPermitted):
        office.call("confirm_for_colleague", number, request, actor=office.colleague)
    set_rule(office.database, signers=[office.third])
    assert not office.request_of(number, office.colleague)["needs_signer"]
    office.call("confirm_for_colleague", number, request, actor=office.colleague)
    assert office.status(number) == "revoked"


@pytest.mark.parametrize("act", ACTS)
def test_a_refusal_is_taken_back_only_with_a_signer(office, act):
    number = office.file(PERMIT)
    office.act(number, "accept", CLERK)
    office.act(number, "refuse", note="not resident")
    set_rule(office.database, signers=[office.third])
    with pytest.raises(NotPermitted) as refused:
        take_back(office, number, act, office.approver)
    assert SECOND_OFFICER in refused.value.args
    office.call("confirm_for_colleague", number, ask(office, number, act, office.approver), actor=office.third)
    assert office.history(number)[-1]["event"] in ("case.reopened", "case.result-revoked")


def test_a_declaration_is_found_untrue_only_with_a_signer(cases_database):
    office = Department(cases_database, "market-regulation")
    documents = SHIPPED.get("sole-trader").description["documents"]
    declared = next(document["code"] for document in documents if document.get("may_be_declared"))
    number = office.approve("sole-trader", declares=(declared,))
    set_rule(cases_database, signers=[office.third], department="market-regulation")
    request = ask(office, number, "untrue", office.supervisor)
    with pytest.raises(NotPermitted):
        office.call("confirm_for_colleague", number, request, actor=office.colleague)
    office.call("confirm_for_colleague", number, request, actor=office.third)
    assert office.status(number) == "revoked"


@pytest.mark.bad_input("an officer decides a case that needs a signature")
def test_a_reopened_case_is_signed_again(office):
    number = office.approve()
    set_rule(office.database, signers=[office.supervisor])
    take_back(office, number, "reopen", office.supervisor)
    for officer in (office.approver, office.supervisor):
        with pytest.raises(NotPermitted) as refused:
            office.approve_anyway(number, officer)
        assert SIGNATURE in refused.value.args
    sign(office, number, propose(office.given(supplies=EVERYTHING), number, "approve"), office.supervisor)
    assert office.status(number) == "valid"


def test_only_the_signer_undoes_a_mistaken_signature_alone(office):
    set_rule(office.database, signers=[office.third])
    number = office.file(PERMIT)
    sign(office, number, propose(office.given(supplies=EVERYTHING), number), office.third)
    with pytest.raises(NotPermitted):
        take_back(office, number, "reopen", office.approver)
    take_back(office, number, "reopen", office.third)
    assert office.status(number) == "revoked"

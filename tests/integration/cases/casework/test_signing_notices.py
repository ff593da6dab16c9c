"""Whoever must act next on a proposal is notified."""

import uuid
from datetime import timedelta

import pytest

from chassis.domain import staff_posts
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import StaffLeft
from services.cases.core.signing import waiting_level
from services.cases.core.signing.rule import Level
from tests.support.cases.driver import NOW
from tests.support.cases.proposals import pass_on, send_back, sign
from tests.support.cases.signing_office import SigningOffice
from tests.support.cases.signing_rules import no_rules_left  # noqa: F401

TO_SIGNERS = [("work.signature-wanted", "deputy"), ("work.signature-wanted", "signer")]
TO_SUPERVISORS = ("work.signer-lacking", "-")


@pytest.fixture
def office(cases_database):
    return SigningOffice(cases_database)


def leave(office, actor):
    left = StaffLeft(notice=str(uuid.uuid4()), account=actor.subject, roles="-", department="-", hall="-")
    with office.transaction() as tx:
        account = staff_posts.take(tx.session, Envelope(str(uuid.uuid4()), 1, NOW, "web", "operator", left))
        waiting_level.follow_post(tx, account)


def test_each_level_is_asked_in_its_turn_but_nobody_who_has_acted(office):
    office.choose(Level.REVIEWED, signers=[office.signer, office.deputy, office.reviewer, office.officer])
    number, proposal = office.propose_new()
    assert office.list_notices(number) == [("work.review-wanted", "reviewer")]
    pass_on(office, number, proposal, office.reviewer)
    sign(office, number, proposal, office.signer)
    assert office.list_notices(number)[1:] == TO_SIGNERS


def test_a_return_goes_to_whoever_has_the_case_or_else_to_the_department(office):
    office.choose()
    kept, proposal = office.propose_new()
    send_back(office, kept, proposal, office.signer)
    assert office.list_notices(kept) == [*TO_SIGNERS, ("work.proposal-returned", "officer")]
    released, proposal = office.propose_new()
    office.act(released, "release", versions="*")
    send_back(office, released, proposal, office.signer)
    assert office.list_notices(released) == [*TO_SIGNERS, ("work.proposal-returned", "-")]


def test_officers_are_not_notified_of_a_proposal_that_they_have_voided_themselves(office):
    office.choose()
    number, _ = office.propose_new()
    office.act(number, "suspend", note="an expert is asked", reason="expert-review", versions="*")
    assert office.read_case(number)["signing"]["earlier"][0]["outcome"] == "void"
    assert office.list_notices(number) == TO_SIGNERS


def test_supervisors_are_notified_if_the_only_signer_has_proposed(office):
    office.choose(signers=[office.officer])
    number, _ = office.propose_new()
    assert office.list_notices(number) == [TO_SUPERVISORS]


def test_supervisors_are_notified_when_the_last_signer_leaves(office):
    office.choose()
    number, _ = office.propose_new()
    for person in (office.colleague, office.reviewer, office.signer):
        leave(office, person)
    assert office.list_notices(number) == TO_SIGNERS
    leave(office, office.deputy)
    assert office.list_notices(number) == [*TO_SIGNERS, TO_SUPERVISORS]


def test_both_deadline_warnings_reach_only_the_waiting_level(office):
    office.choose(Level.REVIEWED)
    waiting, _ = office.propose_new()
    returned, proposal = office.propose_new()
    send_back(office, returned, proposal, office.reviewer)
    office.pass_time(NOW + timedelta(days=3))
    assert len(office.list_notices(waiting)) == 1
    for days in (4, 5, 6, 10):
        office.pass_time(NOW + timedelta(days=days))
    assert office.list_notices(waiting)[1:] == [("work.proposal-urgent", "reviewer")] * 2
    assert office.list_notices(returned)[1:] == [("work.proposal-returned", "officer")]
    assert office.read_case(waiting)["signing"]["proposal"] is not None

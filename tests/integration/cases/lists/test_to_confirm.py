"""Whoever must review or sign finds the proposal in their worklist, and it is out of everybody else's way."""

from dataclasses import replace
from datetime import timedelta

import pytest

from onehall.contracts.errors import InvalidInput
from services.cases.casework.second_officer_confirmation import commands as second_officer
from services.cases.core.signing.rule import Level
from tests.support.cases.driver import CLERK, NOW
from tests.support.cases.proposals import pass_on, propose, send_back, sign
from tests.support.cases.signing_office import SigningOffice
from tests.support.cases.signing_rules import no_rules_left  # noqa: F401
from tests.support.checks.sql_counter import counting


@pytest.fixture
def office(cases_database):
    return SigningOffice(cases_database)


def waiting_for(office, actor):
    return [row["number"] for row in office.list_work(actor)["items"]]


def test_a_proposal_is_listed_only_for_the_level_that_it_waits_for(office):
    office.choose(Level.REVIEWED, signers=[office.signer, office.reviewer, office.officer])
    number, proposal = office.propose_new()
    people = (office.officer, office.reviewer, office.signer, office.colleague)
    assert [waiting_for(office, person) for person in people] == [[], [number], [], []]
    pass_on(office, number, proposal, office.reviewer)
    assert [waiting_for(office, person) for person in people] == [[], [], [number], []]
    assert "proposals" not in office.list_work(office.officer)
    sign(office, number, proposal, office.signer)
    assert waiting_for(office, office.signer) == []


def test_every_tab_counts_what_waits_for_the_reader(office):
    office.choose()
    number, proposal = office.propose_new("accept_and_refuse")
    for shown in ("all", "mine", "done", "to-confirm"):
        work = office.list_work(office.signer, shown)
        assert (work["counts"]["to-confirm"], work["proposals"]) == (1, {"signer": 1})
    for shown in ("all", "to-confirm"):
        (row,) = office.list_work(office.signer, shown)["items"]
        assert row["proposal"] == {"action": "refuse", "waits_for": "signer", "proposed_by": office.officer.subject}
        assert (row["working_days_left"], "applicant_label" in row) == (3, True)
    send_back(office, number, proposal, office.deputy)
    assert office.list_work(office.signer, "mine")["counts"]["to-confirm"] == 0


def test_signers_find_no_case_of_their_own_or_of_another_region(office):
    office.choose()
    own = office.file(actor=replace(office.citizen, subject=office.signer.subject))
    propose(office, own)
    assert waiting_for(office, office.signer) == []
    assert waiting_for(office, office.deputy) == [own]
    assert waiting_for(office, replace(office.deputy, region="990101")) == []


@pytest.mark.parametrize("size", [1, 2, 3])
def test_the_pages_have_the_most_urgent_proposals_first_and_then_the_requests(office, size):
    approved = office.approve_alone()
    office.do(second_officer.ask, approved, "revoke", actor=office.colleague, reason="error", note="because")
    office.choose()
    relaxed, _ = office.propose_new()
    urgent, _ = office.given(now=NOW - timedelta(days=7)).propose_new()
    rows, cursor = [], None
    while cursor or not rows:
        page = office.list_work(office.signer, cursor=cursor, limit=size)
        assert 0 < len(page["items"]) <= size
        rows += page["items"]
        cursor = page["next"]
    assert [row["number"] for row in rows] == [urgent, relaxed, approved]


def test_a_wrong_cursor_is_refused(office):
    with pytest.raises(InvalidInput):
        office.list_work(office.signer, cursor="bm9uc2Vuc2U")


def test_a_proposed_case_comes_last_in_its_officers_list_until_it_returns(office):
    office.choose()
    proposed, proposal = office.propose_new()
    other = office.file()
    office.act(other, "accept", CLERK)
    office.act(other, "claim")
    first = office.list_work(office.officer, "mine", limit=1)
    second = office.list_work(office.officer, "mine", first["next"], 1)
    rows = first["items"] + second["items"]
    assert [(row["number"], row.get("is_proposed")) for row in rows] == [(other, None), (proposed, True)]
    assert second["next"] is None
    send_back(office, proposed, proposal, office.signer)
    assert [row["number"] for row in office.list_work(office.officer, "mine")["items"]] == [proposed, other]


def test_next_case_skips_a_proposed_case_until_it_returns(office):
    office.choose()
    first, proposed, last = (office.file() for _ in range(3))
    for number in (first, proposed, last):
        office.act(number, "accept", CLERK)
    proposal = propose(office, proposed, "approve")
    assert office.call("get_next_work", first, actor=office.officer) == last
    send_back(office, proposed, proposal, office.signer)
    assert office.call("get_next_work", first, actor=office.officer) == proposed


def test_only_named_people_need_a_further_statement_however_many_proposals_wait(office):
    def count(actor):
        office.list_work(actor, "done")
        with counting(office.database) as statements:
            office.list_work(actor, "done")
        return len(statements)

    without_rule = count(office.colleague)
    office.choose()
    for _ in range(3):
        office.propose_new()
    assert (count(office.colleague), count(office.signer)) == (without_rule, without_rule + 1)


def test_a_returned_proposal_is_marked_until_the_officer_proposes_again(office):
    def is_marked():
        (row,) = office.list_work(office.officer, "mine")["items"]
        return row.get("has_returned_proposal", False)

    office.choose()
    number, proposal = office.propose_new()
    assert not is_marked()
    send_back(office, number, proposal, office.signer)
    assert is_marked()
    propose(office, number, "approve")
    assert not is_marked()

"""Staff work on a case while its applicant writes. The applicant's answer still arrives, and sending it twice is no
error."""

from __future__ import annotations

import pytest

from onehall.contracts.errors import ActionNotAllowed, CaseChanged
from tests.support.cases.driver import CLERK, OFFICER
from tests.support.cases.workflow import CATALOGUE, citizen, nothing_due, work  # noqa: F401 - fixtures

FORM = dict(CATALOGUE.get("elderly-card").description["example"])
OTHER = FORM | {"address": "四川省广安市广安区南街6号"}
CORRECTION = {"missing": [{"field": "address"}]}


def case_awaiting_correction(work):  # noqa: F811
    """Return the number of a case for which staff have requested a correction, and its version."""
    number = work.file()
    return number, work.act(number, "request_correction", CLERK, details=CORRECTION)["sequence"]


def reassign(work, number):  # noqa: F811
    work.act(number, "claim", OFFICER, note=None)
    work.act(number, "assign", OFFICER, details={"to": "dan"}, versions="*")
    work.act(number, "release", OFFICER, versions="*")


@pytest.mark.bad_input("an applicant's correction while staff work on the case")
def test_a_correction_succeeds_although_staff_have_reassigned_the_case(work):  # noqa: F811
    number, version = case_awaiting_correction(work)
    reassign(work, number)
    assert work.act(number, "correct", work.citizen, form=OTHER, versions=[version])["status"] == "submitted"
    assert work.events(number)[-1] == "case.corrected"


def test_a_withdrawal_succeeds_despite_concurrent_changes_by_staff(work):  # noqa: F811
    number = work.file()
    work.act(number, "accept", CLERK)
    assert work.act(number, "withdraw", work.citizen, versions=[1])["status"] == "withdrawn"


@pytest.mark.bad_input("the same correction, withdrawal, note or answer, sent twice")
@pytest.mark.parametrize("action", ["correct", "withdraw"])
def test_correcting_and_withdrawing_are_idempotent(work, action):  # noqa: F811
    number, version = case_awaiting_correction(work)
    sent = {"form": OTHER} if action == "correct" else {}
    done = work.act(number, action, work.citizen, versions=[version], **sent)
    assert work.act(number, action, work.citizen, versions=[version], **sent) == done
    assert work.events(number).count("case.corrected" if action == "correct" else "case.withdrawn") == 1


def test_a_second_different_correction_is_refused_as_a_conflict(work):  # noqa: F811
    number, version = case_awaiting_correction(work)
    work.act(number, "correct", work.citizen, form=OTHER, versions=[version])
    with pytest.raises(CaseChanged):
        work.act(number, "correct", work.citizen, form=FORM, versions=[version])
    with pytest.raises(ActionNotAllowed):
        work.act(number, "correct", work.citizen, form=OTHER)


def test_a_correction_conflicts_with_a_newer_correction_request(work):  # noqa: F811
    number, version = case_awaiting_correction(work)
    work.act(number, "correct", work.citizen, form=OTHER)
    work.act(number, "request_correction", CLERK, note="Still wrong.", details=CORRECTION)
    with pytest.raises(CaseChanged):
        work.act(number, "correct", work.citizen, form=FORM, versions=[version])
    with pytest.raises(CaseChanged):
        work.act(number, "correct", work.citizen, form=FORM, versions=[99])


def test_staff_still_get_a_conflict_on_a_stale_version(work):  # noqa: F811
    number, version = case_awaiting_correction(work)
    reassign(work, number)
    with pytest.raises(CaseChanged):
        work.act(number, "assign", OFFICER, details={"to": "dan"}, versions=[version])

"""Staff work on a case while its applicant writes. The applicant's answer still arrives, and sending it twice is no
error."""

from __future__ import annotations

import pytest

from contracts.errors import ActionNotAllowed, CaseChanged
from tests.support.cases.workflow import CATALOGUE, CLERK, OFFICER, citizen, nothing_due, work  # noqa: F401 - fixtures

FORM = dict(CATALOGUE.get("elderly-card").description["example"])
OTHER = FORM | {"address": "四川省广安市广安区南街6号"}
ASKED = {"missing": [{"field": "address"}]}


def asked(work):  # noqa: F811
    """Return the number of a case for which staff have requested a correction, and its version."""
    number = work.submit()
    return number, work.act(number, CLERK, "request_correction", details=ASKED)["sequence"]


def hand_around(work, number):  # noqa: F811
    work.act(number, OFFICER, "claim", note=None)
    work.act(number, OFFICER, "assign", details={"to": "dan"}, versions="*")
    work.act(number, OFFICER, "release", versions="*")


@pytest.mark.bad_input("an applicant's correction while staff work on the case")
def test_a_correction_arrives_although_staff_have_handed_the_case_around(work):  # noqa: F811
    number, version = asked(work)
    hand_around(work, number)
    assert work.act(number, work.citizen, "correct", form=OTHER, versions=[version])["status"] == "submitted"
    assert work.events(number)[-1] == "case.corrected"


def test_a_withdrawal_arrives_whatever_staff_did_meanwhile(work):  # noqa: F811
    number = work.submit()
    work.act(number, CLERK, "accept")
    assert work.act(number, work.citizen, "withdraw", versions=[1])["status"] == "withdrawn"


@pytest.mark.bad_input("the same correction, withdrawal, note or answer, sent twice")
@pytest.mark.parametrize("action", ["correct", "withdraw"])
def test_who_sends_the_same_twice_has_sent_it_once(work, action):  # noqa: F811
    number, version = asked(work)
    sent = {"form": OTHER} if action == "correct" else {}
    done = work.act(number, work.citizen, action, versions=[version], **sent)
    assert work.act(number, work.citizen, action, versions=[version], **sent) == done
    assert work.events(number).count("case.corrected" if action == "correct" else "case.withdrawn") == 1


def test_another_answer_after_the_first_is_not_lost_without_a_word(work):  # noqa: F811
    number, version = asked(work)
    work.act(number, work.citizen, "correct", form=OTHER, versions=[version])
    with pytest.raises(CaseChanged):
        work.act(number, work.citizen, "correct", form=FORM, versions=[version])
    with pytest.raises(ActionNotAllowed):
        work.act(number, work.citizen, "correct", form=OTHER)


def test_who_has_not_read_a_newer_request_is_told(work):  # noqa: F811
    number, version = asked(work)
    work.act(number, work.citizen, "correct", form=OTHER)
    work.act(number, CLERK, "request_correction", note="Still wrong.", details=ASKED)
    with pytest.raises(CaseChanged):
        work.act(number, work.citizen, "correct", form=FORM, versions=[version])
    with pytest.raises(CaseChanged):
        work.act(number, work.citizen, "correct", form=FORM, versions=[99])


def test_staff_still_have_to_read_what_changed(work):  # noqa: F811
    number, version = asked(work)
    hand_around(work, number)
    with pytest.raises(CaseChanged):
        work.act(number, OFFICER, "assign", details={"to": "dan"}, versions=[version])

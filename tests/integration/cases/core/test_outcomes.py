"""Every list, page and response says the same about how a case has ended."""

from datetime import date, timedelta

import pytest

from tests.support.cases.certificate_succession import Holder, at

FIRST, ENDS = date(2026, 3, 31), date(2027, 3, 31)


@pytest.fixture
def holder(cases_database):
    return Holder(cases_database)


def read_outcome(holder, number, day):
    """Return the outcome, which all readers must agree on."""
    now = at(day, 5)
    case = holder.call("get_case", number, at=now)
    answers = [
        case,
        holder.read_case(number, at=now)["case"],
        holder.call("get_progress", number, case["progress_code"], at=now),
        *holder.call("list_cases", None, None, {"q": number}, actor=holder.officer, at=now)["items"],
    ]
    own = holder.call("list_by_state", at=now)
    answers += [row for row in own["done"]["items"] + own["under_way"]["items"] if row["number"] == number]
    assert len(answers) == 5
    (outcome,) = {answer.get("outcome") for answer in answers}
    return outcome


@pytest.mark.parametrize(("reason", "outcome"), [("false-statement", "revoked"), ("at-request", "cancelled")])
def test_a_revoked_licence_no_longer_reads_as_approved(holder, reason, outcome):
    number = holder.granted(FIRST)
    assert read_outcome(holder, number, FIRST) == "approved"
    holder.revoke(number, FIRST, reason)
    assert read_outcome(holder, number, FIRST) == outcome
    assert read_outcome(holder, number, ENDS + timedelta(days=1)) == outcome


def test_a_licence_expires_after_its_last_day(holder):
    number = holder.granted(FIRST)
    assert read_outcome(holder, number, ENDS) == "approved"
    assert read_outcome(holder, number, ENDS + timedelta(days=1)) == "expired"


def test_a_replaced_licence_counts_again_while_its_successor_is_reopened(holder):
    day = FIRST + timedelta(days=60)
    first, second = holder.granted(FIRST), holder.granted(day)
    assert [read_outcome(holder, number, day) for number in (first, second)] == ["replaced", "approved"]
    holder.act_on_day(second, "reopen", day)
    assert [read_outcome(holder, number, day) for number in (first, second)] == ["approved", None]
    holder.act_on_day(second, "refuse", day)
    assert read_outcome(holder, second, day) == "refused"


def test_an_approval_says_at_once_that_a_later_certificate_stays(holder):
    older = holder.accepted(FIRST)
    day = FIRST + timedelta(days=3)
    holder.granted(day)
    assert holder.act(older, "approve", at=at(day, 4), newer="keep")["outcome"] == "replaced"

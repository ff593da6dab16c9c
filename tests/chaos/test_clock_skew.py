"""Clock skew: the clock of one host jumps eight hours ahead and back, while people file and sign in."""

from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from chassis.util.clock import MAX_SKEW
from cli.demo.oidc_client import sign_in
from cli.demo.stories import PASSWORD
from tests.chaos.support.clock_skew import Host
from tests.chaos.support.faults import hold_for
from tests.chaos.support.load import ACCEPTABLE_STATUSES, under_load
from tests.support.factories.demo_users import APP
from tests.support.servers.processes import wait_until

pytestmark = [pytest.mark.slow, pytest.mark.long]

CITY = ZoneInfo("Asia/Shanghai")
EIGHT_HOURS = timedelta(hours=8)
POLL_SECONDS = 10
"""Within this time every service polls for what is due, and acts on it."""


def test_clock_skew_expires_nothing_locks_nobody_out_and_loses_nothing(platform, people, ledger, tmp_path):
    host = Host(tmp_path / "clock")
    waiting, ahead = file_case_with_correction_due_tonight(people, ledger)
    with host.run(platform), under_load(people) as load:
        for jump in (ahead, timedelta(), ahead, timedelta()):
            host.set_ahead(jump)
            wait_until("the clock has jumped", lambda jump=jump: abs(host.ahead_of_database("cases") - jump) < MAX_SKEW)
            for _ in range(5):
                sign_in(platform.environment["ONEHALL_BASE_URL"], APP, "citizen2", PASSWORD).close()
            load.wait_for_more(10)
            hold_for(POLL_SECONDS)
    assert set(load.statuses) <= ACCEPTABLE_STATUSES, "a request failed"
    assert people.history(waiting)[-1]["event"] == "case.correction-requested", "the case has lapsed early"
    ledger.require_one_effect_each(load.cases | {waiting})
    late = "SELECT count(*) FROM cases WHERE submitted_at > now()"
    assert ledger.query("cases", late) == [(0,)], "a case was filed in the future"


def file_case_with_correction_due_tonight(people, ledger):
    """File a case whose applicant has to answer today. Return its number, and how far a clock must be ahead to say that
    the day is over."""
    number = people.file_until_answered()
    missing = [{"document": "identity-card"}]
    people.act("officer", number, "request_correction", note="?", missing=missing).raise_for_status()
    now = datetime.now(CITY)
    midnight = (now + timedelta(days=1)).replace(hour=0, minute=0, second=0, microsecond=0)
    # a replica that has just started recalculates the last day from `answer_from`, so that moves back, too
    backdated = "UPDATE cases SET answer_by = %s, answer_from = answer_from - 60 WHERE number = %s RETURNING 1"
    ledger.query("cases", backdated, now.date(), number)
    moved = "UPDATE schedule SET due_at = %s, next_at = %s WHERE name = 'case-clock' AND key = %s RETURNING 1"
    assert ledger.query("cases", moved, midnight, midnight, number) == [(1,)]
    return number, max(EIGHT_HOURS, midnight - now + timedelta(hours=1))

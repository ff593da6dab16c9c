"""Other tests run with shorter polling intervals. These check that the production ones keep the documented delays."""

import os
import subprocess
import sys

import pytest

from chassis.relay import consumer_progress, maintenance
from chassis.runtime.service import Service
from chassis.util import poll_intervals
from gateway.auth import sessions
from services.cases.service import CasesService
from services.identity.authentication.upstreams import login_buttons
from services.identity.notices import staff_sync_scheduler
from services.notify.custom_templates import cache


def interval_of(method) -> float:
    (timer,) = method.nameko_entrypoints
    return timer.interval


def test_the_production_intervals_keep_the_documented_delays():
    assert poll_intervals.scaled(1) == 1
    assert staff_sync_scheduler.SYNC_INTERVAL.total_seconds() + staff_sync_scheduler._POLL_SECONDS + 30 <= 300, (
        "staff who have left lose access within five minutes, which leaves half a minute for reading the list"
    )
    assert sessions.FRESH_SECONDS <= 30, "an ended session stops at every gateway within half a minute"
    assert cache.TTL_SECONDS <= 30, "a published text is used within half a minute"
    assert maintenance.IDLE_CHECK_SECONDS <= 30, "an idle relay restores a lost queue within half a minute"
    assert maintenance.CHECK_SECONDS * consumer_progress.QUIET_POLLS >= 90, (
        "a queue counts as handled after 90 s without an event"
    )
    assert interval_of(CasesService.count_open_cases) <= 15, "open cases are counted every quarter of a minute"
    assert interval_of(Service.look_what_waits) < login_buttons.CACHE_TTL_SECONDS, (
        "no sign-in has to read the external logins"
    )


@pytest.mark.parametrize(("value", "scale"), [("", 1), ("0.1", 0.1), ("1000", 1000)])
def test_a_local_platform_may_scale_its_intervals(value, scale):
    assert poll_intervals.read_scale({"ONEHALL_ENVIRONMENT": "local", poll_intervals.VARIABLE: value}) == scale


@pytest.mark.parametrize("value", ["0", "-1", "fast", "nan", "inf"])
def test_a_scale_that_is_no_usable_number_is_refused(value):
    with pytest.raises(SystemExit, match="ONEHALL_POLL_SCALE: it must be a number from"):
        poll_intervals.read_scale({"ONEHALL_ENVIRONMENT": "local", poll_intervals.VARIABLE: value})


@pytest.mark.slow
def test_a_process_in_production_does_not_start_with_a_scale():
    environment = os.environ | {"ONEHALL_ENVIRONMENT": "production", poll_intervals.VARIABLE: "0.1"}
    command = [sys.executable, "-m", "chassis.relay", "cases"]
    done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 1
    assert done.stderr == "settings: ONEHALL_POLL_SCALE: it is for tests only; unset it in production\n"

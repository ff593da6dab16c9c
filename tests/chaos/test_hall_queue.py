"""A hall's queue goes on while the broker is down, and a killed service gives nobody two numbers."""

from concurrent.futures import ThreadPoolExecutor
from uuid import uuid4

import pytest

from cli.local import health_check
from onehall.departments import queue_machine
from tests.chaos.support.faults import await_all, replaced_process, stopped
from tests.support.browsers.page_client import browsing
from tests.support.servers.processes import SLOW, Failpoint, kill, wait_until

pytestmark = pytest.mark.long


@pytest.fixture
def machine(platform):
    await_all(platform)
    with queue_machine.connect(platform.environment["ONEHALL_BASE_URL"], "civic-centre") as client:
        yield client


def test_a_retry_after_the_service_was_killed_past_its_commit_gets_the_same_number(platform, machine, tmp_path):
    request = {"json": {"line": "A"}, "headers": {"Idempotency-Key": uuid4().hex}}
    before = int(queue_machine.take(machine, "A")["number"][1:])
    failpoint = Failpoint("rpc.done.cases.issue_ticket", tmp_path)
    with ThreadPoolExecutor(1) as pool, replaced_process(platform, "cases", ["services.cases"], failpoint) as cases:
        wait_until("the service responds", lambda: machine.get("lines").is_success)
        pool.submit(machine.post, "tickets", **request)
        failpoint.wait()
        kill(cases)
    assert machine.post("tickets", **request).json()["number"] == f"A{before + 1:03}"
    assert queue_machine.take(machine, "A")["number"] == f"A{before + 2:03}"


def test_numbers_are_taken_called_and_shown_without_the_broker(platform, machine):
    with browsing(platform.environment["ONEHALL_BASE_URL"], "clerk", "/hall/") as clerk, stopped(platform, "broker"):
        clerk.timeout = SLOW
        wait_until("the gateway has noticed", lambda: health_check.misses_broker(platform.ports["gateway"]))
        assert queue_machine.take(machine, "A")["state"] == "waiting"
        clerk.post("/hall/queue", data={"action": "counter", "counter": "7", "lines": "A"}).raise_for_status()
        clerk.post("/hall/queue", data={"action": "next"}).raise_for_status()
        assert "please go to counter 7" in clerk.get("/halls/civic-centre/board").text

"""The correlation id of a request can be found in the logs of every process, from the gateway to the mail that the
request causes."""

from __future__ import annotations

import json
import uuid

from cli.local.platform import Platform
from tests.support.factories.demo_users import People
from tests.support.servers.processes import wait_until

ITEM = "residence-permit"


def lines(platform: Platform, process: str, request: str) -> list[str]:
    """Return the messages that all replicas of a process have logged about the request with this id."""
    logs = platform.state.log.glob(f"{process}*.log")
    records = (json.loads(line) for log in logs for line in log.read_text().splitlines() if request in line)
    return [line["message"] for line in records if line["correlation_id"] == request]


def await_line(platform: Platform, process: str, request: str, text: str) -> None:
    wait_until(f"{process} has said so", lambda: any(text in line for line in lines(platform, process, request)))


def test_a_filing_is_traced_from_the_gateway_to_its_mail(platform: Platform, people: People) -> None:
    request = str(uuid.uuid4())
    body = {"item": ITEM, "form": people.example(ITEM)}
    headers = {"Idempotency-Key": str(uuid.uuid4()), "X-Request-ID": request}
    people.sign_in("citizen").post("/api/v1/cases", json=body, headers=headers).raise_for_status()

    await_line(platform, "gateway", request, "POST /api/v1/cases 201")
    await_line(platform, "cases", request, "submit_application is")
    await_line(platform, "sender-notify", request, "by mail")

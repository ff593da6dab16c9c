"""A listing says why an event is a dead letter, and names no person."""

from dataclasses import fields
from datetime import UTC, datetime

import pytest

from chassis.messaging.dead_letters import DeadLetter
from chassis.relay.dead_letter_listings import describe
from onehall.contracts import topology
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import EVENTS, CaseAccepted

QUEUE = topology.service_queue("notify", "cases")
ACCEPTED = CaseAccepted("OH-1", "elderly-card", "civil-affairs", "511602", "benefit", "somebody")
NOW = datetime(2026, 3, 2, tzinfo=UTC)


def listed(data=ACCEPTED, headers=None, queue=QUEUE, time=NOW):
    envelope = Envelope("event-1", 1, time, "web", "citizen", data)
    return describe(DeadLetter(queue, 1, b'{"id": "event-1"}', envelope, headers or {}))


def test_no_field_of_any_event_is_listed_but_the_case_number():
    for kind in EVENTS:
        values = {field.name: "OH-1" if field.name == "number" else "secret" for field in fields(kind)}
        assert "secret" not in str(listed(kind(**values))), kind
    assert listed()["case"] == "OH-1"


@pytest.mark.parametrize(
    ("headers", "expected"),
    [
        ({"x-attempt": 4, "x-error": "KeyError"}, ("failed", 5, "KeyError")),
        ({"x-attempt": 4}, ("failed", 5, None)),
        ({"x-attempt": "4", "x-error": "no such person: Chen"}, ("failed", None, None)),
        ({"x-death": [{"reason": "delivery_limit"}]}, ("delivery-limit", topology.DELIVERY_LIMIT, None)),
    ],
)
def test_cause_attempts_and_error_come_from_the_headers(headers, expected):
    letter = listed(headers=headers)
    assert (letter["cause"], letter["attempts"], letter["error"]) == expected


def test_the_attempts_of_a_department_are_unknown():
    letter = listed(queue=topology.subscription_queue("civil-affairs", "cases"))
    assert (letter["cause"], letter["attempts"]) == ("rejected", None)


def test_a_time_that_no_page_could_show_is_left_out():
    assert listed(time=datetime.max.replace(tzinfo=UTC))["time"] is None

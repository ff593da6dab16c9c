"""The rules for messages to departments, and which texts may reveal who somebody is."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

import pytest

from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotPermitted
from services.rating.feedback_tickets.domain import MESSAGE, OVERDUE, Ticket
from services.rating.messages import domain
from services.rating.messages.domain import Message
from services.rating.messages.pii_detection import find_identifying

AT = datetime(2026, 3, 2, 1, 30, tzinfo=UTC)
OFFICER = Actor("officer", "web", roles=("officer",), department="parks")
WRITER = Actor("writer", "web")
WRITTEN = {"kind": "question", "text": "Where?"}


def ticket(status: str = domain.OPEN, **fields: Any) -> Ticket:
    return Ticket("a", MESSAGE, "question", status, "", AT, AT, department="parks", asker="writer", **fields)


@pytest.mark.bad_input("a message that is 1 MB long, has an impossible map point, or names an unknown department")
@pytest.mark.parametrize(
    ("wrong", "pointers"),
    [
        ({"kind": "joke", "text": " \n"}, ["/kind", "/text"]),
        ({"text": None}, ["/text"]),
        ({"text": "x" * 1_000_000}, ["/text"]),
        ({"text": "\ud800"}, ["/text"]),
        ({"place": {"address": "x" * 201}}, ["/place/address"]),
        *(
            ({"place": {"point": point}}, ["/place/point"])
            for point in (
                {"latitude": 91, "longitude": 0},
                {"latitude": 30, "longitude": -181.5},
                {"latitude": 0, "longitude": 0},
                {"latitude": float("nan"), "longitude": 106},
                {"latitude": "30", "longitude": 106},
                {"latitude": True, "longitude": 106},
                {"latitude": 30},
                "30,106",
            )
        ),
    ],
)
def test_invalid_message_is_rejected_with_every_validation_error(wrong: dict[str, Any], pointers: list[str]) -> None:
    with pytest.raises(InvalidInput) as refused:
        domain.require_written(WRITTEN | wrong)
    assert [error["pointer"] for error in refused.value.faults] == pointers


def test_markup_is_text() -> None:
    assert domain.require_written(WRITTEN | {"text": "<b>Now!</b>"}).text == "<b>Now!</b>"


def test_each_party_has_its_own_actions() -> None:
    message = Message("a")
    assert domain.actions_of(WRITER, ticket(), message) == ["ask", "withdraw"]
    assert domain.actions_of(OFFICER, ticket(), message) == ["claim", "answer", "refer", "hand_on", "prolong", "merge"]
    assert domain.actions_of(WRITER, ticket(domain.ANSWERED), message) == ["ask", "close"]
    other_department = Actor("other", "web", roles=("officer",), department="roads")
    assert domain.actions_of(other_department, ticket(), message) == []


@pytest.mark.parametrize(
    ("action", "status", "message", "fields"),
    [
        ("hand_on", domain.OPEN, {"is_handed_on": True}, {}),
        ("prolong", domain.OPEN, {"is_prolonged": True}, {}),
        ("prolong", domain.OPEN, {}, {"due_stage": OVERDUE}),
        ("publish", domain.ANSWERED, {}, {}),
        ("publish", domain.ANSWERED, {"publication": domain.PUBLISHED}, {}),
        ("publish", domain.CLOSED, {"publication": domain.WISHED}, {"outcome": domain.REFERRED}),
    ],
)
def test_what_can_be_done_once_or_in_time_only_is_refused_afterwards(
    action: str, status: str, message: dict[str, Any], fields: dict[str, Any]
) -> None:
    with pytest.raises(ActionNotAllowed):
        domain.require_action(OFFICER, ticket(status, **fields), Message("a", **message), action)


def test_complaints_have_their_own_deadline() -> None:
    assert {kind: domain.first_step(kind).days for kind in domain.KINDS} == {
        kind: "message_complaint_days" if kind in ("complaint", "report") else "message_days" for kind in domain.KINDS
    }


def test_nobody_writes_for_somebody_else() -> None:
    for actor in (Actor("writer", "hall", act="clerk"), Actor("program", "program"), Actor("", "web")):
        with pytest.raises(NotPermitted):
            domain.require_writer(actor)


@pytest.mark.parametrize(
    ("text", "found"),
    [
        ("身份证11010519491231002X，请查", [("id-number", "11010519491231002X")]),
        ("１１０１０５ １９４９１２３１ ００２Ｘ", [("id-number", "110105 19491231 002X")]),
        ("call 138 1234 5678 or 0826-1234567", [("number", "138 1234 5678"), ("number", "0826-1234567")]),
        ("电话138.1234.5678或0826—233—4455", [("number", "138.1234.5678"), ("number", "0826—233—4455")]),
        ("身份证110105/1949/1231/002X", [("id-number", "110105/1949/1231/002X")]),
        ("13812345678，13912345678", [("number", "13812345678"), ("number", "13912345678")]),
        ("2026.03.01交了120.50元", []),
        ("zhang.san@example.org", [("address", "zhang.san@example.org")]),
        ("加微信：zhangsan88", [("address", "微信:zhangsan88")]),
        ("I spoke to Ms Wang Fang there", [("name", "Ms Wang Fang")]),
        ("The lamp in 12 Park Road is broken since 2026-03-01.", [("number", "2026-03-01")]),
        ("请问居住证在哪里办理？需要3天还是5天？", []),
    ],
)
def test_identifying_data_is_detected(text: str, found: list[tuple[str, str]]) -> None:
    assert find_identifying([text]) == found

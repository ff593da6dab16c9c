"""The page with the delivery status of a case's notifications."""

from __future__ import annotations

from typing import Any

import pytest

from gateway.i18n import CATALOGUES
from tests.support.gateway.fakes import BASE, CASE, FakeRpc, make_gateway_client, web_session

HTML = {"Accept": "text/html"}


def sent(**facts: Any) -> dict[str, Any]:
    """Return one message as `notify` describes it."""
    return {
        "id": "1",
        "at": "2026-11-01T02:03:04Z",
        "event": "case.submitted",
        "event_id": "a",
        "channel": "mail",
        "status": "sent",
        "reason": None,
        "attempts": 1,
        "sent_at": "2026-11-01T02:03:05Z",
        "next_try": None,
    } | facts


def page(*messages: dict[str, Any], language: str = "en", **claims: Any) -> str:
    case = CASE if "roles" in claims else CASE | {"applicant": "sub-1"}
    known = {"cases.get_case": case, "notify.list_deliveries": {"items": list(messages)}}
    gateway = make_gateway_client(FakeRpc({"identity.get_web_session": web_session(**claims), **known}))
    gateway.cookies.set("onehall_web", "w-1")
    return (
        gateway.get(f"/cases/{CASE['number']}/messages", headers=HTML | {"Accept-Language": language})
        .raise_for_status()
        .text
    )


def test_deliveries_are_grouped_by_event_newest_first() -> None:
    shown = page(
        sent(event="case.accepted", event_id="b", at="2026-11-02T02:03:04Z"),
        sent(),
        sent(channel="inbox", at="2026-11-01T02:00:00Z"),
    )
    assert shown.count('class="oh-message"') == 2
    accepted, submitted = (CATALOGUES["en"](f"event.case.{name}") for name in ("accepted", "submitted"))
    assert shown.index(accepted) < shown.index(submitted) < shown.index("In the inbox") < shown.rindex("By email")


@pytest.mark.parametrize(
    ("facts", "expected", "offers"),
    [
        ({"status": "waiting", "attempts": 0, "next_try": "2026-11-01T02:03:04Z"}, "being sent now", False),
        (
            {"status": "waiting", "reason": "deferred 451", "next_try": "2026-11-01T03:00:00Z"},
            "we will try again",
            False,
        ),
        (
            {"status": "waiting", "reason": "night", "next_try": "2026-11-02T00:00:00Z"},
            "do not disturb people at night",
            False,
        ),
        ({"status": "failed", "reason": "refused 550"}, "refuses our messages", True),
        ({"status": "failed", "reason": "no-address"}, "no confirmed email", True),
        ({"status": "failed", "reason": "fault"}, "We could not send it", False),
    ],
)
def test_undelivered_message_shows_why_and_what_to_do(facts: dict[str, Any], expected: str, offers: bool) -> None:
    shown = page(sent(sent_at=None, **facts))
    assert expected in shown
    assert ("/account/security/address/mail" in shown) == offers
    assert "/account/security/address/mail" not in page(sent(sent_at=None, **facts), roles=["officer"])


@pytest.mark.parametrize(
    ("language", "sent_text", "delivered_text"),
    [
        ("en", "By text message: sent 1 Nov 2026 10:03", " and delivered"),
        ("zh-Hans", "10:03 已发出", "，并已送达"),
        ("zh-Hant", "10:03 已發出", "，並已送達"),
    ],
)
def test_what_has_arrived_reads_differently_from_what_was_only_sent(
    language: str, sent_text: str, delivered_text: str
) -> None:
    shown = {status: page(sent(channel="sms", status=status), language=language) for status in ("sent", "delivered")}
    assert all(sent_text in text for text in shown.values())
    assert (delivered_text in shown["sent"], delivered_text in shown["delivered"]) == (False, True)
    assert delivered_text not in page(sent(channel="inbox"), language=language)


def test_case_without_notifications_shows_an_empty_state() -> None:
    assert CATALOGUES["en"]("messages.none") in page()


def test_a_text_message_that_did_not_arrive_leads_to_the_phone_number() -> None:
    shown = page(sent(sent_at=None, channel="sms", status="failed", reason="refused 0x0B"))
    assert "/account/security/address/sms" in shown
    assert "/account/security/address/mail" not in shown


@pytest.mark.parametrize(
    ("event", "channel", "expected"),
    [
        ("code.issued", "code-sms", "By text message"),
        ("account.security-changed", "notice-mail", "By email"),
        ("digest", "digest-mail", "By email"),
        ("case.escalated", "staff-robots", "In the department&#39;s group chat"),
    ],
)
def test_operators_see_failed_deliveries_with_readable_labels(event: str, channel: str, expected: str) -> None:
    failed = sent(event=event, channel=channel, status="failed", reason="refused 550") | {"number": None}
    known = {
        "identity.get_web_session": web_session(roles=["operator"]),
        "notify.list_given_up": {"items": [failed], "letters": [], "texts": []},
    }
    gateway = make_gateway_client(FakeRpc(known))
    gateway.cookies.set("onehall_web", "w-1")
    shown = gateway.get("/operator/messages", headers=HTML | {"Accept-Language": "en"}).raise_for_status().text
    assert CATALOGUES["en"].office_word("event", event) in shown
    assert expected in shown
    assert event not in shown
    assert channel not in shown


def test_operators_read_which_text_a_provider_refuses() -> None:
    refused = {"provider": "tencent", "text": "1110", "event": "code.issued", "reason": "FailedOperation.X"}
    known = {
        "identity.get_web_session": web_session(roles=["operator"]),
        "notify.list_given_up": {"items": [], "letters": [], "texts": [refused | {"at": "2026-11-01T02:03:04Z"}]},
    }
    gateway = make_gateway_client(FakeRpc(known))
    gateway.cookies.set("onehall_web", "w-1")
    shown = gateway.get("/operator/messages", headers=HTML | {"Accept-Language": "en"}).raise_for_status().text
    for words in ("1110 at tencent", "One-time code", "FailedOperation.X"):
        assert words in shown


@pytest.mark.parametrize(("version", "published"), [("7", [7]), ("", [None]), ("seven", []), ("9" * 20, [])])
def test_only_a_valid_version_number_is_published(version: str, published: list[int | None]) -> None:
    rpc = FakeRpc({"identity.get_web_session": web_session(roles=["operator"]), "notify.publish_text": None})
    gateway = make_gateway_client(rpc)
    gateway.cookies.set("onehall_web", "w-1")
    response = gateway.post(
        "/operator/texts/case.accepted", data={"do": "publish", "version": version}, headers=HTML | {"Origin": BASE}
    )
    assert response.status_code == (303 if published else 404)
    assert [call[2] for call in rpc.of("notify.publish_text")] == published


@pytest.mark.parametrize(("channel", "missing"), [("mail", "email address"), ("sms", "phone number")])
def test_only_the_address_of_the_failed_channel_is_said_to_be_missing(channel: str, missing: str) -> None:
    shown = page(sent(channel=channel, status="failed", reason="no-address", sent_at=None))
    assert f"There is no confirmed {missing}." in shown

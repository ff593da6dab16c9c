"""The page and the API for notification preferences, and the unsubscribe URL."""

from __future__ import annotations

import re
from typing import Any

import pytest

from gateway.i18n import CATALOGUES
from gateway.pages.account import notification_preferences
from onehall.contracts.errors import InvalidInput, NotFound
from services.notify.domain import DEFAULT_CHANNELS
from services.notify.kinds import topics
from tests.support.gateway.fakes import FakeRpc, GatewayClient, bearer, make_gateway_client, web_session

TOPICS = {topic: ["inbox", "mail"] for topic in topics.TOPICS}
CHOSEN: dict[str, Any] = {
    "locale": "en",
    "channels": ["inbox", "mail"],
    "topics": TOPICS | {"rating": ["inbox"]},
    "time_zone": "America/St_Johns",
    "quiet_hours": {"from": "22:00", "until": "07:00"},
    "digest": "week",
    "offered": ["inbox", "mail", "sms"],
    "without_address": [],
}
TOKEN = "6f1c2a52-7c0e-4d3a-9f43-0b6f0d1f5a11"


def signed_in(answers: dict[str, Any], **claims: Any) -> tuple[FakeRpc, GatewayClient]:
    rpc = FakeRpc({"identity.get_web_session": web_session(**claims), "identity.choose_language": None} | answers)
    gateway = make_gateway_client(rpc)
    gateway.cookies.set("onehall_web", "w-1")
    return rpc, gateway


def fields(page: str) -> dict[str, list[str]]:
    """Return what a browser posts for this page if the person changes nothing."""
    posted: dict[str, list[str]] = {}
    for tag in re.findall(r"<input [^>]*>", page):
        is_sent = 'type="hidden"' in tag or 'type="time"' in tag or " checked" in tag
        name, value = re.search(r' name="([^"]*)"', tag), re.search(r' value="([^"]*)"', tag)
        if is_sent and name and value:
            posted.setdefault(name[1], []).append(value[1])
    zone = re.search(r'<option value="([^"]*)" selected', page)
    assert zone
    return posted | {"time-zone": [zone[1]]}


def test_the_page_knows_the_topics_and_channels_of_notify() -> None:
    assert (notification_preferences.TOPICS, notification_preferences.ACTION, notification_preferences.WORK) == (
        topics.TOPICS,
        topics.ACTION,
        topics.WORK,
    )
    assert notification_preferences.CHANNELS == DEFAULT_CHANNELS


@pytest.mark.parametrize("roles", [[], ["officer"]])
def test_saving_the_page_as_it_is_changes_nothing(roles: list[str]) -> None:
    rpc, gateway = signed_in({"notify.get_preferences": CHOSEN, "notify.set_preferences": CHOSEN}, roles=roles)
    page = gateway.get("/inbox/preferences").text
    assert ('value="work"' in page) is bool(roles)
    assert gateway.post("/inbox/preferences", data=fields(page)).status_code == 303
    [(saved,)] = rpc.of("notify.set_preferences")
    assert CHOSEN | saved | {"topics": CHOSEN["topics"] | saved["topics"]} == CHOSEN


def test_an_account_without_email_has_no_boxes_for_it() -> None:
    texted = {topic: ["inbox", "sms"] for topic in topics.TOPICS}
    _, gateway = signed_in({"notify.get_preferences": CHOSEN | {"topics": texted, "without_address": ["mail"]}})
    page = gateway.get("/inbox/preferences").text
    assert fields(page)["by-progress"] == ["inbox", "sms"]
    assert ('id="by-progress-mail"' in page, 'name="digest"' in page) == (False, False)
    assert 'href="/account/security/address/mail' in page


def test_an_account_without_any_address_keeps_its_choices_for_later() -> None:
    _, gateway = signed_in({"notify.get_preferences": CHOSEN | {"without_address": ["mail", "sms"]}})
    page = gateway.get("/inbox/preferences").text
    assert 'id="by-progress-mail"' not in page
    assert sorted(fields(page)["by-progress"]) == ["inbox", "mail"]


def test_validation_error_is_shown_at_its_field_and_input_is_kept() -> None:
    wrong = InvalidInput([{"pointer": "/quiet_hours/until", "rule": "required", "value": None}])
    _, gateway = signed_in({"notify.get_preferences": CHOSEN, "notify.set_preferences": wrong})
    posted = fields(gateway.get("/inbox/preferences").text) | {"quiet-from": ["21:15"], "quiet-until": [""]}
    response = gateway.post("/inbox/preferences", data=posted)
    assert response.status_code == 422
    assert 'href="#quiet-until"' in response.text
    assert 'value="21:15"' in response.text


def test_one_click_unsubscribe_turns_a_topic_off() -> None:
    """RFC 8058, section 3.2: the mail client posts a form without cookies, and follows no redirect."""
    rpc = FakeRpc({"notify.unsubscribe": {"topic": "rating"}})
    gateway = make_gateway_client(rpc)
    url = f"/unsubscribe/{TOKEN}"
    assert gateway.post(url, data={"List-Unsubscribe": "One-Click"}).status_code == 200
    as_file = {"List-Unsubscribe": (None, "One-Click")}
    assert gateway.post(url, files=as_file, headers={"Origin": "https://mail.example"}).status_code == 200
    assert rpc.of("notify.unsubscribe") == [(TOKEN,)] * 2


def test_get_on_the_unsubscribe_url_changes_nothing() -> None:
    rpc = FakeRpc({"notify.get_unsubscribing": {"topic": "rating"}})
    page = make_gateway_client(rpc).get(f"/unsubscribe/{TOKEN}", headers={"Accept-Language": "en"}).text
    assert "Invitations to rate" in page
    assert page.count('<form method="post"') == page.count('<button class="govuk-button"') == 1
    assert [name for name, _, _ in rpc.calls] == ["notify.get_unsubscribing"]


def test_an_unknown_token_is_not_found() -> None:
    unknown = NotFound("unsubscribing", "")
    gateway = make_gateway_client(FakeRpc({"notify.get_unsubscribing": unknown, "notify.unsubscribe": unknown}))
    assert gateway.get("/unsubscribe/x").status_code == gateway.post("/unsubscribe/x").status_code == 404


def test_the_api_passes_on_only_what_was_sent() -> None:
    rpc = FakeRpc({"notify.set_preferences": lambda chosen: CHOSEN | chosen})
    gateway = make_gateway_client(rpc)
    for sent in (
        {"locale": "en", "channels": ["mail"]},
        {"locale": "en", "channels": ["mail"], "quiet_hours": None},
        # a client that sends back what it has received
        CHOSEN,
    ):
        assert gateway.request("PUT", "/api/v1/preferences", json=sent, headers=bearer()).json() == CHOSEN | sent
        assert rpc.of("notify.set_preferences")[-1] == (sent,)
    no_end = {"locale": "en", "channels": ["mail"], "quiet_hours": {"from": "22:00"}}
    refused = gateway.request("PUT", "/api/v1/preferences", json=no_end, headers=bearer())
    assert [error["pointer"] for error in refused.json()["errors"]] == ["/quiet_hours/until"]


def test_letters_without_a_postal_address_lead_to_its_form_instead_of_a_success() -> None:
    lacking = CHOSEN | {"offered": ["inbox", "mail", "letter"], "needs_postal_address": True}
    _, gateway = signed_in({"notify.get_preferences": lacking})
    page = gateway.get("/inbox/preferences?saved=1", headers={"Accept-Language": "en"}).text
    warning = page.partition('id="needs-address"')[2].partition("<h1")[0]
    assert "have not given a postal address" in warning
    assert 'href="/account/postal-address"' in warning
    assert CATALOGUES["en"]("preferences.saved") not in page

"""The page of a notification's text says truthfully what is in use, what was saved, and what was sent."""

from __future__ import annotations

from typing import Any

import pytest

from gateway.i18n import LANGUAGES
from tests.support.gateway.sessions import signed_in

HERE = "/operator/texts/case.accepted?channel=mail"
ENGLISH = {"Accept-Language": "en"}
KNOWN = {
    "texts": {language: {"subject": "Accepted", "body": "Bring your card."} for language in LANGUAGES},
    "channels": ["", "inbox", "mail", "sms"],
    "approved": {},
    "fields": ["number"],
    "in_use": None,
    "shared": 3,
    "overriding": ["sms"],
    "versions": [],
}
SAVED = {"version": 4, "is_converted": False, "unchanged": []}


def press(button: str, saved: dict[str, Any], obstacle: str | None = None) -> str:
    answers = {"notify.get_text": KNOWN, "notify.save_text": saved, "notify.send_test_text": obstacle}
    _, gateway = signed_in(answers, roles=["operator"])
    return gateway.post(HERE, data={"do": button}, headers=ENGLISH, follow_redirects=True).text


def test_each_tab_names_the_text_that_its_channel_uses() -> None:
    _, gateway = signed_in({"notify.get_text": KNOWN}, roles=["operator"])
    assert "In use: the text for all channels, version 3." in gateway.get(HERE, headers=ENGLISH).text
    assert "Text message has its own text" in gateway.get(HERE.removesuffix("mail"), headers=ENGLISH).text


@pytest.mark.parametrize("obstacle", [None, "no-mail", "no-sms", "no-provider", "unavailable"])
def test_the_page_claims_to_send_only_what_can_be_sent(obstacle: str | None) -> None:
    page = press("test", SAVED, obstacle)
    assert ("We are sending" in page, "Saved, but not sent" in page) == (obstacle is None, obstacle is not None)
    assert ("/account/security/address/mail?next=" in page) == (obstacle == "no-mail")


def test_saving_names_the_languages_that_the_operator_has_not_written() -> None:
    page = press("save", SAVED | {"is_converted": True, "unchanged": ["en"]})
    assert "We converted your Simplified Chinese changes" in page
    assert "The text in English has not changed." in page

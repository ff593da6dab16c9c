"""What a channel of messages needs in addition to its record in `services.notify.domain`."""

from __future__ import annotations

from dataclasses import fields
from pathlib import Path

import pytest

from gateway.api.callbacks import sms_callbacks as gateway_callbacks
from gateway.api.cases.notification_status_schemas import SentMessage
from gateway.i18n import CATALOGUES, DEFAULT
from gateway.pages.admin import notification_templates
from services.notify import receipt_callbacks
from services.notify.contact_and_case_client import Contact
from services.notify.custom_templates.commands import EDITABLE_CHANNELS
from services.notify.domain import CHANNELS, Channel
from services.notify.settings import NotifySettings

NOTIFICATIONS = Path("docs/operate/connect/notifications.md")

every_channel = pytest.mark.parametrize("channel", CHANNELS.values(), ids=CHANNELS)


@every_channel
def test_every_channel_has_its_translations(channel: Channel) -> None:
    words = [f"told.{channel.name}"]
    if channel.is_default or channel.is_fallback:
        words.append(f"by.{channel.name}")
    if channel.has_own_texts:
        words.append(f"texts.channel-{channel.name}")
    assert [word for word in words if word not in CATALOGUES[DEFAULT]] == []


@every_channel
def test_every_channel_is_in_the_docs_and_in_the_api(channel: Channel) -> None:
    assert f"\n| `{channel.name}` |" in NOTIFICATIONS.read_text(encoding="utf-8")
    assert f"`{channel.name}`" in str(SentMessage.model_fields["channel"].description)


@every_channel
def test_the_address_of_a_channel_is_among_the_contacts(channel: Channel) -> None:
    assert channel.address in {"", *(field.name for field in fields(Contact))}


def test_operators_find_every_channel_that_has_texts_of_its_own() -> None:
    assert notification_templates.CHANNELS == EDITABLE_CHANNELS


def test_receipts_that_the_gateway_takes_are_expected_and_have_a_secret() -> None:
    assert gateway_callbacks.PROVIDERS.keys() <= receipt_callbacks.SECRETS.keys()
    assert set(receipt_callbacks.SECRETS.values()) <= NotifySettings.model_fields.keys()

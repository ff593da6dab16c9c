"""A platform has either no keys for web push (VAPID), or a pair that fits together."""

from __future__ import annotations

from typing import Any

import pytest
from pydantic import ValidationError

from services.notify.channels.web_push import PushSettings
from services.notify.channels.web_push_request import new_key, public_key_of

KEY = new_key()
PAIR = {"push_private_key": KEY, "push_public_key": public_key_of(KEY)}
WHOLE = PAIR | {"push_contact": "mailto:operators@hall.example"}


def read(**settings: Any) -> PushSettings:
    return PushSettings(environment="production", base_url="https://hall.example", **settings)


def test_push_is_off_until_it_is_set_up() -> None:
    assert not read().has_push
    assert read(**WHOLE).has_push


@pytest.mark.parametrize(
    "wrong",
    [
        PAIR,
        WHOLE | {"push_private_key": ""},
        WHOLE | {"push_private_key": new_key()},
        WHOLE | {"push_private_key": "no key"},
        WHOLE | {"push_contact": "operators"},
    ],
)
def test_incomplete_or_mismatched_settings_are_rejected(wrong: dict[str, str]) -> None:
    with pytest.raises(ValidationError) as refused:
        read(**wrong)
    assert "push" in str(refused.value).lower()


def test_in_production_push_reaches_public_hosts_only() -> None:
    opened = {"webhook_private_addresses": "10.0.0.0/8"}
    assert read(**opened).webhook_networks
    assert read(**opened).push_networks == ()

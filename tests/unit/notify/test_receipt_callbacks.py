"""What `notify` checks again in receipts that it gets from the gateway."""

from __future__ import annotations

import uuid
from typing import Any

import pytest

from onehall.contracts.errors import InvalidInput, NotPermitted
from services.notify import receipt_callbacks
from services.notify.channels.base import Receipt

OUR_ID = str(uuid.uuid4())
GIVEN = {"delivery": OUR_ID, "reference": "9006^0", "reason": None}


@pytest.mark.parametrize(
    ("given", "expected"), [("", ""), ("guess", ""), ("", "secret"), ("guess", "secret"), (None, "secret")]
)
def test_receipts_require_the_secret(given: Any, expected: str) -> None:
    with pytest.raises(NotPermitted):
        receipt_callbacks.require_secret(given, expected)
    receipt_callbacks.require_secret("secret", "secret")


def test_receipts_are_read_for_their_provider() -> None:
    found = receipt_callbacks.parse_receipts("aliyun", [GIVEN, GIVEN | {"delivery": None, "reason": "EXPIRED"}])
    assert found == [Receipt(OUR_ID, "aliyun", None, "9006^0"), Receipt(None, "aliyun", "EXPIRED", "9006^0")]


@pytest.mark.parametrize(
    ("provider", "receipts"),
    [
        ("smpp", [GIVEN]),
        ("mail", [GIVEN]),
        ("aliyun", [GIVEN, GIVEN | {"delivery": "7"}]),
        ("aliyun", [{"delivery": OUR_ID}]),
        ("aliyun", [GIVEN | {"reason": 7}]),
        ("aliyun", [GIVEN | {"reference": None}]),
        ("aliyun", ["receipt"]),
        ("aliyun", None),
    ],
)
def test_invalid_receipt_or_provider_rejects_the_whole_batch(provider: str, receipts: Any) -> None:
    with pytest.raises(InvalidInput):
        receipt_callbacks.parse_receipts(provider, receipts)

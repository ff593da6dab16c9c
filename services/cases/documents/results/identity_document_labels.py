"""Names the identity document that a result states.

Forms have one choice for all cards with a citizen identity number. A result names the one card, which the number shows.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from onehall.contracts.identity_documents import ID_NUMBER
from services.cases.catalogue.result_fields import Fields
from services.cases.rules.answer_validation import DOCUMENT

_CARD: Final = {"zh-Hans": "居民身份证", "zh-Hant": "居民身份證", "en": "Resident identity card"}
_HONG_KONG_MACAO: Final = {
    "zh-Hans": "港澳居民居住证",
    "zh-Hant": "港澳居民居住證",
    "en": "Residence Permit for Hong Kong and Macao Residents",
}
_TAIWAN: Final = {
    "zh-Hans": "台湾居民居住证",
    "zh-Hant": "台灣居民居住證",
    "en": "Residence Permit for Taiwan Residents",
}
_BY_PREFIX: Final = {"81": _HONG_KONG_MACAO, "82": _HONG_KONG_MACAO, "83": _TAIWAN}


def labels_of(name: str, known: Fields, values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the labels of a field's choices on a result with these values."""
    labels: dict[str, Any] = known[name].get("x-labels", {})
    if values.get(name) != ID_NUMBER:
        return labels
    number = next((value for each, value in values.items() if known.get(each, {}).get(DOCUMENT) == name), None)
    return labels | {ID_NUMBER: _BY_PREFIX.get(str(number)[:2], _CARD)} if number else labels

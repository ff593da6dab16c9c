"""The lines of a postal address on an envelope, in the order that the postal service of its country expects."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Final

from gateway.i18n import CATALOGUES
from onehall.contracts.countries import MAINLAND

_CHINESE: Final = re.compile("[\u3400-\u9fff\uf900-\ufaff\U00020000-\U0003ffff]")
_CODE_AFTER_TOWN: Final = """
AU BD BM BN CA CN EG FK GB GG GI ID IE IM IN JE JO KE KH KR KY LB LK LV MM MN MT NG NP NZ PK RU SA SG TH TW UA US VN ZA
"""
"""The countries in whose addresses the postal code comes after the town. In all others it comes before the town."""


def lines_of(address: Mapping[str, str]) -> list[str]:
    """Return the lines of a postal address for an envelope. `address` is as `identity` stores it. An address in Chinese
    begins with the region and ends with the person."""
    street = address["street"].split("\n")
    abroad = [] if address["country"] == MAINLAND else [_country(address["country"])]
    if _CHINESE.search(address["region"] + address["street"]):
        lines = [address["postal_code"], *abroad, address["region"] + street[0], *street[1:], address["addressee"]]
    else:
        town = [address["postal_code"], address["region"]]
        if address["country"] in _CODE_AFTER_TOWN:
            town.reverse()
        lines = [address["addressee"], *street, " ".join(filter(None, town)), *abroad]
    return [line for line in lines if line]


def _country(code: str) -> str:
    """Return the name of a country as it is written on an envelope: in English capitals for the postal service there,
    and in Chinese for ours."""
    return f"{CATALOGUES['en'].country(code).upper()} {CATALOGUES['zh-Hans'].country(code)}"

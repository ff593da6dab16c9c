"""Formats the fee of a service item as text in the reader's language."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Mapping
from decimal import Decimal
from typing import Any, Final

from gateway.i18n import Catalogue

_NUMBER: Final = r"([0-9]+(?:,[0-9]{3})*(?:\.[0-9]+)?)"
_IN_YUAN: Final = re.compile(rf"(?:¥|RMB|CNY)\s*{_NUMBER}|{_NUMBER}\s*(?:元|圆|圓|yuan|RMB|CNY)", re.IGNORECASE)


def fee_in_words(fee: Mapping[str, Any], translate: Catalogue) -> str:
    """Return the text of a fee, after its amount unless the text names it or there is nothing to pay."""
    # the fee of an older item is a text only
    text, amount = translate.pick(fee.get("text", fee)), Decimal(fee.get("amount", 0))
    named = _IN_YUAN.findall(unicodedata.normalize("NFKC", text))
    if not amount or any(Decimal("".join(each).replace(",", "")) == amount for each in named):
        return text
    return translate("costs.amount-and-text", amount=amount_in_words(amount, fee.get("per"), translate), text=text)


def amount_in_words(amount: Decimal, per: str | None, translate: Catalogue) -> str:
    return translate(f"costs.per-{per}" if per else "costs.amount", amount=f"{amount:.2f}".removesuffix(".00"))

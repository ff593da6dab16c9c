"""The costs of an application, in words, for the page on which it is filed."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from decimal import Decimal
from typing import Final

from starlette.datastructures import FormData

from chassis.domain.responses.drafts import DraftFile
from chassis.domain.responses.items import Cost, Fee
from gateway.i18n import Catalogue
from gateway.web.fee_text import amount_in_words, fee_in_words
from gateway.web.page import text_in

SHOWN: Final = "_costs"
"""The name of the hidden field with the services that cost something, as the page has shown them."""


@dataclass(frozen=True, slots=True)
class Costs:
    """The costs of an application. `lines` has each chosen service that is not free, with its fee in words. `total` is
    the sum if there are several fees.

    `shown` is the value of the field `SHOWN`, which records the costs that the page has shown. It is empty if no answer
    can change the costs.
    """

    lines: Sequence[tuple[str, str]]
    total: str
    is_joint: bool
    has_free: bool
    shown: str


def costs_in(found: DraftFile, translate: Catalogue) -> Costs | None:
    """Return the costs of a draft. `found` is the response of `cases.get_draft`."""
    every = found["costs"]
    if not every:
        return None
    if not any(cost["fee"] or cost.get("fee_note") for cost in every) and found["item"].get("list_offer"):
        # the offer's message says that confirming is free, and warns of whoever asks for money
        return None
    chosen = [each for each in every if each["is_chosen"]]
    paid = [each for each in chosen if not _is_free(each["fee"])]
    return Costs(
        lines=[(translate.pick(each["name"]), _in_words(each, translate)) for each in paid],
        total=_sum([each["fee"] for each in paid], translate) if len(paid) > 1 else "",
        is_joint=len(every) > 1,
        has_free=len(paid) < len(chosen),
        shown=_codes(paid) if any(each["is_optional"] and not _is_free(each["fee"]) for each in every) else "",
    )


def have_changed(found: DraftFile, posted: FormData) -> bool:
    """Return whether the costs now differ from those that the page has shown, because an answer was changed."""
    every = found["costs"]
    paid = [each for each in every if each["is_chosen"] and not _is_free(each["fee"])]
    return text_in(posted, SHOWN) != _codes(paid)


def _codes(paid: Iterable[Cost]) -> str:
    return " ".join(each["item"] for each in paid) or "-"


def _is_free(fee: Fee | None) -> bool:
    return fee is not None and "amount" in fee and not Decimal(fee["amount"])


def _in_words(cost: Cost, translate: Catalogue) -> str:
    if cost["fee"]:
        return fee_in_words(cost["fee"], translate)
    return translate.pick(cost.get("fee_note")) or translate("costs.unknown")


def _sum(fees: Sequence[Fee | None], translate: Catalogue) -> str:
    """Return the sum of the fees in words, separately for each period that they are paid for. Return an empty string if
    a fee names no period, or if no fee is known."""
    sums: dict[str, Decimal] = {}
    for fee in fees:
        if fee is not None:
            if "per" not in fee:
                return ""
            sums[fee["per"]] = sums.get(fee["per"], Decimal(0)) + Decimal(fee["amount"])
    if not sums:
        return ""
    texts = [amount_in_words(amount, per, translate) for per, amount in sums.items()]
    return translate("list.comma").join([*texts, *([translate("costs.and-unknown")] if None in fees else [])])

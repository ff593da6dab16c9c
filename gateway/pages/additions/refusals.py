"""Says why additions were not saved."""

from __future__ import annotations

from collections.abc import Iterable

from chassis.domain.responses.service_additions import Refusal
from gateway.i18n import Catalogue
from onehall.contracts.errors import ActionNotAllowed


def describe_conflict(error: ActionNotAllowed, translate: Catalogue) -> str:
    if error.args[1] == "foreign-type":
        return translate("additions.foreign-type")
    return translate("additions.changed")


def describe_refusals(refusals: Iterable[Refusal], translate: Catalogue) -> list[str]:
    return [
        translate(
            "additions.refused",
            name=translate.pick(refusal["name"]),
            region=translate.word("region", refusal["region"][:6]),
            reason=translate.pick(refusal["reason"]),
        )
        for refusal in refusals
    ]

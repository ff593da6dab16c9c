"""Says why additions were not saved."""

from __future__ import annotations

from collections.abc import Iterable

from chassis.domain.responses.service_additions import MAX_HINT, Refusal
from gateway.i18n import Catalogue
from onehall.contracts.errors import ActionNotAllowed, InvalidInput


def describe_conflict(error: ActionNotAllowed, translate: Catalogue) -> str:
    if error.args[1] == "foreign-type":
        return translate("additions.foreign-type")
    return translate("additions.changed")


def describe_mistake(error: InvalidInput, translate: Catalogue) -> str | None:
    """Return what the supervisor can correct. Any other invalid choice comes from an outdated page."""
    fault = error.faults[0]
    if fault["pointer"] == "/subject_hint":
        return translate("additions.hint-invalid", count=MAX_HINT)
    if fault["rule"] == "minItems":
        return translate("additions.group-too-small")
    if fault["rule"] == "uniqueItems":
        return translate("additions.material-taken")
    return None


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

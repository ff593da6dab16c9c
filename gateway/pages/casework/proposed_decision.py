"""A proposed decision in words, as its reviewer and its signer read it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from chassis.domain.responses.proposals import ProposedDecision, ProposedFile
from gateway.i18n import Catalogue
from gateway.printing.certificates.template_context import describe_body


@dataclass(frozen=True, slots=True)
class ShownDecision:
    title: str
    body: dict[str, Any]
    """The texts of the PDF, from the same function."""
    numbered: list[str]
    photo: str | None
    file: ProposedFile | None
    remarks: list[str]
    """What the signature also does, although the document does not say it."""


def describe_decision(decision: ProposedDecision, translate: Catalogue) -> ShownDecision:
    printed = decision["result"]
    translate = translate.reworded(printed.get("collection"))
    body = describe_body(printed, translate)
    return ShownDecision(
        title=translate.pick(printed["name"]),
        body=body,
        numbered=[translate.pick(title) for title in decision["numbered"]],
        photo=decision["photo"],
        file=decision["file"],
        remarks=_list_remarks(decision, translate),
    )


def _list_remarks(decision: ProposedDecision, translate: Catalogue) -> list[str]:
    remarks = []
    if decision["valid_months"]:
        remarks.append(translate("signing-desk.months", months=decision["valid_months"]))
    is_note_printed = decision["result"]["form"] == "decision" and decision["result"]["reason"]
    if decision["note"] and not is_note_printed:
        remarks.append(translate("signing-desk.note", note=decision["note"]))
    if decision["newer"] == "replace":
        remarks.append(translate("signing-desk.replaces-newer"))
    elif decision["newer"] == "keep":
        remarks.append(translate("signing-desk.keeps-newer"))
    return remarks

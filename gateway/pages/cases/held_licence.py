"""The licence that a case replaces or ends, in words."""

from __future__ import annotations

from dataclasses import dataclass

from chassis.domain.case_responses import CaseFile
from gateway.certificates.template_context import answer_in_words
from gateway.i18n import Catalogue
from gateway.problems import describe_error


@dataclass(frozen=True, slots=True)
class ShownLicence:
    effect: str
    name: str
    number: str | None
    valid_until: str | None
    facts: list[tuple[str, str, str]]
    """The title of each field, its value, and the new one if the case changes it."""
    is_handed_back: bool
    obstacle: str


def describe_licence(file: CaseFile, translate: Catalogue) -> ShownLicence | None:
    licence = file.get("licence")
    if licence is None:
        return None
    changes = {field["name"]: answer_in_words(field, translate) for field in licence["changes"]}
    return ShownLicence(
        effect=licence["effect"],
        name=translate.pick(licence["name"]),
        number=licence["number"],
        valid_until=licence["valid_until"],
        facts=[
            (translate.pick(field["title"]), answer_in_words(field, translate), changes.get(field["name"], ""))
            for field in licence["fields"]
        ],
        is_handed_back=licence["is_handed_back"] and file["case"]["delivered_by"] != "counter",
        obstacle=describe_error(licence["obstacle"], translate) if licence["obstacle"] else "",
    )

"""The licence that a case replaces or ends, in words."""

from __future__ import annotations

from dataclasses import dataclass

from chassis.domain.responses.case_file import CaseFile
from gateway.certificates.template_context import answer_in_words, in_words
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
    added: list[tuple[str, str]]
    changed_tables: list[str]
    is_handed_back: bool
    obstacle: str


def describe_licence(file: CaseFile, translate: Catalogue) -> ShownLicence | None:
    licence = file.get("licence")
    if licence is None:
        return None
    changes = {field["name"]: answer_in_words(field, translate) for field in licence["changes"]}
    stated = {field["name"] for field in licence["fields"]}
    return ShownLicence(
        effect=licence["effect"],
        name=translate.pick(licence["name"]),
        number=licence["number"],
        valid_until=licence["valid_until"],
        facts=[
            (translate.pick(field["title"]), answer_in_words(field, translate), changes.get(field["name"], ""))
            for field in licence["fields"]
        ],
        added=in_words([field for field in licence["changes"] if field["name"] not in stated], translate),
        changed_tables=[translate.pick(title) for title in licence["changed_tables"]],
        is_handed_back=licence["is_handed_back"] and file["case"]["delivered_by"] != "counter",
        obstacle=describe_error(licence["obstacle"], translate) if licence["obstacle"] else "",
    )


def describe_restored(file: CaseFile, translate: Catalogue) -> list[str]:
    """Return what reopening the case does to its chosen licence."""
    licence = file.get("licence")
    if licence is None or not licence["is_restored_by_reopening"]:
        return []
    return [translate("licence.restored", name=translate.pick(licence["name"]), number=licence["number"])]

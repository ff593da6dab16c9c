"""Says in words where the paper of an approved case is. `cases` decides that, and nothing here adds to it."""

from __future__ import annotations

from typing import Final

from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.result_paper import READY, TO_POST, TO_SEND, UNANNOUNCED, UNDER_WAY, ResultPaper
from gateway.i18n import Catalogue

_NEXT_ACTIONS: Final = {
    UNANNOUNCED: "pass_on",
    TO_SEND: "pass_on",
    UNDER_WAY: "receive_papers",
    READY: "deliver",
    TO_POST: "deliver",
}


def describe_paper(paper: ResultPaper, translate: Catalogue) -> str:
    """The sentence suits the applicant, and whoever else has the progress code."""
    return translate(f"paper.{paper['state']}", place=_name_place(paper, translate))


def describe_for_staff(file: CaseFile, translate: Catalogue) -> str:
    """Say what has to happen next. Return an empty string if the paper needs nothing more."""
    paper = file.get("result_paper")
    if paper is None or paper["state"] not in _NEXT_ACTIONS:
        return ""
    if "announce_collection" in file["actions"]:
        return translate("collection.staff-hint")
    if paper["state"] == UNANNOUNCED and "pass_on" not in file["actions"]:
        return ""
    button = translate.word("action", _NEXT_ACTIONS[paper["state"]])
    return translate(f"paper-for-staff.{paper['state']}", place=_name_place(paper, translate), button=button)


def _name_place(paper: ResultPaper, translate: Catalogue) -> str:
    place = paper["place"]
    return translate.pick(place["name"]) if place else ""

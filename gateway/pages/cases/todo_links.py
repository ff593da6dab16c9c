"""Links for the to-do list: finds the page for each thing that a person has to do."""

from __future__ import annotations

from collections.abc import Iterable
from typing import NotRequired

from chassis.domain.responses.cases import FirstCases
from chassis.domain.responses.tasks import QUESTION, Todo


class TodoRow(Todo):
    """A to-do on a page."""

    address: NotRequired[str]
    """The URL of the page on which the person can do it."""
    has_question: NotRequired[bool]
    membership: NotRequired[str]
    """The id of the membership under which they do it for a company."""


def with_urls(waiting: Iterable[Todo], base: str) -> list[TodoRow]:
    return [{**todo, "address": base + _page_of(todo)} for todo in waiting]


def one_for_each_case(waiting: Iterable[Todo]) -> list[TodoRow]:
    """Keep the most urgent to-do of each case, which is the first, and note if the case also `has_question`. A
    certificate that is about to expire is rather renewed than collected."""
    kept: dict[str, TodoRow] = {}
    for each in waiting:
        key = each.get("number") or each.get("draft") or f"{each['applicant']} {each['item']}"
        if key not in kept or each["kind"] == "renew":
            kept[key] = {**each}
        elif each["kind"] == QUESTION:
            kept[key]["has_question"] = True
    return list(kept.values())


def without(waiting: Iterable[Todo], listed: FirstCases) -> FirstCases:
    """Return a list of cases without those that the page already shows as to-dos."""
    shown = {each.get("number") for each in waiting}
    return {"items": [case for case in listed["items"] if case["number"] not in shown], "has_more": listed["has_more"]}


def _page_of(each: Todo) -> str:
    match each["kind"]:
        case "correct" | "supply":
            return f"/cases/{each['number']}/correct"
        case "step":
            return f"/cases/{each['number']}#next"
        case "question":
            return f"/cases/{each['number']}#questions"
        case "evidence":
            return f"/cases/{each['number']}#evidence"
        case "fetch":
            return f"/cases/{each['number']}" + ("/result" if "download" in each["ways"] else "")
        case "offer":
            return f"/offers?item={each['item']}"
        case "draft":
            return f"/drafts/{each['draft']}"
        case _:
            return f"/items/{each['item']}/apply"

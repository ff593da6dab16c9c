"""Links for the to-do list: finds the page for each thing that a person has to do."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any


def with_urls(waiting: Iterable[dict[str, Any]], base: str) -> list[dict[str, Any]]:
    """Return the things that a person has to do, each with the URL (key `address`) of the page on which they can do
    it."""
    return [each | {"address": base + _page_of(each)} for each in map(_with_kind, waiting)]


def _with_kind(each: dict[str, Any]) -> dict[str, Any]:
    """Give a step of the applicant a kind of its own. `cases` lists it as a correction, for earlier gateways."""
    return each | {"kind": "step", "name": each["step"], "missing": []} if "step" in each else each


def _page_of(each: dict[str, Any]) -> str:
    match each["kind"]:
        case "correct" | "supply":
            return f"/cases/{each['number']}/correct"
        case "step":
            return f"/cases/{each['number']}#next"
        case "evidence":
            return f"/cases/{each['number']}#evidence"
        case "fetch":
            return f"/cases/{each['number']}" + ("/result" if "download" in each["ways"] else "")
        case "draft":
            return f"/drafts/{each['draft']}"
        case _:
            return f"/items/{each['item']}/apply"

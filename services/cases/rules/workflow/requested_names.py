"""Names what staff have asked an applicant for."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from chassis.domain.for_whom import find_request_name
from chassis.domain.responses.notices import RequestedThing
from onehall.contracts.correction_reasons import OTHER, with_reason


def find_requested_name(
    item: Mapping[str, Any], details: Mapping[str, Any], requested: Mapping[str, str]
) -> Mapping[str, str]:
    """Return the name in each language, with the reason that staff have chosen. It is empty for what they have typed.
    `details` are those of the request in the history."""
    if name := find_request_name(requested):
        return name
    of_rows = details.get("labels", {})
    if code := requested.get("document"):
        documents = {document["code"]: document["name"] for document in item.get("documents", ())} | of_rows
        return with_reason(documents.get(code, {}), details.get("reasons", {}).get(code))
    field = requested.get("field")
    questions = item.get("form", {}).get("properties", {})
    title: Mapping[str, str] = of_rows.get(field) or questions.get(field, {}).get("x-title", {})
    return title


def list_requested(item: Mapping[str, Any], details: Mapping[str, Any]) -> list[RequestedThing]:
    """Return what a request names, for a reader who also sees the officer's note."""
    # this reason only refers to that note
    reasons = {code: reason for code, reason in details.get("reasons", {}).items() if reason != OTHER}
    things = []
    for requested in details.get("missing", ()):
        name = dict(find_requested_name(item, {**details, "reasons": reasons}, requested))
        text = requested.get("text")
        if text in name.values():
            text = None
        things.append(RequestedThing(name=name, text=text))
    return things

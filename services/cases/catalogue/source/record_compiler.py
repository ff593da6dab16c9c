"""Gives each material that is linked to a record the rule by which it is fetched."""

from __future__ import annotations

from typing import Any

from services.cases.catalogue.links.model import Links
from services.cases.catalogue.record_rules import TYPE_PREFIX

Document = dict[str, Any]


def add_records(documents: list[Document], links: Links) -> list[Document]:
    """A ready-made form's record joins a material that all applicants owe, so that it is fetched once."""
    extras = {found["code"]: found for found in documents if "record" in found and found["source"] == "department"}
    joined = []
    for document in documents:
        if not _is_open_to_link(document):
            continue
        code = next((code for code in document["proofs"] if code.startswith(TYPE_PREFIX)), "")
        known = links.types.get(code)
        if known is None or known.record is None:
            continue
        document["record"] = dict(known.record)
        if code in extras and document["required"] and "own_in" not in document:
            document["record"] = _join(document["record"], extras.pop(code)["record"])
            joined.append(code)
    return [document for document in documents if document["code"] not in joined]


def _is_open_to_link(document: Document) -> bool:
    is_own = document.get("holder") == "applicant" and document["source"] == "applicant"
    return is_own and document.keys().isdisjoint(("record", "keys", "for_each"))


def _join(linked: Document, of_form: Document) -> Document:
    rule = linked | of_form | {"fields": list(dict.fromkeys([*linked["fields"], *of_form["fields"]]))}
    if "months" in linked:
        rule["months"] = max(linked["months"], rule["months"])
    return rule

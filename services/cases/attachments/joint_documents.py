"""Merges the document requirements of the parts of a joint case. A document that several parts ask for is handed in
once.

Parts use the same code for the same document. `catalogue.joint_faults` checks that they mean the same document.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any

from contracts.files import DEFAULT_TYPES, MAX_BYTES
from services.cases.attachments import domain as attachments
from services.cases.catalogue.joint_parts import asked_of
from services.cases.catalogue.model import Catalogue, ServiceItem
from services.cases.joint_parts import domain
from services.cases.joint_parts.domain import Part
from services.cases.transaction import Transaction


def described(catalogue: Catalogue, item: ServiceItem, form: dict[str, Any] | None = None) -> dict[str, Any]:
    """Return the item's description, with the documents that the applicant hands in.

    For a joint item, these are the documents of all its parts together. If `form` has answers of the joint form, only
    the parts that these answers call for are counted.
    """
    if not item.is_joint:
        return item.description
    parts = item.parts if form is None else asked_of(item.parts, form)
    return item.description | for_filing([catalogue.get(part.item) for part in parts if part.item in catalogue])


def for_filing(items: Iterable[ServiceItem]) -> dict[str, Any]:
    """Return the fields of a description that say what the applicant hands in for all these items together.

    Documents that departments have are left out here, because they are fetched for each part.
    """
    from_applicant = [each for each in merged(items) if each["source"] == "applicant"]
    # each merged document says itself whether it may follow later or be declared, so the description allows both
    return {"documents": from_applicant, "provisional_acceptance": {"open": True}, "commitment": {"open": True}}


def of_case(tx: Transaction, parts: Sequence[Part], *, is_open: bool = False) -> dict[str, Any]:
    """Return a description of the documents that the filed parts of a joint case ask for.

    Each part counts with the version of its item that it was filed with. Documents that departments have are included.
    With `is_open`, only parts that are still open count.

    The description has no `commitment`, which would allow declarations: after the filing, the applicant declares
    documents in each part's own case.
    """
    included = [each.part for each in domain.progress(parts) if each.is_open or not is_open]
    return {"documents": merged_of(tx, included), "provisional_acceptance": {"open": True}}


def merged_of(tx: Transaction, parts: Sequence[Part]) -> list[dict[str, Any]]:
    """Return the merged documents of these parts. Each part counts with the version of its item that it was filed
    with."""
    return merged(tx.item(part.item, part.item_version) for part in parts)


def merged(items: Iterable[ServiceItem]) -> list[dict[str, Any]]:
    """Return one description for each document code. It is strict enough for all items that ask for the document, and
    its `items` names them."""
    found: dict[str, dict[str, Any]] = {}
    for item in items:
        is_open = bool(item.description.get("provisional_acceptance", {}).get("open"))
        declarable = attachments.declarable(item.description)
        for each in item.description.get("documents", ()):
            own = each | {
                "may_follow": is_open and bool(each.get("may_follow")),
                # a document that is optional need not be declared either
                "may_be_declared": each["required"] and each["code"] in declarable,
                "is_printed": each["code"] == attachments.printed_in(item.description),
                "items": [{"item": item.code, "item_name": item.name}],
            }
            # the parts may be about different people
            own.pop("is_own_id", None)
            found[each["code"]] = _merge_two(found[each["code"]], own) if each["code"] in found else own
    return list(found.values())


def types_of(document: dict[str, Any]) -> list[str]:
    return list(document.get("accept", DEFAULT_TYPES))


def _merge_two(one: dict[str, Any], other: dict[str, Any]) -> dict[str, Any]:
    """Merge two descriptions of the same document.

    Only items that require the document decide whether and when it must be handed in. File types and sizes must suit
    both items.
    """
    needed = [each for each in (one, other) if each["required"]]
    at_acceptance = all(each.get("needed") == attachments.ACCEPTANCE for each in needed or (one, other))
    return one | {
        "required": bool(needed),
        "source": "applicant" if "applicant" in (one["source"], other["source"]) else one["source"],
        "needed": attachments.ACCEPTANCE if at_acceptance else "filing",
        "may_follow": all(each["may_follow"] for each in needed),
        "may_be_declared": bool(needed) and all(each["may_be_declared"] for each in needed),
        "accept": [kind for kind in types_of(one) if kind in types_of(other)],
        "files": min(each.get("files", attachments.MAX_FILES_PER_DOCUMENT) for each in (one, other)),
        "megabytes": min(each.get("megabytes", MAX_BYTES // 2**20) for each in (one, other)),
        "is_form": bool(one.get("is_form") and other.get("is_form")),
        "is_printed": one["is_printed"] or other["is_printed"],
        "items": one["items"] + other["items"],
    }

"""Merges the document requirements of the parts of a joint case. A document that several parts ask for is handed in
once.

Here documents have their codes of the joint item, under which their files are stored. A part reads them under its own.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Any, Final

from onehall.contracts.files import DEFAULT_TYPES, MAX_BYTES
from onehall.contracts.questions import Document, conditional_documents
from services.cases.catalogue import joint_parts
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.joint_parts import joint_code
from services.cases.core.joint_parts import domain, store
from services.cases.core.joint_parts.domain import Part
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import domain as attachments
from services.cases.rules import online_forms

PartItem = tuple[dict[str, Any], Mapping[str, str]]
"""The description of a part, and the joint codes of its documents."""

_CONDITIONS: Final = ("only_if", "only_within", "only_any", "required_then")
_OF_ALL_PARTS: Final = ("is_own_id", "is_representative_id", "is_split", "part_of")
"""A merged document keeps these keys only if all parts agree."""


def described(catalogue: Catalogue, item: ServiceItem, form: Mapping[str, Any] | None = None) -> dict[str, Any]:
    """Return the item's description, with the documents that the applicant hands in.

    For a joint item, these are the documents of all its parts together. If `form` has answers of the joint form, only
    the parts and documents that these answers call for are counted.
    """
    if not item.is_joint:
        return item.description
    parts = [(part, catalogue.get(part.item).description) for part in item.parts if part.item in catalogue]
    rules = for_filing((_with_joint_conditions(part, each), part.documents) for part, each in parts)
    if form is None:
        return item.description | rules
    resolved = for_filing(
        (
            conditional_documents.resolve(each, part.form_of(form, each["form"]))
            if conditional_documents.has_conditions(each)
            else each,
            part.documents,
        )
        for part, each in parts
        if part.is_asked(form)
    )
    return (
        item.description
        | resolved
        | ({"document_rules": rules["documents"]} if conditional_documents.has_conditions(rules) else {})
    )


def _with_joint_conditions(part: joint_parts.Part, item: dict[str, Any]) -> dict[str, Any]:
    """Return a part whose documents depend on the questions of the joint form."""

    def renamed(document: dict[str, Any]) -> dict[str, Any]:
        group = item["form"]["properties"].get(document.get("for_each"), {})
        names = {**part.fields, **{column: column for column in group.get("items", {}).get("properties", ())}}
        if not names.keys() >= {*Document.of(document).asked_if.names, *([document["for_each"]] if group else ())}:
            return _undecided(document, part.fields.get(document.get("for_each", "")))
        rows = {"for_each": part.fields[document["for_each"]]} if group else {}
        return document | rows | Document.of(document).asked_if.rename(names.__getitem__).as_keys("only_")

    return (
        item | {"documents": [*map(renamed, item["documents"])]} if conditional_documents.has_conditions(item) else item
    )


def _undecided(document: dict[str, Any], group: str | None) -> dict[str, Any]:
    """Return a document whose condition the joint form cannot express. It is optional until the answers are known."""
    plain = {key: value for key, value in document.items() if key not in (*_CONDITIONS, "for_each")}
    return plain | ({"for_each": group} if group else {})


def for_filing(items: Iterable[PartItem]) -> dict[str, Any]:
    """Return the fields of a description that say what the applicant hands in for all these items together.

    Documents that departments have are left out here, because they are fetched for each part.
    """
    from_applicant = [each for each in merged(items) if each["source"] == "applicant"]
    # each merged document says itself whether it may follow later or be declared, so the description allows both
    return {"documents": from_applicant, "provisional_acceptance": {"open": True}, "commitment": {"open": True}}


def of_case(tx: Transaction, joint: str, parts: Sequence[Part], also: Collection[str] = ()) -> dict[str, Any]:
    """Return a description of the documents that the open parts of a joint case ask for, those of departments included.

    The description has no `commitment`, which would allow declarations: after the filing, the applicant declares
    documents in each part's own case.
    """
    included = [each.part for each in domain.progress(parts) if each.is_open]
    return {"documents": merged_of(tx, joint, included, also), "provisional_acceptance": {"open": True}}


def merged_of(tx: Transaction, joint: str, parts: Sequence[Part], also: Collection[str] = ()) -> list[dict[str, Any]]:
    items = resolved_items(tx, joint, parts, also)
    return merged((items[part.item], part.documents) for part in parts)


def resolved_items(
    tx: Transaction, joint: str, parts: Sequence[Part], also: Collection[str] = ()
) -> dict[str, dict[str, Any]]:
    """Return the item of each part in the version that it was filed with, with the documents that its answers ask for.
    Those with the joint codes in `also` follow as optional ones."""
    items = {part.item: tx.item(part.item, part.item_version).description for part in parts}
    forms = store.load_forms(tx, joint) if any(map(conditional_documents.has_conditions, items.values())) else {}
    for part in parts:
        to_own = {code: own for own, code in part.documents.items()}
        own = [each for code in also if joint_code(part.documents, each := joint_code(to_own, code)) == code]
        items[part.item] = conditional_documents.resolve(items[part.item], forms.get(part.item, {}), own)
    return items


def list_needed(item: dict[str, Any], answers: Mapping[str, Any], requested: Collection[str]) -> set[str]:
    """Return a part's own codes of the documents whose shared files it gets. That its item lists a document is not
    enough, because the applicant may have handed it in for another department only."""
    resolved = conditional_documents.resolve(item, answers, requested)
    return {document["code"] for document in resolved.get("documents", ())}


def uploadable(tx: Transaction, parts: Sequence[Part], code: object) -> dict[str, attachments.Document]:
    """Return the rules of the documents that these parts may ask for, whatever their answers are."""
    items = ((tx.item(part.item, part.item_version).description, part.documents) for part in parts)
    return attachments.uploadable({"documents": merged(items)}, code)


def merged(items: Iterable[PartItem]) -> list[dict[str, Any]]:
    """Return one description for each document code. It is strict enough for all items that ask for the document, and
    its `items` names them."""
    found: dict[str, dict[str, Any]] = {}
    for item, codes in items:
        is_open = bool(item.get("provisional_acceptance", {}).get("open"))
        declarable = attachments.declarable(item)
        for each in item.get("documents", ()):
            code = joint_code(codes, each["code"])
            own = _as_upload(each) | {
                "code": code,
                "may_follow": is_open and bool(each.get("may_follow")),
                # a document that is optional need not be declared either
                "may_be_declared": Document.of(each).is_required and each["code"] in declarable,
                "is_printed": each["code"] == attachments.printed_in(item),
                "items": [{"item": item["code"], "item_name": item["name"]}],
            }
            if "part_of" in own:
                own["part_of"] = joint_code(codes, each["part_of"])
            if own.pop("own_in", None):
                # the answers are not known yet, and the joint form has other names for situations
                own = _without(own, "holder", "is_own_id", "is_representative_id")
            found[code] = _merge_two(found[code], own) if code in found else own
    return list(found.values())


def _without(described: dict[str, Any], *keys: str) -> dict[str, Any]:
    return {key: value for key, value in described.items() if key not in keys}


def _as_upload(described: dict[str, Any]) -> dict[str, Any]:
    """Nobody sees a part's own answers before the filing, so nobody could confirm or sign them."""
    document = Document.of(described)
    if not document.is_filled_online:
        return described
    return {key: value for key, value in described.items() if key not in online_forms.KEYS}


def types_of(document: dict[str, Any]) -> list[str]:
    return list(document.get("accept", DEFAULT_TYPES))


def _merge_two(one: dict[str, Any], other: dict[str, Any]) -> dict[str, Any]:
    """Merge two descriptions of the same document.

    Only items that require the document decide whether and when it must be handed in. File types and sizes must suit
    both items.
    """
    needed = [each for each in (one, other) if Document.of(each).is_required]
    is_members = attachments.is_members_card(Document.of(one)) and attachments.is_members_card(Document.of(other))
    if not is_members and (one.get("holder") != other.get("holder") or one["name"] != other["name"]):
        # the merged name would say otherwise than one of the parts whose card a company has to bring
        one = _without(one, "is_own_id")
    one = _without(one, *(key for key in _OF_ALL_PARTS if one.get(key) != other.get(key)))
    if any(one.get(key) != other.get(key) for key in _CONDITIONS):
        one = _undecided(one, one.get("for_each"))
    if one.get("holder") != other.get("holder") or Document.of(one).is_own_licence != Document.of(other).is_own_licence:
        one = _without(one, "holder")
    if "may_be_absent" in one or "may_be_absent" in other:
        one = one | {"may_be_absent": all(document.get("may_be_absent") for document in needed)}
    at_acceptance = all(each.get("needed") == attachments.ACCEPTANCE for each in needed or (one, other))
    return one | {
        "required": one["required"] or other["required"],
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

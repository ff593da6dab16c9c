"""Gives the documents of all parts their codes in the joint item: one code for one document."""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Mapping
from typing import Any

from onehall.contracts.files import DEFAULT_TYPES

Document = Mapping[str, Any]


def joint_codes(
    parts: Iterable[tuple[Mapping[str, Any], Mapping[str, Any]]], before: Mapping[str, Any]
) -> dict[str, dict[str, str]]:
    """Return the codes that differ from the part's own, by part. `parts` has each entry of `parts` with its item.

    Parts keep the precedence that they had `before`, because the files of begun forms are stored under these codes.
    """
    rank = {item: at for at, item in enumerate(before)}
    parts = sorted(parts, key=lambda each: rank.get(each[0]["item"], len(rank)))
    listed = [(entry, in_joint_form(each, entry)) for entry, item in parts for each in item.get("documents", ())]
    known: dict[str, Document] = {}
    codes: dict[str, dict[str, str]] = {entry["item"]: {} for entry, _ in listed}
    for entry, document in sorted(listed, key=lambda each: not keeps_code(each[1])):
        own, taken = document["code"], codes[entry["item"]].values()
        fitting = [code for code, other in known.items() if code not in taken and can_share(document, other)]
        code = own if keeps_code(document) else entry.get("documents", {}).get(own)
        if not keeps_code(document) and (code is None or (code in known and code not in fitting)):
            same = (each for each in sorted(fitting, key=own.__ne__) if _is_same(document, known[each]))
            code = next(same, own_code(entry["item"], own) if own in known else own)
        known.setdefault(code, document)
        codes[entry["item"]][own] = code
    return {item: {own: code for own, code in each.items() if own != code} for item, each in codes.items()}


def in_joint_form(document: Document, entry: Mapping[str, Any]) -> Document:
    return {**document, "for_each": entry.get("fields", {}).get(document.get("for_each"))}


def own_code(item: str, code: str) -> str:
    """Return a code that belongs to this document of this part alone."""
    return f"{code[:40].rstrip('-')}-{hashlib.sha256(f'{item} {code}'.encode()).hexdigest()[:6]}"


def keeps_code(document: Document) -> bool:
    """Consents name a document that can be fetched by its own code, and evidence is shared by its kind anyway."""
    return "keys" in document or "--" in document["code"]


def can_share(one: Document, other: Document) -> bool:
    types = set(one.get("accept", DEFAULT_TYPES)) & set(other.get("accept", DEFAULT_TYPES))
    return bool(types) and one["for_each"] == other["for_each"]


def _is_same(one: Document, other: Document) -> bool:
    if set(one.get("proofs", ())) != set(other.get("proofs", ())):
        return False
    if one.get("holder", "applicant") != other.get("holder", "applicant") or "own_in" in one or "own_in" in other:
        return False
    if one.get("part_of") != other.get("part_of"):
        # a file under the code of the compound material would provide it for one of the two only
        return False
    # the kind alone is not enough: a mother's and a father's ID card are of one kind
    is_alike = one["name"]["zh-Hans"] == other["name"]["zh-Hans"] or (one.get("is_own_id") and other.get("is_own_id"))
    return bool(one["code"] == other["code"] or (is_alike and not one.get("is_form") and not keeps_code(other)))

"""Describes the parts of a bundle for its editors, and for the departments that agree to it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from chassis.domain.responses.item_bundles import Bundle, BundleEntry, BundlePart
from chassis.domain.responses.item_editing import Source
from onehall.contracts.questions import Form
from onehall.contracts.regions import is_within
from services.cases.catalogue.joint_form import documents, matching
from services.cases.catalogue.joint_form.renaming import PARTNERS, renamed_field
from services.cases.catalogue.joint_parts import Part
from services.cases.catalogue.source.compiler import Description, compile_item, split_by_region
from services.cases.core.transaction import Transaction
from services.cases.item_editing.bundles import proposals


def bundle_view(tx: Transaction, source: Source) -> Bundle:
    """The page edits the parts of the source's first region."""
    code, own = next(iter(split_by_region(source).items()))
    region, items = str(own["region"]), proposals.load_parts(tx, source)
    offered = (each for each in tx.catalogue.all() if each.is_online and not each.is_joint)
    return {
        "parts": part_views(compile_item(source, code, online=True), items) if items and "parts" in own else [],
        "candidates": {
            each.code: {"name": each.name, "department": each.department, "region": each.region}
            for each in offered
            if is_within(region, each.region) or is_within(each.region, region)
        },
    }


def part_views(joint: Description, items: Mapping[str, Description]) -> list[BundlePart]:
    entries = [each for each in joint["parts"] if "form" in items.get(each["item"], ())]
    listed = [
        (
            entry["item"],
            entry.get("documents", {}).get(each["code"], each["code"]),
            documents.in_joint_form(each, entry),
        )
        for entry in entries
        for each in items[entry["item"]].get("documents", ())
    ]
    parts = [Part.of(each) for each in entries]
    return [
        {
            "item": part.item,
            "name": items[part.item]["name"],
            "department": items[part.item]["department"],
            "needs": list(part.needs),
            "only_if": [joint["form"]["properties"].get(name, {}).get("x-title", name) for name in part.only_if],
            "questions": list(_questions(part, parts, items[part.item], joint["form"]["properties"])),
            "documents": list(_documents(part.item, listed)),
        }
        for part in parts
    ]


def _questions(part: Part, parts: Sequence[Part], item: Description, asked: Mapping[str, Any]) -> Iterator[BundleEntry]:
    questions = Form.of(item).questions
    partners = {each.schema.get(key) for each in questions.values() for key in PARTNERS}
    of_others = {joint for each in parts if each is not part for joint in each.fields.values()}
    for name, question in questions.items():
        joint, schema = part.fields.get(name, ""), renamed_field(question.schema, part.joint_name)
        # the other half of a fact follows the first
        free = set() if name in partners else of_others | (asked.keys() - set(part.fields.values()) - set(part.only_if))
        fixed = part.fixed.get(name)
        yield {
            "code": name,
            "title": dict(question.title),
            "joint": joint,
            "joint_title": asked.get(joint, {}).get("x-title"),
            "fixed": None if fixed is None else schema.get("x-labels", {}).get(fixed, str(fixed)),
            "is_shared": joint in of_others,
            "options": {
                other: each["x-title"]
                for other, each in asked.items()
                if fixed is None and other in free and matching.can_share(each, schema)
            },
        }


def _documents(item: str, listed: Sequence[tuple[str, str, documents.Document]]) -> Iterator[BundleEntry]:
    names = {joint: each["name"] for _, joint, each in reversed(listed)}
    own = {joint: each for part, joint, each in listed if part == item}
    others = {joint: each for part, joint, each in listed if part != item}
    for joint, document in own.items():
        free = {code: each for code, each in others.items() if code == joint or code not in own}
        yield {
            "code": document["code"],
            "title": document["name"],
            "joint": joint,
            "joint_title": names[joint],
            "fixed": None,
            "is_shared": joint in others,
            "options": {
                code: names[code]
                for code, each in free.items()
                if not documents.keeps_code(document)
                and (code == joint or not documents.keeps_code(each))
                and documents.can_share(document, each)
            },
        }

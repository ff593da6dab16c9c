"""Keeps the form of a bundle's draft in step with its parts."""

from __future__ import annotations

import json
from collections.abc import Iterable
from copy import deepcopy
from dataclasses import asdict
from typing import Final

from chassis.domain.responses.item_editing import Source
from onehall.contracts.questions import Form
from services.cases.catalogue import store as catalogue_store
from services.cases.catalogue.links import store as link_store
from services.cases.catalogue.links.model import Links
from services.cases.catalogue.source import joint_proposal
from services.cases.catalogue.source.compiler import Description, split_by_region
from services.cases.catalogue.source.decompiler import lift_questions
from services.cases.catalogue.source.file_validation import can_compile
from services.cases.catalogue.validation import joint_items
from services.cases.catalogue.validation.changed_parts import find_changes, find_outdated
from services.cases.core.transaction import Transaction
from services.cases.item_editing import store, validation_errors
from services.cases.item_editing.domain import Draft

_WORDING: Final = ("title", "hint", "unit", "choices", "other", "rows", "reworded")


def part_codes(source: Source) -> list[str]:
    """Return the parts of all regions. A malformed source has none."""
    joint = [each for each in split_by_region(source).values() if "parts" in each]
    return [part["item"] for each in joint for part in each["parts"]] if joint and can_compile(source) else []


def with_proposal(tx: Transaction, source: Source) -> Source:
    """Any other source is returned as it is."""
    is_bundle = part_codes(source) or ("proposed" in source and can_compile(source))
    if not is_bundle:
        return source
    parts = load_parts(tx, source)
    changed = {*find_changes(load_published(tx, parts), parts)}
    # a published part may have changed without its bundle
    for code in split_by_region(source):
        changed.update(find_changes(catalogue_store.load_as_last_offered(tx.session, code), parts))
    return joint_proposal.complete(source, parts, changed)


def with_new_wording(tx: Transaction, source: Source) -> Source:
    """Give a bundle's own question the words of its part, if no part still asks it with the old meaning."""
    parts = load_parts(tx, source)
    changes = find_changes(load_published(tx, parts), parts)
    users: dict[str, list[tuple[str, str]]] = {}
    for own in split_by_region(source).values():
        for part in own.get("parts", ()):
            for name, joint in part.get("fields", {}).items():
                users.setdefault(joint, []).append((part["item"], name))
    updated = deepcopy(source)
    for section in updated.get("asks", {}).values():
        for joint in section.keys() & users.keys():
            if all(user in changes for user in users[joint]):
                code, name = users[joint][0]
                new = lift_questions(parts[code])[name]
                old = section[joint] if isinstance(section[joint], dict) else {}
                section[joint] = {key: value for key, value in old.items() if key not in _WORDING}
                section[joint] |= {key: new[key] for key in _WORDING if key in new}
    return updated


def load_parts(tx: Transaction, source: Source) -> dict[str, Description]:
    """Return the parts as they will be when the bundle is published."""
    coming = {code: item for draft in list_waiting(tx, source) for code, item in _compiled(tx, draft).items()}
    return {code: coming.get(code, item) for code, item in load_published(tx, part_codes(source)).items()}


def list_waiting(tx: Transaction, bundle: Source) -> list[Draft]:
    """Return the drafts in review that cannot be published without a new version of this bundle."""
    published = [each for each in load_published(tx, split_by_region(bundle)).values() if "parts" in each]
    codes = [part["item"] for each in published for part in each["parts"]]
    drafts = store.list_in_review(tx.session, codes) if codes else []
    return [draft for draft in drafts if any(_breaks(tx, draft, each) for each in published)]


def list_broken(tx: Transaction, draft: Draft) -> list[Description]:
    """Return the open bundles that this draft of a part would break."""
    joint = (each for each in tx.catalogue.all() if each.is_joint)
    codes = [each.code for each in joint if any(part.item in draft.base_versions for part in each.parts)]
    return [each for each in load_published(tx, codes).values() if "parts" in each and _breaks(tx, draft, each)]


def load_published(tx: Transaction, codes: Iterable[str]) -> dict[str, Description]:
    """The catalogue in memory follows a publication only a moment later."""
    versions = store.load_published_versions(tx.session, requested) if (requested := list(codes)) else {}
    return {code: tx.item(code, version).description for code, version in versions.items()}


def _compiled(tx: Transaction, draft: Draft) -> dict[str, Description]:
    forms = link_store.load(tx.session, draft.base_versions).forms
    report = validation_errors.check(draft.source, Links(forms=forms))
    return {} if report.errors else {each["code"]: each for each in report.descriptions}


def _breaks(tx: Transaction, draft: Draft, bundle: Description) -> bool:
    """A fee, a rewording or an optional question does not, so a department changes those without waiting."""
    if not bundle["online"]:
        return False
    before = load_published(tx, (part["item"] for part in bundle["parts"]))
    after = before | _compiled(tx, draft)
    if any(find_outdated(bundle, bundle, find_changes(before, after))):
        return True
    # the rules of joint items do not cover questions that are required only under a condition
    is_more_required = any(not _required(after[code]) <= _required(item) for code, item in before.items())
    return is_more_required or any(joint_items.errors_of([bundle, *after.values()]))


def _required(item: Description) -> set[tuple[str, str]]:
    questions = (each for each in Form.of(item).questions.values() if joint_proposal.is_required(each))
    return {(each.name, json.dumps(asdict(each.asked_if), sort_keys=True)) for each in questions}

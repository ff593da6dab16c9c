"""Keeps bundles in step with their parts' questions, in whichever way a part is published."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from chassis.db.database import Session
from onehall.contracts.questions import Form
from services.cases.catalogue import store
from services.cases.catalogue.errors import BrokenCatalogue, ItemError
from services.cases.catalogue.no_situation import EXPLANATION
from services.cases.catalogue.publishing import FILE, digest
from services.cases.catalogue.source import joint_proposal
from services.cases.catalogue.source.compiler import Description, Source, compile_item, split_by_region
from services.cases.catalogue.store import NewVersion
from services.cases.catalogue.subject_question import SUBJECT
from services.cases.catalogue.validation import item_rules, joint_items
from services.cases.catalogue.validation.changed_parts import Changes, find_changes, find_outdated
from services.cases.rules.online_forms import list_added


@dataclass(frozen=True, slots=True)
class _OutdatedBundle:
    before: Description
    changes: Changes
    errors: list[ItemError]


def list_reasons_to_follow(
    before: Description, after: Description, items: Mapping[str, Description], changes: Changes
) -> list[ItemError]:
    """Return why the version `after` of a bundle needs a new form: it asks in outdated words, or a part would refuse
    its answers. No new form makes up for a part that is closed or missing."""
    parts = [items.get(part["item"], {}) for part in after["parts"]]
    if not all(part.get("online") for part in parts):
        return []
    return [*find_outdated(before, after, changes), *joint_items.errors_of([after, *parts])]


def list_errors(session: Session, new: Mapping[str, Description]) -> list[ItemError]:
    """Return what open bundles would ask in outdated words once the `new` versions are published."""
    return [error for _, bundle in _find_bundles(session, new) for error in bundle.errors]


def list_missed_changes(session: Session) -> list[ItemError]:
    """Return what open bundles ask in outdated words today. A published part may have changed without them."""
    errors: list[ItemError] = []
    for code, bundle in store.load_open_bundles(session).items():
        changes = find_changes(store.load_as_last_offered(session, code), _load_parts(session, bundle))
        errors += find_outdated(bundle, bundle, changes, "part-question-missed")
    return errors


def plan_updates(session: Session, versions: Mapping[str, NewVersion]) -> dict[str, NewVersion]:
    """Return the versions of bundles that must be published with these. Raise `BrokenCatalogue` for one whose question
    somebody has written, because their file would bring the old words back."""
    new = {code: version.description for code, version in versions.items()}
    outdated = dict(_find_bundles(session, new))
    # siblings share a source, so each of them stores the changes of all
    changed = {key for bundle in outdated.values() for key in bundle.changes}
    updates = {}
    for code, bundle in outdated.items():
        source = versions[code].source if code in versions else store.load_sources(session, [code]).get(code)
        if not bundle.errors and (source is None or "form" in source):
            # Its parts can do without their additions.
            continue
        if source is None:
            raise BrokenCatalogue(bundle.errors)
        # Nobody has chosen to ask for a part's subject, so the bundle gains that question only with its own review.
        source = joint_proposal.complete(source, _load_parts(session, source) | new, changed, withheld=[SUBJECT])
        number = new[code]["version"] if code in new else bundle.before["version"] + 1
        after = compile_item(source, code, online=True) | {"version": number}
        if errors := list(find_outdated(bundle.before, after, bundle.changes)) or item_rules.errors_of(after):
            raise BrokenCatalogue(errors)
        updates[code] = NewVersion(after, digest(after), FILE, source)
    return updates


def _find_bundles(session: Session, new: Mapping[str, Description]) -> Iterator[tuple[str, _OutdatedBundle]]:
    published = store.load_open_bundles(session) if new else {}
    for code, after in {**published, **new}.items():
        if "parts" not in after or not after["online"]:
            continue
        if code in published and not any(part["item"] in new for part in after["parts"]):
            continue
        parts = _load_parts(session, after)
        # a bundle that opens again has missed what its parts have changed in the meantime
        before = parts | published if code in published else store.load_as_last_offered(session, code)
        parts = {part: new.get(part, item) for part, item in parts.items()}
        changes = find_changes(before, parts)
        if code not in before:
            continue
        errors = list_reasons_to_follow(before[code], after, parts, changes)
        if errors or any(_gains_additions(before.get(part, item), item) for part, item in parts.items()):
            yield code, _OutdatedBundle(before[code], changes, errors)


def _gains_additions(before: Description, after: Description) -> bool:
    form = Form.of(after)
    gained = form.questions.keys() - Form.of(before).questions.keys() - {SUBJECT}
    return not gained.isdisjoint({EXPLANATION, *list_added(form)})


def _load_parts(session: Session, bundle: Source | Description) -> dict[str, Description]:
    codes = {part["item"] for own in split_by_region(bundle).values() for part in own.get("parts", ())}
    versions = [(code, version) for code, version in store.list_published(session) if code in codes]
    return {item["code"]: item for item in store.load_versions(session, versions)}

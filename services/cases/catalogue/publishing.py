"""Publishes changes of the catalogue: all of them after validation, or none."""

from __future__ import annotations

import hashlib
import json
import logging
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any, Final

from chassis.db.database import Database, Session
from services.cases.catalogue import change_events, store
from services.cases.catalogue.errors import BrokenCatalogue, ItemError
from services.cases.catalogue.store import PublishedVersion
from services.cases.catalogue.validation import error_messages, rules

SHIPPED: Final = "shipped"
FILE: Final = "file"
IMPORT: Final = "import"
"""Where a version of an item comes from: a release, a file that an operator has published, or an imported list."""

log = logging.getLogger(__name__)

NewVersionsOf = Callable[[Sequence[dict[str, Any]], Mapping[str, PublishedVersion]], list[dict[str, Any]]]
"""A function that takes descriptions and the published state, and returns the new versions or raises
`BrokenCatalogue`."""


@dataclass(frozen=True, slots=True)
class Published:
    """The result of publishing: how many items were new, changed and unchanged."""

    new: int
    changed: int
    unchanged: int
    codes: Sequence[str] = field(default=(), compare=False)
    """The items that have a new version."""


def publish_files(
    session: Session,
    descriptions: Sequence[dict[str, Any]],
    at: datetime,
    checked: int | None = None,
    origin: str = FILE,
) -> Published:
    """Publish items from files. Each item says its version, and a version that is published already must have the same
    content.

    `checked` is the revision for which `check_before` found the items valid. If the revision is still the same, the
    check is not repeated.
    """
    is_checked = store.lock(session) == checked
    current = store.load_published_versions(session)
    new_versions = new_versions_of_files(descriptions, current)
    return _publish(
        session, new_versions, current, origin, at, len(descriptions) - len(new_versions), is_checked=is_checked
    )


def check_before(database: Database, new_versions_of: NewVersionsOf, descriptions: Sequence[dict[str, Any]]) -> int:
    """Check the items against the current catalogue and return its revision. Raise `BrokenCatalogue`.

    The check of a long list takes longer than a transaction may last, and it would block all other publishing.
    """
    with database.transaction() as session:
        revision, current = store.get_revision(session), store.load_published_versions(session)
        new_versions = new_versions_of(descriptions, current)
        others = _others(session, new_versions, current)
    if new_versions:
        require_valid(new_versions, others)
    return revision


def new_versions_of_files(
    descriptions: Sequence[dict[str, Any]], current: Mapping[str, PublishedVersion]
) -> list[dict[str, Any]]:
    errors = [_reused(each, current) for each in descriptions if is_reused(each, current)]
    errors += [_behind_import(each, current) for each in descriptions if _is_behind_import(each, current)]
    if errors:
        raise BrokenCatalogue(errors)
    return [each for each in descriptions if is_newer(each, current)]


def seed(
    session: Session, descriptions: Sequence[dict[str, Any]], at: datetime, *, adds_items: bool = True
) -> Published:
    """Publish shipped items that are newer than the published ones.

    Without `adds_items`, the shipped items that are already published get their fixes, and no other one is added.

    If a city has published its own version of an item, that one stays: its department, its region or its closing must
    not change with a release.

    If a file was changed without a higher version, the error is logged and the published item stays, because the
    service must be able to start. For the same reason nothing is published if the shipped items break a rule together
    with the published ones.
    """
    current = store.load_published_versions(session)
    descriptions = [each for each in descriptions if adds_items or each["code"] in current]
    own = {code for code, before in current.items() if before.origin != SHIPPED}
    new_versions = [each for each in descriptions if is_newer(each, current)]
    for each in descriptions:
        if each["code"] not in own and is_reused(each, current):
            log.error("a service item was not published: %s", _reused(each, current))
    for each in new_versions:
        if each["code"] in own:
            log.warning("the item %s has a new shipped version, but the city's own one stays", each["code"])
    try:
        return publish_files(session, [each for each in new_versions if each["code"] not in own], at, origin=SHIPPED)
    except BrokenCatalogue as broken:
        if not current:
            raise
        for error in broken.errors:
            log.error("no service item was published, because one has a fault: %s", error)  # noqa: TRY400 - a traceback would add nothing
    return Published(new=0, changed=0, unchanged=len(descriptions))


def is_newer(description: dict[str, Any], current: Mapping[str, PublishedVersion]) -> bool:
    before = current.get(description["code"])
    return before is None or before.version < description["version"]


def is_reused(description: dict[str, Any], current: Mapping[str, PublishedVersion]) -> bool:
    """Return whether this version is published already, but with other content."""
    before = current.get(description["code"])
    return before is not None and before.version == description["version"] and before.digest != digest(description)


def _is_behind_import(description: dict[str, Any], current: Mapping[str, PublishedVersion]) -> bool:
    """Return whether an imported list has already given this item a version that is not lower. The file would otherwise
    count as published before, and change nothing."""
    before = current.get(description["code"])
    return before is not None and before.origin == IMPORT and description["version"] < before.version


def digest(description: Mapping[str, Any]) -> bytes:
    """Return the hash of the content without its version."""
    content = {name: value for name, value in description.items() if name != "version"}
    return hashlib.sha256(
        json.dumps(content, ensure_ascii=False, sort_keys=True, separators=(",", ":")).encode()
    ).digest()


def withdrawn_error(code: str, current: Mapping[str, PublishedVersion]) -> ItemError:
    return error_messages.item_error(code, "$.version", "withdrawn", version=current[code].version + 1)


def _reused(description: dict[str, Any], current: Mapping[str, PublishedVersion]) -> ItemError:
    if current[description["code"]].is_withdrawn:
        return withdrawn_error(description["code"], current)
    return error_messages.item_error(description["code"], "$.version", "reused", version=description["version"])


def _behind_import(description: dict[str, Any], current: Mapping[str, PublishedVersion]) -> ItemError:
    min_version = current[description["code"]].version + 1
    return error_messages.item_error(description["code"], "$.version", "imported", version=min_version)


def _publish(
    session: Session,
    new_versions: Sequence[dict[str, Any]],
    current: Mapping[str, PublishedVersion],
    origin: str,
    at: datetime,
    unchanged: int,
    *,
    is_checked: bool,
) -> Published:
    if new_versions:
        if not is_checked:
            require_valid(new_versions, _others(session, new_versions, current))
        if origin != IMPORT:
            # imported lists are not announced, because each import would announce thousands of items
            change_events.emit(session, new_versions, current)
        store.add_versions(session, [store.NewVersion(each, digest(each), origin) for each in new_versions], at)
        store.increment_revision(session)
    changed = sum(each["code"] in current for each in new_versions)
    return Published(len(new_versions) - changed, changed, unchanged, [each["code"] for each in new_versions])


def _others(
    session: Session, new_versions: Sequence[dict[str, Any]], current: Mapping[str, PublishedVersion]
) -> list[dict[str, Any]]:
    """Return the published items that the new items (`new_versions`) do not replace. Without new items, nothing is
    loaded."""
    codes = {each["code"] for each in new_versions}
    others = [(code, before.version) for code, before in current.items() if code not in codes]
    return store.load_versions(session, others) if new_versions else []


def require_valid(new_versions: Sequence[dict[str, Any]], others: Iterable[dict[str, Any]]) -> None:
    """Raise `BrokenCatalogue` if the new items (`new_versions`) would break a rule, alone or together with the
    published ones."""
    errors = rules.errors_of(new_versions, others)
    if errors:
        raise BrokenCatalogue(errors)

"""Publishes changes of the catalogue: all of them after validation, or none."""

from __future__ import annotations

import hashlib
import json
import logging
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Final

from chassis.db.database import Database, Session
from services.cases.catalogue import change_events, store
from services.cases.catalogue.errors import BrokenCatalogue, Fault
from services.cases.catalogue.store import Standing
from services.cases.catalogue.validation import error_messages, rules

SHIPPED: Final = "shipped"
FILE: Final = "file"
IMPORT: Final = "import"
"""Where a version of an item comes from: a release, a file that an operator has published, or an imported list."""

log = logging.getLogger(__name__)

News = Callable[[Sequence[dict[str, Any]], Mapping[str, Standing]], list[dict[str, Any]]]
"""A function that takes descriptions and the published state, and returns the new versions or raises
`BrokenCatalogue`."""


@dataclass(frozen=True, slots=True)
class Published:
    """The result of publishing: how many items were new, changed and unchanged."""

    new: int
    changed: int
    unchanged: int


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
    standing = store.load_standing(session)
    news = news_of_files(descriptions, standing)
    return _publish(session, news, standing, origin, at, len(descriptions) - len(news), is_checked=is_checked)


def publish_import(
    session: Session, descriptions: Sequence[dict[str, Any]], at: datetime, checked: int | None = None
) -> Published:
    """Publish items from an imported list, which come without a version.

    Each item that differs from the published one gets the next version.
    """
    is_checked = store.lock(session) == checked
    standing = store.load_standing(session)
    news = news_of_import(descriptions, standing)
    return _publish(session, news, standing, IMPORT, at, len(descriptions) - len(news), is_checked=is_checked)


def check_before(database: Database, news_of: News, descriptions: Sequence[dict[str, Any]]) -> int:
    """Check the items against the current catalogue and return its revision. Raise `BrokenCatalogue`.

    The check of a long list takes longer than a transaction may last, and it would block all other publishing.
    """
    with database.transaction() as session:
        revision, standing = store.get_revision(session), store.load_standing(session)
        news = news_of(descriptions, standing)
        others = _others(session, news, standing)
    if news:
        require_right(news, others)
    return revision


def news_of_files(descriptions: Sequence[dict[str, Any]], standing: Mapping[str, Standing]) -> list[dict[str, Any]]:
    faults = [_reused(each) for each in descriptions if is_reused(each, standing)]
    faults += [_behind_import(each, standing) for each in descriptions if _is_behind_import(each, standing)]
    if faults:
        raise BrokenCatalogue(faults)
    return [each for each in descriptions if is_newer(each, standing)]


def news_of_import(descriptions: Sequence[dict[str, Any]], standing: Mapping[str, Standing]) -> list[dict[str, Any]]:
    taken = [each["code"] for each in descriptions if is_our_own(each["code"], standing)]
    faults = [error_messages.fault(code, "$.code", "taken") for code in taken]
    if faults:
        raise BrokenCatalogue(faults)
    news = []
    for each in descriptions:
        before = standing.get(each["code"])
        if before is None or before.digest != digest(each):
            news.append(each | {"version": before.version + 1 if before else 1})
    return news


def seed(session: Session, descriptions: Sequence[dict[str, Any]], at: datetime) -> Published:
    """Publish shipped items that are newer than the published ones. A replica of an older release changes nothing.

    If a city has published its own version of an item, that one stays: its department, its region or its closing must
    not change with a release.

    If a file was changed without a higher version, the error is logged and the published item stays, because the
    service must be able to start. For the same reason nothing is published if the shipped items break a rule together
    with the published ones.
    """
    standing = store.load_standing(session)
    own = {code for code, before in standing.items() if before.origin != SHIPPED}
    news = [each for each in descriptions if is_newer(each, standing)]
    for each in descriptions:
        if each["code"] not in own and is_reused(each, standing):
            log.error("a service item was not published: %s", _reused(each))
    for each in news:
        if each["code"] in own:
            log.warning("the item %s has a new shipped version, but the city's own one stays", each["code"])
    try:
        return publish_files(session, [each for each in news if each["code"] not in own], at, origin=SHIPPED)
    except BrokenCatalogue as broken:
        if not standing:
            raise
        for fault in broken.faults:
            log.error("no service item was published, because one has a fault: %s", fault)  # noqa: TRY400 - a traceback would add nothing
    return Published(new=0, changed=0, unchanged=len(descriptions))


def is_our_own(code: str, standing: Mapping[str, Standing]) -> bool:
    before = standing.get(code)
    return before is not None and before.origin != IMPORT


def is_newer(description: dict[str, Any], standing: Mapping[str, Standing]) -> bool:
    before = standing.get(description["code"])
    return before is None or before.version < description["version"]


def is_reused(description: dict[str, Any], standing: Mapping[str, Standing]) -> bool:
    """Return whether this version is published already, but with other content."""
    before = standing.get(description["code"])
    return before is not None and before.version == description["version"] and before.digest != digest(description)


def _is_behind_import(description: dict[str, Any], standing: Mapping[str, Standing]) -> bool:
    """Return whether an imported list has already given this item a version that is not lower. The file would otherwise
    count as published before, and change nothing."""
    before = standing.get(description["code"])
    return before is not None and before.origin == IMPORT and description["version"] < before.version


def digest(description: Mapping[str, Any]) -> bytes:
    """Return the hash of the content without its version."""
    content = {name: value for name, value in description.items() if name != "version"}
    return hashlib.sha256(
        json.dumps(content, ensure_ascii=False, sort_keys=True, separators=(",", ":")).encode()
    ).digest()


def _reused(description: dict[str, Any]) -> Fault:
    return error_messages.fault(description["code"], "$.version", "reused", version=description["version"])


def _behind_import(description: dict[str, Any], standing: Mapping[str, Standing]) -> Fault:
    least = standing[description["code"]].version + 1
    return error_messages.fault(description["code"], "$.version", "imported", version=least)


def _publish(
    session: Session,
    news: Sequence[dict[str, Any]],
    standing: Mapping[str, Standing],
    origin: str,
    at: datetime,
    unchanged: int,
    *,
    is_checked: bool,
) -> Published:
    if news:
        if not is_checked:
            require_right(news, _others(session, news, standing))
        if origin != IMPORT:
            # imported lists are not announced, because each import would announce thousands of items
            change_events.tell(session, news, standing)
        store.add_versions(session, [(each, digest(each)) for each in news], origin, at)
        store.raise_revision(session)
    changed = sum(each["code"] in standing for each in news)
    return Published(new=len(news) - changed, changed=changed, unchanged=unchanged)


def _others(session: Session, news: Sequence[dict[str, Any]], standing: Mapping[str, Standing]) -> list[dict[str, Any]]:
    """Return the published items that the new items (`new_versions`) do not replace. Without new items, nothing is
    loaded."""
    codes = {each["code"] for each in news}
    others = [(code, before.version) for code, before in standing.items() if code not in codes]
    return store.load_versions(session, others) if news else []


def require_right(news: Sequence[dict[str, Any]], others: Iterable[dict[str, Any]]) -> None:
    """Raise `BrokenCatalogue` if the new items (`new_versions`) would break a rule, alone or together with the
    published ones."""
    faults = rules.faults_of(news, others)
    if faults:
        raise BrokenCatalogue(faults)

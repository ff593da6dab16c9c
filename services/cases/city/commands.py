"""Changes the directory and the site settings. Each change is a new version, and an entry in the change log.

`cases` must refuse to delete a department or hall that still has staff or API clients, but only `identity` knows about
those. So the gateway and the command line ask `identity` which departments and halls are in use, and pass that list
with each change.
"""

from __future__ import annotations

import base64
import hashlib
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any, Final

from chassis.db import change_log
from onehall.contracts.city import (
    KINDS,
    ChangeResult,
    Directory,
    DirectoryChange,
    EntryDifference,
    EntryError,
    InUse,
    Site,
)
from onehall.contracts.errors import Fault, InvalidInput, TextChanged
from onehall.contracts.identity_verification import REQUIREMENTS
from onehall.contracts.successors import Successors
from services.cases.catalogue import handovers
from services.cases.catalogue import store as catalogue_store
from services.cases.city import (
    directory_diff,
    directory_validation,
    entry_usage,
    site_settings_validation,
    store,
    succession,
    translations,
)
from services.cases.city.change_impact import Impact
from services.cases.city.edit_context import Editing

MAX_PICTURE_MB: Final = 5
_PICTURES: Final = ("logo", "picture")
_MAX_LOGGED_CODES: Final = 10


def change_directory(
    editing: Editing, change: DirectoryChange, revision: int, in_use: InUse, dry_run: bool = False
) -> ChangeResult:
    """Add, replace and delete entries, and move services: all of them, or none if there are errors.

    Raise `TextChanged` if somebody else has changed one of these entries since `revision`.
    """
    session = editing.session
    if not dry_run:
        catalogue_store.lock(session)
    version = store.load_newest(session)
    if editing.places_file is not None:
        errors = [directory_validation.error("regions", "", "", "places-file")]
        return {"revision": version.revision, "differences": [], "errors": errors}
    # until the first save any department was accepted, so those of staff and clients get entries
    adopted = () if version.is_declared else in_use["departments"]
    before = editing.directory_of(version, adopted)
    put, errors = directory_validation.cleaned(change["put"], before)
    after = directory_diff.applied(before, put, change.get("delete", {}))
    differences = directory_diff.differences(before, after)
    if revision != version.revision:
        read = editing.directory_of(_read_before(editing, revision, version), adopted)
        since = {(each["kind"], each["code"]) for each in directory_diff.differences(read, before)}
        if conflict := next((each for each in differences if (each["kind"], each["code"]) in since), None):
            raise TextChanged("directory", f"{conflict['kind']}/{conflict['code']}", version.revision)
    errors += directory_validation.errors_between(before, after, differences)
    errors += _errors_of_lines(editing, before, after)
    # lines that have errors are missing from `after`, but nobody wants to delete them
    errors = errors or entry_usage.errors_of_bookings(editing, before, after)
    errors += entry_usage.errors_of_deletions(editing, after, differences, in_use)
    errors = list({(each["kind"], each["code"], each["field"], str(each["values"])): each for each in errors}.values())
    moves = change.get("move", {})
    errors = errors or list(succession.check_moves(editing.catalogue, after, moves))
    if errors:
        return {"revision": version.revision, "differences": differences, "errors": errors}
    impact = Impact(editing, before, after, differences, moves, in_use)
    result = impact.preview(version.revision)
    if not (result["errors"] or dry_run) and (differences or impact.hands_over):
        for item, department in moves.items():
            change_log.record(session, "item", item, f"moved to {department}", editing.author)
        result["revision"] = save_directory(editing, version, after, differences, in_use, impact.successors)
        if impact.on_bookings:
            impact.on_bookings.schedule_effects()
    return result


def _errors_of_lines(editing: Editing, before: Directory, after: Directory) -> list[EntryError]:
    """Check new and changed lines against what is outside the directory."""
    had = {hall["code"]: hall.get("lines", []) for hall in before["halls"]}
    new = [
        (hall["code"], line)
        for hall in after["halls"]
        for line in hall.get("lines", ())
        if line not in had.get(hall["code"], ())
    ]
    return [
        directory_validation.error("halls", code, "lines", "line-item", value=item)
        for code, line in new
        for item in line.get("items", ())
        if item not in editing.catalogue
    ]


def save_directory(
    editing: Editing,
    before: store.Version,
    directory: Directory,
    differences: Sequence[EntryDifference],
    in_use: InUse,
    successors: Successors,
) -> int:
    """Save a directory that was checked under the catalogue's lock, and return its revision."""
    named = {handover.successor for handover in successors.handovers}
    departments = translations.completed([entry for entry in directory["departments"] if entry["code"] in named])
    handovers.save(
        editing.session, handovers.Handovers(successors, {entry["code"]: entry["name"] for entry in departments})
    )
    halls = before.undeclared_halls if before.is_declared else in_use["halls"]
    undeclared = sorted(set(halls) - {each["code"] for each in directory["halls"]})
    revision = _add(editing, replace(before, directory=directory, is_declared=True, undeclared_halls=undeclared))
    for kind in KINDS:
        for change in ("added", "changed", "deleted"):
            if some := [each for each in differences if (each["kind"], each["change"]) == (kind, change)]:
                codes = ", ".join(each["code"] for each in some[:_MAX_LOGGED_CODES])
                more = f" and {len(some) - _MAX_LOGGED_CODES:,} more" if len(some) > _MAX_LOGGED_CODES else ""
                fields = ", ".join(sorted({name for each in some for name in each["fields"]}))
                what = f"{change} ({fields})" if fields else change
                change_log.record(editing.session, kind.removesuffix("s"), codes + more, what, editing.author)
    return revision


def save_site(editing: Editing, site: Site, revision: int, pictures: dict[str, str] | None = None) -> int:
    """Replace the site settings, and return the new revision. `pictures` has new pictures in base64, by their digests.

    Raise `InvalidInput`, or `TextChanged` if somebody else has changed the settings since `revision`.
    """
    session = editing.session
    new = site_settings_validation.cleaned(site)
    contents = _pictures_of(editing, new, pictures or {})
    catalogue_store.lock(session)
    version = store.load_newest(session)
    if new == version.site:
        return version.revision
    if revision != version.revision and _read_before(editing, revision, version).site != version.site:
        raise TextChanged("site", "site", version.revision)
    store.add_pictures(session, contents)
    fields = ", ".join(directory_diff.changed_fields(version.site, new))
    change_log.record(session, "site", "settings", f"changed ({fields})", editing.author)
    return _add(editing, replace(version, site=new))


def save_identity_requirement(editing: Editing, choice: str) -> None:
    """Save whether services demand a verified identity. Raise `InvalidInput`."""
    if choice not in REQUIREMENTS:
        raise InvalidInput([Fault(pointer="/verified_identity", rule="enum", value=list(REQUIREMENTS))])
    catalogue_store.lock(editing.session)
    version = store.load_newest(editing.session)
    if version.verified_identity != choice:
        change_log.record(editing.session, "site", "settings", f"changed (verified_identity: {choice})", editing.author)
        _add(editing, replace(version, verified_identity=choice))


def _pictures_of(editing: Editing, site: Mapping[str, Any], sent: Mapping[str, str]) -> dict[str, bytes]:
    """Return the new pictures that the settings use. Raise `InvalidInput` if one is neither sent nor stored."""
    contents = {}
    for name in (name for name in _PICTURES if name in site):
        digest = site[name]
        try:
            content = base64.b64decode(sent.get(digest, ""))
        except ValueError:
            content = b""
        if len(content) > MAX_PICTURE_MB * 2**20:
            raise InvalidInput([Fault(pointer=f"/{name}", rule="too-large", value={"limit": str(MAX_PICTURE_MB)})])
        if content and hashlib.sha256(content).hexdigest() == digest:
            contents[digest] = content
        elif not store.has_picture(editing.session, digest):
            raise InvalidInput([Fault(pointer=f"/{name}", rule="required", value={})])
    return contents


def _read_before(editing: Editing, revision: int, newest: store.Version) -> store.Version:
    """Return the version that an editor has read. For one that never existed, everything counts as changed."""
    return store.load(editing.session, revision) if 0 < revision < newest.revision else store.Version()


def _add(editing: Editing, version: store.Version) -> int:
    store.add(editing.session, replace(version, revision=version.revision + 1), editing.author)
    catalogue_store.increment_revision(editing.session)
    return version.revision + 1

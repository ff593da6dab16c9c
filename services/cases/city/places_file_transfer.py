"""Moves a places file into the database, and writes the stored directory as such a file again."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any, cast

from chassis.domain import places_file
from onehall.contracts.city import KINDS, ChangeResult, Directory, InUse
from services.cases.catalogue import store as catalogue_store
from services.cases.city import (
    commands,
    directory,
    directory_diff,
    directory_validation,
    entry_usage,
    store,
    translations,
)
from services.cases.city.change_impact import Impact
from services.cases.city.edit_context import Editing


def export(editing: Editing) -> dict[str, Any]:
    """Return the content of a places file with the stored directory, even while another file hides it."""
    return _content_of(directory.entered(store.load_newest(editing.session), None))


def move_in(editing: Editing, file: Path, in_use: InUse, dry_run: bool = False) -> ChangeResult:
    """Replace the stored directory by a places file, so that the platform shows what it shows with this file.

    The file is checked as it is at a start, and not by the stricter rules for new entries. It has no departments, so
    they stay. An entry that somebody has saved before, and that the file lacks, is closed if it is in use. Raise
    `InvalidPlacesFile`.
    """
    read = places_file.read(file)
    catalogue_store.lock(editing.session)
    version = store.load_newest(editing.session)
    editing = replace(editing, places_file=None)
    stored = directory.entered(version, None)
    before = editing.directory_of(version)
    exported = places_file.directory_in(_content_of(stored))
    after: Any = {"departments": stored["departments"]}
    for kind in (kind for kind in KINDS if kind != "departments"):
        known, as_file = directory_diff.by_code(stored, kind), directory_diff.by_code(exported, kind)
        # an entry that comes back unchanged from an export keeps what the file could not hold. No file undoes a merger
        after[kind] = [
            known[code]
            if as_file.get(code) == entry or "successor" in known.get(code, ())
            else translations.without_derived(entry)
            for code, entry in directory_diff.by_code(read, kind).items()
        ]
    if version.is_declared:
        after["regions"] += [each for each in stored["regions"] if len(each["code"]) > 6]
        missing = directory_diff.differences(stored, after)
        for used in entry_usage.errors_of_deletions(editing, after, missing, in_use):
            entry = directory_diff.by_code(stored, used["kind"])[used["code"]]
            after[used["kind"]].append(entry if used["kind"] == "regions" else entry | {"closed": True})
    used_departments = directory.departments_of(editing.catalogue, [editing.front_office, *in_use["departments"]])
    moved = directory.with_implied(cast("Directory", after), used_departments)
    differences = directory_diff.differences(before, moved)
    seen: set[str] = set()
    errors = []
    for code in (each["code"] for each in read["offices"]):
        errors += [directory_validation.error("offices", code, "code", "repeated")] if code in seen else []
        seen.add(code)
    impact = Impact(editing, before, moved, differences, {}, in_use)
    result = impact.preview(version.revision)
    result["errors"] += errors
    if not (result["errors"] or dry_run) and (differences or not version.is_declared):
        result["revision"] = commands.save_directory(editing, version, moved, differences, in_use, impact.successors)
    return result


def _content_of(stored: Directory) -> dict[str, Any]:
    return places_file.content_of(directory.for_readers(stored))

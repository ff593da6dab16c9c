"""The typed texts of an entry of the history. They are encrypted together, as a JSON object of paths and texts.

Codes and dates stay in `details`, where SQL reads them. The SQL function `mask_details` knows the same paths.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from typing import Any, Final, NamedTuple

from chassis.crypto.encryption import DataCipher
from chassis.domain.for_whom import ACCOUNT_REQUEST
from chassis.domain.text_placeholders import ERASED, UNREADABLE
from services.cases.core.texts import loader

_IN_DETAILS: Final = ("tracking", "former_step")
_IN_APPOINTMENT: Final = ("place", "who")

Details = Mapping[str, Any] | None
Replace = Callable[[str, str], str]
"""Takes the path of a text and the text, and returns what stands in its place."""


class Content(NamedTuple):
    note: str | None
    details: dict[str, Any] | None


def key_of(number: str, sequence: int) -> str:
    return f"entry {number} {sequence}"


def select(alias: str = "case_history") -> str:
    """Return the SQL expression for what `restore` needs. It is null if the entry has no encrypted texts."""
    encrypted = loader.select_encrypted(f"'entry ' || {alias}.number || ' ' || {alias}.sequence")
    return f"CASE WHEN {alias}.note IS NOT NULL OR {alias}.details IS NOT NULL THEN {encrypted} END"


def list_texts(note: str | None, details: Details) -> dict[str, str]:
    """Map paths such as `note` and `missing/0/text` to the texts."""
    texts: dict[str, str] = {}

    def collect(path: str, typed: str) -> str:
        texts[path] = typed
        return typed

    _replace_texts(note, details, collect)
    return texts


def mask(note: str | None, details: Details) -> Content:
    return _replace_texts(note, details, lambda _path, _text: loader.MARKER)


def restore(cipher: DataCipher, note: str | None, details: Details, stored: loader.Encrypted | None) -> Content:
    """Put the texts, or placeholders, back where the markers are."""
    if stored is None:
        return _replace_texts(note, details, lambda _path, _marker: UNREADABLE)
    content = loader.read(cipher, stored)
    if content in (ERASED, UNREADABLE):
        return _replace_texts(note, details, lambda _path, _marker: content)
    texts = json.loads(content)
    return _replace_texts(note, details, lambda path, _: texts.get(path, UNREADABLE))


def restore_row(cipher: DataCipher, row: Mapping[str, Any]) -> dict[str, Any]:
    """Restore a row that has `note`, `details`, and `select()` as `texts`. Return it without `texts`."""
    restored = dict(row)
    restored["note"], restored["details"] = restore(cipher, row["note"], row["details"], restored.pop("texts"))
    return restored


def _replace_texts(note: str | None, details: Details, replace: Replace) -> Content:
    if note:
        note = replace("note", note)
    if details is None:
        return Content(note, None)
    changed = _replace_members(details, "", _IN_DETAILS, replace)
    if isinstance(details.get("appointment"), dict):
        changed["appointment"] = _replace_members(details["appointment"], "appointment/", _IN_APPOINTMENT, replace)
    if details.get("missing"):
        changed["missing"] = []
        for index, thing in enumerate(details["missing"]):
            # this text is a code, which lets the applicant correct the account
            names = () if thing.get("text") == ACCOUNT_REQUEST else ("text",)
            changed["missing"].append(_replace_members(thing, f"missing/{index}/", names, replace))
    return Content(note, changed)


def _replace_members(owner: Mapping[str, Any], path: str, names: tuple[str, ...], replace: Replace) -> dict[str, Any]:
    changed = dict(owner)
    for name in names:
        if owner.get(name):
            changed[name] = replace(path + name, owner[name])
    return changed

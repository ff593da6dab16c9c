"""The rules of drafts: how concurrent changes from two channels are merged field by field (optimistic concurrency
control), and which answers fit a newer form.

This module uses no clock and no database.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from types import MappingProxyType
from typing import Any, Final

from contracts.errors import InvalidInput

MAX_DRAFTS: Final = 20
"""The largest number of drafts that one person can have."""

TTL: Final = timedelta(days=30)
"""How long a draft is kept after its last change."""

REMINDED_BEFORE: Final = timedelta(days=3)
"""How long before a draft expires its owner is reminded."""


@dataclass(frozen=True, slots=True)
class SaveId:
    """Identifies a save of answers. `page` is the open form from which it comes, and `number` rises with each of its
    saves.

    So a form can replace what it has saved before, even if it never got the response, and an earlier save that arrives
    late changes nothing. Without a `number`, each save counts as the latest one.
    """

    page: str
    number: int | None = None


@dataclass(frozen=True, slots=True)
class Entry:
    """The value of one field: JSON as typed, or None if it was emptied. `before` is the value before `revision`.

    `source` says where a value comes from that was filled in automatically. It is None if a person has typed it. `page`
    is the open form that has saved the value last, `number` that of its save, and `at_first` the value before its first
    save.
    """

    value: Any
    revision: int
    channel: str
    before: Any = None
    source: str | None = None
    page: str | None = None
    number: int | None = None
    at_first: Any = None

    def has_been(self, value: Any) -> bool:
        """Return whether the field had this value earlier. A form that sends such a value may just be out of date, and
        its user has not changed the field."""
        return bool(value == self.before or (self.page is not None and value == self.at_first))


@dataclass(frozen=True, slots=True)
class Draft:
    """A form that is still being filled in, in the version of the item with which it was begun.

    `revision` rises with every change. `left_over` are answers of an older form without a field in this one. `is_lost`
    says that the answers can no longer be decrypted; the applicant then continues with an empty form.

    `filed_as` is the newest case, or joint case, that the applicant has filed for the item since the draft was begun.
    """

    id: str
    applicant: str
    item: str
    item_version: int
    revision: int
    channel: str
    created_at: datetime
    updated_at: datetime
    expires_at: datetime
    entries: Mapping[str, Entry]
    left_over: Mapping[str, Any]
    is_lost: bool = False
    filed_as: str | None = None

    @property
    def form(self) -> dict[str, Any]:
        return {name: entry.value for name, entry in self.entries.items() if entry.value is not None}

    @property
    def sources(self) -> dict[str, str]:
        """Map the fields that were filled in automatically, and not changed since, to the source of their value."""
        return {name: entry.source for name, entry in self.entries.items() if entry.source and name in self.form}


@dataclass(frozen=True, slots=True)
class Conflict:
    """A field that was changed on two channels at the same time. The value `stands` was saved first and is kept. The
    sender's value `refused` was not saved."""

    field: str
    stands: Any
    refused: Any
    channel: str


@dataclass(frozen=True, slots=True)
class Merge:
    draft: Draft
    conflicts: tuple[Conflict, ...]


def begun(draft_id: str, applicant: str, item: str, item_version: int, *, channel: str, at: datetime) -> Draft:
    return Draft(draft_id, applicant, item, item_version, 0, channel, at, at, at + TTL, {}, {})


def merge(
    draft: Draft,
    changes: Mapping[str, Any],
    base: int,
    *,
    channel: str,
    at: datetime,
    sources: Mapping[str, str] = MappingProxyType({}),
    save: SaveId | None = None,
) -> Merge:
    """Merge changes into a draft that others may have changed in the meantime.

    `base` is the revision of the draft that the sender knew. A change is saved if nobody else has changed the field
    since then. Otherwise it is a conflict, and the value that was saved first stays. If the sent value is the one that
    the field had at `base`, the sender has not touched the field, so there is no conflict. `sources` names the sources
    of values that no person has typed.

    `save` identifies this save. It overwrites the values from earlier saves of the same form, but not those from a
    later save that arrived first.
    """
    if not 0 <= base <= draft.revision:
        raise InvalidInput([{"pointer": "/base", "rule": "maximum", "value": draft.revision}])
    conflicts, entries = [], {}
    for name, value in changes.items():
        stored, source = draft.entries.get(name, Entry(None, 0, channel)), sources.get(name)
        sent = Entry(value, draft.revision + 1, channel, before=stored.value, source=source)
        if source is None and save is not None:
            sent = replace(sent, page=save.page, number=save.number, at_first=stored.value)
        entry = _resolve(stored, sent, base)
        if entry is None:
            conflicts.append(Conflict(name, stored.value, value, stored.channel))
        elif entry != stored:
            entries[name] = entry
    merged = replace(draft, entries={**draft.entries, **entries}) if entries else draft
    if any(entry.revision > draft.revision for entry in entries.values()):
        merged = replace(merged, revision=draft.revision + 1, channel=channel, updated_at=at, expires_at=at + TTL)
    return Merge(merged, tuple(conflicts))


def _resolve(stored: Entry, sent: Entry, base: int) -> Entry | None:
    """Return which of two entries for a field counts: the stored one, or the one that was sent. Return None if both
    were changed at the same time."""
    is_own = sent.page is not None and sent.page == stored.page
    if is_own and sent.number is not None and stored.number is not None and sent.number < stored.number:
        # a later save of the same form has arrived before this one
        return stored
    if sent.value == stored.value and sent.source in (None, stored.source):
        if sent.number is None:
            return stored
        # remember the save, so that an earlier one of the same form changes nothing any more
        at_first = stored.before if stored.page is None else stored.at_first
        return replace(stored, page=sent.page, number=sent.number, at_first=at_first)
    if is_own:
        return replace(sent, at_first=stored.at_first)
    if sent.value == stored.value or stored.revision <= base:
        return sent
    return stored if stored.has_been(sent.value) else None


def has_unseen_changes(draft: Draft, known: int, save: SaveId | None) -> bool:
    """Return whether the draft has changed since the revision `known`, other than by earlier saves of the same form."""
    if save is None:
        return draft.revision != known
    since = [entry.page for entry in draft.entries.values() if entry.revision > known]
    return draft.revision != known and (not since or any(page != save.page for page in since))


def carry_over(draft: Draft, version: int, form: Mapping[str, Any], *, channel: str, at: datetime) -> Draft:
    """Move the draft to another version of its item. `form` is the JSON Schema of that version's form.

    An answer goes to `left_over` if that form has no such field, or if the field cannot show the value.
    """
    properties: Mapping[str, Any] = form["properties"]
    fitting = {
        name: entry for name, entry in draft.entries.items() if name in properties and fits(entry, properties[name])
    }
    left = {name: value for name, value in draft.form.items() if name not in fitting}
    return replace(
        draft,
        item_version=version,
        revision=draft.revision + 1,
        channel=channel,
        updated_at=at,
        expires_at=at + TTL,
        entries=fitting,
        left_over={**draft.left_over, **left},
    )


def fits(entry: Entry, schema: Mapping[str, Any]) -> bool:
    """Return whether a field can show the value: it has the right type, and is one of the choices if there are any.

    Other errors do not matter here. They are reported when the form is filed.
    """
    value = entry.value
    if value is None or ("enum" in schema and value in schema["enum"]):
        return True
    kinds: dict[str, Any] = {"string": str, "integer": int | str, "number": int | float | str, "boolean": bool}
    kind = kinds.get(schema["type"], object)
    return "enum" not in schema and isinstance(value, kind) and (kind is bool or not isinstance(value, bool))

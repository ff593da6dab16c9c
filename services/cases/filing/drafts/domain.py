"""The rules of drafts: how concurrent changes from two channels are merged field by field (optimistic concurrency
control).

A repeating group has an entry for each row (`holders-k3`) and for each cell (`holders-k3-share`). A row's entry is
True, or None once the row is removed. This tombstone keeps a stale page from bringing the row back.

This module uses no clock and no database.

Last-write-wins would silently lose an answer when two devices are open. Each field remembers the id of the save that
set it. Revision numbers would not be enough after a lost response: a value that was changed and changed back would look
untouched.

Moving a draft to a newer version of its item is a separate step, because an automatic change could alter answers
unnoticed.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from types import MappingProxyType
from typing import Any, Final

from chassis.domain import for_whom as for_whom_fields
from onehall.contracts.errors import InvalidInput
from services.cases.catalogue.applicant_facts import Known

MAX_DRAFTS: Final = 20
"""The largest number of drafts that one person can have."""

TTL: Final = timedelta(days=30)
"""How long a draft is kept after its last change."""

REMINDED_BEFORE: Final = timedelta(days=3)
"""How long before a draft expires its owner is reminded."""

_MAX_ARRAY_SAVES: Final = 100


def row_of(key: str) -> str | None:
    """Return the key of the row, if this is the key of a row or of one of its cells."""
    group, _, rest = key.partition("-")
    return f"{group}-{rest.partition('-')[0]}" if rest else None


def order_key(group: str) -> str:
    """Return the key of the entry that lists the ids of a group's rows, once a client has reordered them."""
    return f"{group}-"


def is_order(key: str) -> bool:
    return key.endswith("-")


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

    def is_after(self, save: SaveId | None) -> bool:
        """Return whether it comes from a later save of the same form, which has arrived first."""
        return bool(save and save.page == self.page and save.number is not None and save.number < (self.number or 0))

    def is_known(self, base: int, save: SaveId | None) -> bool:
        """Return whether the sender of a save has read this value, or has saved it earlier."""
        return self.revision <= base or (save is not None and save.page == self.page and not self.is_after(save))


@dataclass(frozen=True, slots=True)
class Prefill:
    """A value as it was filled in. It is remembered when a person changes or empties the answer."""

    source: str
    value: Any
    licence: str | None = None
    """The number of the chosen licence, if that states it. Otherwise it is about the person of the account."""


@dataclass(frozen=True, slots=True)
class Members:
    """Whose personal answers a company's draft has (`member_answers`).

    Those of `current` are among its entries, and those of the others are `set_aside`. `prefilled` are the members whose
    facts are not filled in again.
    """

    current: str
    prefilled: tuple[str, ...]
    set_aside: Mapping[str, Mapping[str, Entry]]
    representative: str | None = None
    """The member who was the verified legal representative when they joined. The filing checks that again."""

    @classmethod
    def only(cls, member: str) -> Members:
        return cls(member, (member,), {})

    def with_role(self, account: Mapping[str, Any] | None) -> Members:
        """`account` is that of the current member."""
        if account and account.get("is_representative") and account.get("verification"):
            return replace(self, representative=self.current)
        return self


@dataclass(frozen=True, slots=True)
class Contributor:
    """Somebody who has worked on a draft. `actor` is their role as in a history, or None if that was not recorded."""

    channel: str
    actor: str | None


@dataclass(frozen=True, slots=True)
class Draft:
    """A form that is still being filled in, in the version of the item with which it was begun.

    `revision` rises with every change. `left_over` are answers of an older form that do not hold in this one. `is_lost`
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
    array_saves: Mapping[str, int] = field(default_factory=dict)
    """The number of the last save in which an open form has sent a whole group, by `order_key` and page. A row that it
    had added and removed before any save arrived has no tombstone, so only this keeps a late save from adding it."""
    left_over_versions: Mapping[str, int] = field(default_factory=dict)
    """The version of the item that has the words of each answer in `left_over`."""
    members: Members | None = None
    authors: Mapping[str, str] = field(default_factory=dict)
    """Who has last changed each bank account, and what was typed in `silent_sessions`. Without an entry, the author is
    unknown."""
    prefills: Mapping[str, Prefill] = field(default_factory=dict)
    """By the name of the question or the group."""
    about: tuple[Known, ...] = ()
    """The name and the ID numbers of the person for whom it was prefilled."""
    asks_for_whom: bool = False
    """Whether it was begun on a page that asks. Those of API clients, offers and renewals were not."""
    own_facts: Mapping[str, Mapping[str, Prefill]] = field(default_factory=dict)
    """What was prefilled before the form came to be about somebody else, by member. A person has the empty key."""
    begun_from: str | None = None
    """The number of the case of which it is a second attempt."""
    begun_by: Contributor | None = None
    typed_by: tuple[Contributor, ...] = ()
    """In the order of their first answers."""

    @property
    def for_whom(self) -> dict[str, str]:
        """The answers to "for whom?". They are entries, but no part of the form."""
        return {
            key: entry.value for key, entry in self.entries.items() if key in for_whom_fields.FIELDS and entry.value
        }

    @property
    def answers(self) -> dict[str, Any]:
        """The values of fields and cells, by their keys."""
        filled = ((key, entry.value) for key, entry in self.entries.items() if entry.value is not None)
        return {key: value for key, value in filled if key.count("-") != 1 and key not in for_whom_fields.FIELDS}

    @property
    def form(self) -> dict[str, Any]:
        """The answers with rows as arrays, and without computed values."""
        form: dict[str, Any] = {}
        cells: dict[str, dict[str, Any]] = {}
        for key, value in self.answers.items():
            row, _, name = key.rpartition("-")
            (cells.setdefault(row, {}) if row else form)[name] = value
        for group in dict.fromkeys(key.partition("-")[0] for key in self.entries if "-" in key):
            if ids := self.row_ids(group):
                form[group] = [{"id": each, **cells.get(f"{group}-{each}", {})} for each in ids]
        return form

    def row_ids(self, group: str) -> list[str]:
        """Return the rows of a group in the order that a client gave them, and the others as they were added."""
        prefix, order = f"{group}-", self.entries.get(order_key(group))
        rows = (key for key, entry in self.entries.items() if entry.value is True and row_of(key) == key)
        added = [key.removeprefix(prefix) for key in rows if key.startswith(prefix)]
        return [each for each in dict.fromkeys([*((order and order.value) or ()), *added]) if each in added]

    @property
    def sources(self) -> dict[str, str]:
        """Map the fields that were filled in automatically, and not changed since, to the source of their value."""
        return {key: source for key in self.answers if (source := self.entries[key].source)}

    def list_sources(self, name: str) -> set[str | None]:
        """Return where an answer or the cells of a group come from. None stands for a person."""
        return {self.entries[key].source for key in self.answers if key.partition("-")[0] == name}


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
    entries, conflicts = _merge_rows(draft, changes, base, channel, save)
    removed = {key for key, each in {**draft.entries, **entries}.items() if row_of(key) == key and not each.value}
    for name, value in changes.items():
        if row_of(name) == name or row_of(name) in removed:
            continue
        stored, source = draft.entries.get(name, Entry(None, 0, channel)), sources.get(name.partition("-")[0])
        sent = Entry(value, draft.revision + 1, channel, before=stored.value, source=source)
        if source is None and save is not None:
            sent = replace(sent, page=save.page, number=save.number, at_first=stored.value)
        entry = stored if source is None and stored.is_after(save) else _resolve(stored, sent, base)
        if entry is None and not is_order(name):
            conflicts.append(Conflict(name, stored.value, value, stored.channel))
        elif entry is not None and entry != stored:
            entries[name] = entry
    kept = {key: entry for key, entry in draft.entries.items() if key in removed or row_of(key) not in removed}
    merged = replace(draft, entries=kept | entries) if entries else draft
    if any(entry.revision > draft.revision for entry in entries.values()):
        merged = replace(merged, revision=draft.revision + 1, channel=channel, updated_at=at, expires_at=at + TTL)
    return Merge(_with_array_saves(merged, changes, save), tuple(conflicts))


def _with_array_saves(draft: Draft, changes: Mapping[str, Any], save: SaveId | None) -> Draft:
    sent = {key + save.page: save.number for key in changes if is_order(key)} if save and save.number else {}
    earlier = [each for each in draft.array_saves.items() if each[0] not in sent][-_MAX_ARRAY_SAVES:]
    return replace(draft, array_saves=dict(earlier) | sent) if sent else draft


def _merge_rows(
    draft: Draft, changes: Mapping[str, Any], base: int, channel: str, save: SaveId | None
) -> tuple[dict[str, Entry], list[Conflict]]:
    """Return the entries of the rows that a save adds or removes. A cell adds its row, because saves can overtake each
    other. Removing a row with an answer that the sender has not seen is a conflict, and so is changing a removed one.
    """
    sent = Entry(True, draft.revision + 1, channel)
    sent = replace(sent, page=save.page, number=save.number) if save else sent
    unseen = {row_of(key): entry for key in draft.answers if not (entry := draft.entries[key]).is_known(base, save)}
    entries, conflicts = {}, []
    for row in dict.fromkeys(filter(None, map(row_of, changes))):
        stored, is_removed = draft.entries.get(row), row in changes and changes[row] is None
        if is_removed and row in unseen:
            conflicts.append(Conflict(row, True, None, unseen[row].channel))
        elif stored is None or (is_removed and stored.value):
            entries[row] = replace(sent, value=None) if is_removed else sent
    for key, value in changes.items():
        if value is not None and (gone := draft.entries.get(row_of(key) or "")) and not gone.value:
            conflicts.append(Conflict(key, None, value, gone.channel))
    return entries, conflicts


def _resolve(stored: Entry, sent: Entry, base: int) -> Entry | None:
    """Return which of two entries for a field counts: the stored one, or the one that was sent. Return None if both
    were changed at the same time."""
    is_own = sent.page is not None and sent.page == stored.page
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

"""A draft, and what the pages of a filing show with it."""

from collections.abc import Sequence
from typing import Any, NotRequired, TypedDict

from chassis.domain.responses.documents import DocumentsView
from onehall.contracts.errors import Fault


class DraftSummary(TypedDict):
    """What every response about a draft has."""

    id: str
    item: str
    item_name: dict[str, str]
    item_version: int
    revision: int
    channel: str
    created_at: str
    updated_at: str
    expires_at: str
    filed_as: str | None
    is_outdated: bool
    is_withdrawn: NotRequired[bool]


class DraftRow(DraftSummary):
    """A row of the list of drafts. `named` is whom the draft is about."""

    named: str | None


class DraftList(TypedDict):
    """The response of `list_drafts`."""

    items: list[DraftRow]
    next: None


class NewerVersion(TypedDict):
    """A newer version of a draft's item, with the names of the answers that it would keep, and of the others."""

    version: int
    fits: list[str]
    left_over: list[str]


class DraftView(DraftSummary):
    """A draft with its answers."""

    form: dict[str, Any]
    sources: dict[str, str]
    left_over: dict[str, Any]
    is_lost: bool
    newer: NewerVersion | None


class DraftConflict(TypedDict):
    """An answer that was not saved (`refused`), because another one (`stands`) was saved at `channel` concurrently."""

    field: str
    stands: Any
    refused: Any
    channel: str


class SavedDraft(DraftSummary):
    """The response of `save_draft` and `begin_draft`."""

    form: dict[str, Any]
    sources: dict[str, str]
    conflicts: list[DraftConflict]
    changed: dict[str, Any]


class EarlierAnswer(TypedDict):
    """An answer that a newer form has not taken over. `field` is the schema of the question to which it was given."""

    key: str
    field: dict[str, Any]
    value: Any


class DraftFile(TypedDict):
    """Everything that the pages of a filing show: the response of `get_draft`."""

    draft: DraftView
    is_new_to_member: NotRequired[bool]
    earlier_answers: NotRequired[list[EarlierAnswer]]
    item: dict[str, Any]
    documents: DocumentsView
    faults: list[Fault]
    registers: list[dict[str, Any]]
    hindrances: list[dict[str, Any]]
    costs: list[dict[str, Any]]
    existing: Sequence[dict[str, Any]]
    repeats: list[dict[str, Any]]
    may_accept: bool
    needs_verified_identity: NotRequired[bool]

"""A draft, and what the pages of a filing show with it."""

from collections.abc import Sequence
from datetime import datetime
from typing import Annotated, Any, Literal, NotRequired, TypedDict
from uuid import UUID

from chassis.domain.responses import LanguageText
from chassis.domain.responses.cases import CaseView, Channel
from chassis.domain.responses.documents import DocumentsView
from chassis.domain.responses.for_whom import DraftForWhom
from chassis.domain.responses.second_attempts import BegunFrom
from onehall.contracts.errors import Fault

Source = Literal["account", "register", "certificate", "case"]


class DraftSummary(TypedDict):
    """What every response about a draft has."""

    id: Annotated[str, UUID]
    item: str
    item_name: LanguageText
    item_version: int
    revision: int
    channel: Annotated[str, Channel]
    created_at: Annotated[str, datetime]
    updated_at: Annotated[str, datetime]
    expires_at: Annotated[str, datetime]
    filed_as: str | None
    """the newest case, or joint case, that the applicant has filed for this item since the draft was begun. Say so
    before they continue: the draft may be forgotten, or for somebody else, such as another child"""
    is_outdated: bool
    """whether a newer version of the item is published"""
    is_withdrawn: NotRequired[bool]
    """whether its item was closed or withdrawn. Then it can be neither renewed nor filed"""


class DraftRow(DraftSummary):
    """A row of the list of drafts."""

    named: str | None
    """in lists: whom or what the application is about, if that was answered already"""


class DraftList(TypedDict):
    """The response of `list_drafts`."""

    items: list[DraftRow]
    next: str | None


class NewerVersion(TypedDict):
    """A newer version of a draft's item, with the names of the answers that it would keep, and of the others."""

    version: int
    fits: list[str]
    left_over: list[str]
    """answered fields that the newer form lacks, or asks with another meaning"""


class DraftView(DraftSummary):
    """A draft with its answers."""

    form: dict[str, Any]
    left_over: dict[str, Any]
    """answers to an older form that do not hold in this one as a whole"""
    sources: dict[str, Annotated[str, Source]]
    """field -> the source of its answer. Answers that a person has typed or changed are not listed"""
    is_lost: bool
    """true if the saved answers can no longer be read, so that the form is empty"""
    newer: NewerVersion | None


class DraftConflict(TypedDict):
    """An answer that was not saved, because another one was saved concurrently."""

    field: str
    """the key of a field, a cell or a row"""
    stands: Any
    """the value that is saved"""
    refused: Any
    """the value that you sent and that was not saved. To save it, send it again with the new `base`"""
    channel: str
    """the channel through which the saved value came"""


class SavedDraft(DraftSummary):
    """The response of `save_draft` and `begin_draft`."""

    form: dict[str, Any]
    sources: dict[str, Annotated[str, Source]]
    """field -> the source of its answer. Answers that a person has typed or changed are not listed"""
    conflicts: list[DraftConflict]
    changed: dict[str, Any]
    """everything that was changed since `base`, by you or others, cell by cell"""


class EarlierAnswer(TypedDict):
    """An answer that a newer form has not taken over. `field` is the schema of the question to which it was given."""

    key: str
    field: dict[str, Any]
    value: Any


class DraftFile(TypedDict):
    """Everything that the pages of a filing show: the response of `get_draft`."""

    draft: DraftView
    for_whom: NotRequired[DraftForWhom | None]
    begun_from: NotRequired[BegunFrom | None]
    is_new_to_member: NotRequired[bool]
    earlier_answers: NotRequired[list[EarlierAnswer]]
    item: dict[str, Any]
    is_instant: NotRequired[bool]
    """whether the filing may be approved automatically"""
    foreign_accounts: NotRequired[list[str]]
    """for an offer: the fields with a bank account that somebody else may have entered"""
    documents: DocumentsView
    waivers: dict[str, str]
    faults: list[Fault]
    registers: list[dict[str, Any]]
    hindrances: list[dict[str, Any]]
    costs: list[dict[str, Any]]
    existing: Sequence[dict[str, Any]]
    repeats: list[dict[str, Any]]
    may_accept: bool
    needs_verified_identity: NotRequired[bool]


class FiledAsCase(TypedDict):
    is_joint: Literal[False]
    case: CaseView


class FiledAsJointCase(TypedDict):
    is_joint: Literal[True]
    case: dict[str, Any]


FiledDraft = FiledAsCase | FiledAsJointCase
"""What a draft has become."""

"""What `cases` responds to those who review a change to a service item, or read its versions."""

from typing import Any, Final, NotRequired, TypedDict

from chassis.domain.responses.item_editing import ItemDraft, Problem
from onehall.contracts.automatic_approval import Rehearsal

MAX_REASON: Final = 500
MAX_DAYS_AHEAD: Final = 366

Description = dict[str, Any]
Names = dict[str, dict[str, str]]
"""The names of the items and kinds of documents that descriptions refer to, by code."""


class Comparison(TypedDict):
    """`before` is empty for a new item."""

    before: Description
    after: Description


class ChangedGuide(Comparison):
    digest: str


class Impact(TypedDict):
    """`outcomes` counts what the `replayed` applications would have met."""

    open_cases: int
    begun_forms: int
    replayed: int
    outcomes: dict[str, int]
    automatic: NotRequired[Rehearsal]


class ChangedQuestion(TypedDict):
    """`keys` is the question's path in the source, and is empty if no page edits it."""

    title: dict[str, str]
    keys: list[str]


class ChangedAnswers(TypedDict):
    """What becomes of answers. `reworded` has the old and the new text of each new declaration, and `bundles` the names
    of all open bundles that the item is a part of."""

    asked_again: list[ChangedQuestion]
    reworded: list[list[str]]
    bundles: list[dict[str, str]]


class ScheduledChange(TypedDict):
    """An approved change that waits for its day. It `is_stopped` if it has failed, or was returned or taken back."""

    revision: int
    publish_on: str
    is_stopped: bool
    reason: str
    problems: list[Problem]
    items: list[Comparison]
    removed_regions: list[str]
    actions: list[str]


class ItemReview(TypedDict):
    """`items` has what publishing would change, and `meanwhile` what was published otherwise since the draft began.
    `ended` says how the last review of this draft ended: `returned` with a `reason`, or `failed`. `companions` names
    the services that are published with it, and `awaited` the departments that have yet to agree. `needs_signer`
    says that the change lets the service be decided without the signature that its office requires."""

    draft: ItemDraft
    name: dict[str, str] | str
    may_edit: bool
    actions: list[str]
    problems: list[Problem]
    items: list[Comparison]
    meanwhile: list[Comparison]
    guide: ChangedGuide | None
    names: Names
    impact: Impact | None
    answers: ChangedAnswers
    publish_on: str
    ended: str
    reason: str
    companions: list[dict[str, str] | str]
    awaited: list[str]
    scheduled: NotRequired[list[ScheduledChange]]
    removed_regions: NotRequired[list[str]]
    bookings: NotRequired[int]
    needs_signer: NotRequired[bool]


class ItemVersion(Comparison):
    published_at: str
    origin: str


class ItemVersions(TypedDict):
    """`versions` are those of `item`, the newest first. `older` is the cursor of the next page."""

    draft: ItemDraft
    item: str
    published: int
    versions: list[ItemVersion]
    older: int | None
    names: Names
    is_withdrawn: bool
    may_withdraw: bool
    bookings: NotRequired[int]

"""The schemas of drafts."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Any, Literal
from uuid import UUID

from pydantic import BaseModel, Field

from gateway.api.schemas import Body, Code, Form, LanguageText
from onehall.contracts.actors import CHANNELS

Revision = Annotated[int, Field(ge=0, le=2**31 - 1)]
SaveId = Annotated[str, Field(pattern=r"^[A-Za-z0-9_-]{1,64}(\.[0-9]{1,15})?$")]

Sources = Annotated[
    dict[str, Literal["account", "register", "certificate", "case"]],
    Field(description="field -> the source of its answer. Answers that a person has typed or changed are not listed"),
]


class KnownAnswers(BaseModel):
    answers: dict[str, Any] = Field(description="field of the form -> its value, in the format of the form")
    sources: Sources


class DraftBeginning(Body):
    item: Code
    form: Form = Field(
        default_factory=dict, description="the answers as they were typed. They may still be incomplete or wrong"
    )
    prefill: bool = Field(
        default=False,
        description="fill in everything that the platform knows, as in `/items/{code}/known-answers`. Answers in `form`"
        " take precedence",
    )


class DraftSaving(Body):
    changes: Form = Field(
        description="field -> its new value as it was typed. Null empties the field. A repeating group takes an"
        " array, or single changes: `holders-k3-capital` is a cell, and `holders-k3` a row (true adds, null removes)"
    )
    base: Revision | None = Field(
        default=None,
        description="the revision that you changed. Changes that others have saved since are kept. If both changed the"
        " same field, the value that was saved first stays, and `conflicts` names the field",
    )
    save: SaveId | None = Field(
        default=None,
        description="an id of this save: a random text of yours for the form that somebody has open, a dot, and a"
        " number that rises with each save of this form, such as `k3Jx9.7`. With it, you may repeat a save whose"
        " response was lost, a later save replaces an earlier one, and `conflicts` only has what was changed elsewhere",
    )


class DraftSubmission(Body):
    """The consents and declarations that belong to the filing."""

    consents: list[Code] | None = Field(
        default=None,
        max_length=20,
        description="documents that the platform may get from their issuers, as in `POST /cases`",
    )
    declarations: list[Code] | None = Field(
        default=None, max_length=30, description="documents that the applicant declares instead of handing them in"
    )


class NewerForm(BaseModel):
    version: int
    fits: list[str]
    left_over: list[str] = Field(description="answered fields that the newer form lacks, or asks with another meaning")


class ListedDraft(BaseModel):
    id: UUID
    item: str
    item_name: LanguageText
    item_version: int
    revision: int
    channel: Literal[CHANNELS]  # type: ignore[valid-type]
    created_at: datetime
    updated_at: datetime
    expires_at: datetime
    filed_as: str | None = Field(
        description="the newest case, or joint case, that the applicant has filed for this item since the draft was"
        " begun. Say so before they continue: the draft may be forgotten, or for somebody else, such as another child"
    )
    named: str | None = Field(
        default=None, description="in lists: whom or what the application is about, if that was answered already"
    )
    is_outdated: bool = Field(description="whether a newer version of the item is published")
    is_withdrawn: bool | None = Field(
        default=None, description="whether its item was closed or withdrawn. Then it can be neither renewed nor filed"
    )


class DraftList(BaseModel):
    items: list[ListedDraft]
    next: str | None


class Draft(ListedDraft):
    form: dict[str, Any]
    left_over: dict[str, Any] = Field(description="answers to an older form that do not hold in this one as a whole")
    sources: Sources
    is_lost: bool = Field(description="true if the saved answers can no longer be read, so that the form is empty")
    newer: NewerForm | None


class DraftConflict(BaseModel):
    field: str = Field(description="the key of a field, a cell or a row")
    stands: Any = Field(description="the value that is saved")
    refused: Any = Field(
        description="the value that you sent and that was not saved. To save it, send it again with the new `base`"
    )
    channel: str = Field(description="the channel through which the saved value came")


class SavedDraft(ListedDraft):
    form: dict[str, Any]
    sources: Sources
    conflicts: list[DraftConflict]
    changed: dict[str, Any] = Field(
        description="everything that was changed since `base`, by you or others, cell by cell"
    )

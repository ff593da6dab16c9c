"""The schemas of drafts."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from chassis.domain.filing_options import FilingOptions
from chassis.domain.responses import drafts as responses
from gateway.api.cases.for_whom_schemas import FOR_WHOM, NewForWhom, dump_for_whom
from gateway.api.lazy_model import LazyModel
from gateway.api.response_models import describes
from gateway.api.schemas import Body, Code, Form

Revision = Annotated[int, Field(ge=0, le=2**31 - 1)]
SaveId = Annotated[str, Field(pattern=r"^[A-Za-z0-9_-]{1,64}(\.[0-9]{1,15})?$")]


@describes(responses.KnownAnswers)
class KnownAnswers(LazyModel): ...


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
    confirmations: list[Code] | None = Field(
        default=None,
        max_length=50,
        description="forms whose `statement` the person has confirmed, as in `POST /cases`. It needs `revision`",
    )
    revision: int | None = Field(
        default=None, ge=0, description="the revision that the person has read. A newer draft is not filed"
    )
    for_whom: NewForWhom | None = Field(default=None, description=FOR_WHOM)
    wants_officer: bool = Field(
        default=False, description="true if the applicant wants an officer to decide, and no automatic approval"
    )

    def to_options(self) -> FilingOptions:
        return FilingOptions(
            revision=self.revision,
            consents=self.consents,
            declarations=self.declarations,
            confirmations=self.confirmations,
            wants_officer=self.wants_officer,
            for_whom=dump_for_whom(self.for_whom),
        )


@describes(responses.NewerVersion)
class NewerForm(LazyModel): ...


@describes(responses.DraftSummary, responses.DraftRow)
class ListedDraft(LazyModel): ...


@describes(responses.DraftList)
class DraftList(LazyModel): ...


@describes(responses.DraftView)
class Draft(ListedDraft): ...


@describes(responses.DraftConflict)
class DraftConflict(LazyModel): ...


@describes(responses.SavedDraft)
class SavedDraft(ListedDraft): ...

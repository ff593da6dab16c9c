"""The schemas of a result's draft."""

from __future__ import annotations

from pydantic import Field

from chassis.domain.responses import result_drafts
from gateway.api.lazy_model import LazyModel
from gateway.api.response_models import describes
from gateway.api.results.result_schemas import AnnexTable, StatedField


@describes(result_drafts.AskedEntries)
class AskedEntries(LazyModel):
    """Which members of `result` an approval takes. `no`: it is refused. `folded` and `open`: it is optional, and seldom
    or often needed. `required`: send it, or `no_sum` or `concerns_nobody` instead. `named`: it must have a person."""


@describes(result_drafts.DraftPayment)
class DraftPayment(LazyModel): ...


@describes(result_drafts.DraftPerson)
class DraftPerson(LazyModel): ...


@describes(result_drafts.ProposedEntries)
class ProposedEntries(LazyModel):
    """What the result states for each member that the approval's `result` leaves out."""


@describes(result_drafts.DraftBalance)
class DraftBalance(LazyModel):
    """The balance in the applicant's record, in yuan."""


@describes(result_drafts.DraftSubject)
class DraftSubject(LazyModel):
    """The line that says what a result is about, such as a site, a product or a flat."""


@describes(result_drafts.DraftAccount)
class DraftAccount(LazyModel): ...


@describes(result_drafts.EditableValue)
class EditableValue(LazyModel): ...


@describes(result_drafts.ResultDraft)
class ResultDraft(LazyModel):
    """The document that an approval would issue now, without what the office has yet to enter."""

    fields: list[StatedField] = Field(description="its rows. The names of its `particulars` begin with a colon")
    annex: list[AnnexTable]
    photo: str | None = Field(None, description="the id of the file that is printed on it, if it has a photo")
    before: list[StatedField] = Field(description="the rows of the licence that it replaces")
    unstated: list[StatedField] = Field(description="the answers of a change or renewal that it does not state")

"""The schemas of internal notes."""

from __future__ import annotations

from pydantic import Field

from chassis.domain.responses import casework
from gateway.api.cases.official_schemas import OFFICIAL, Official
from gateway.api.lazy_model import LazyModel
from gateway.api.response_models import describes
from gateway.api.schemas import Body, Note


class CaseNoteWriting(Body):
    text: Note
    official: Official | None = Field(default=None, description=OFFICIAL)


@describes(casework.CaseNote)
class CaseNote(LazyModel): ...


@describes(casework.CaseNotes)
class CaseNotes(LazyModel): ...

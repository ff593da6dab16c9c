"""The schemas of internal notes."""

from __future__ import annotations

from datetime import datetime

from pydantic import Field

from gateway.api.cases.official_schemas import OFFICIAL, Official
from gateway.api.lazy_model import LazyModel
from gateway.api.schemas import Body, Note


class CaseNoteWriting(Body):
    text: Note
    official: Official | None = Field(default=None, description=OFFICIAL)


class CaseNote(LazyModel):
    at: datetime
    role: str = Field(description="the role of whoever has written it")
    department: str | None
    text: str
    is_mine: bool = Field(description="whether you have written it; true for a system if it was one of its officials")
    name: str | None = Field(description="the colleague's name, if it is somebody of your own department")


class CaseNotes(LazyModel):
    items: list[CaseNote]

"""The schemas of a department's standard texts."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Literal
from uuid import UUID

from pydantic import Field

from chassis.domain.responses import LanguageText
from gateway.api.lazy_model import LazyModel
from gateway.api.schemas import Body, Code, Language, Note, Text

TextUse = Literal["correction", "approval", "refusal", "answer"]


class StandardTextWords(Body):
    title: Annotated[Text, Field(max_length=100)] = Field(description="the title, by which officers choose the text")
    text: Note = Field(description="the text that people get")


StandardTextLanguages = Annotated[
    dict[Language, StandardTextWords],
    Field(
        min_length=1,
        description="the text in each language that the department needs. Applicants get their own language. If the"
        " officer reads another one, the text in that language is added below",
    ),
]


class StandardTextWriting(Body):
    texts: StandardTextLanguages
    item: Code | None = Field(default=None, description="the service item that the text is for; null if for all")
    used_for: TextUse | None = Field(
        default=None, description="`answer`: for answers to messages to the department; null: for everything"
    )


class StandardText(LazyModel):
    id: UUID
    texts: dict[Language, StandardTextWords]
    item: str | None
    item_name: LanguageText | None
    used_for: TextUse | None
    revision: int
    changed_at: datetime
    changed_by: str | None = Field(description="the name of the person who changed it last, if it is known")


class StandardTextList(LazyModel):
    items: list[StandardText]
    next: str | None
    may_write: bool = Field(description="whether the caller may add, change and remove them")

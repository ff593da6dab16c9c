"""The schemas of a department's standard texts."""

from __future__ import annotations

from typing import Annotated, Literal

from pydantic import Field

from chassis.domain.responses import casework
from gateway.api.lazy_model import LazyModel
from gateway.api.response_models import describes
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


@describes(casework.StandardText)
class StandardText(LazyModel):
    texts: dict[Language, StandardTextWords]
    used_for: TextUse | None


@describes(casework.StandardTextList)
class StandardTextList(LazyModel): ...

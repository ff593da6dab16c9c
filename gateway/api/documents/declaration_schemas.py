"""The schemas of declarations: what an applicant declares instead of proving it, and the result of the check."""

from __future__ import annotations

from datetime import datetime
from typing import Literal

from pydantic import Field

from chassis.domain.responses import LanguageText
from gateway.api.lazy_model import LazyModel
from gateway.api.schemas import Body, Code, Note


class Declaring(Body):
    declarations: list[Code] = Field(
        max_length=30, description="codes of documents. The applicant has read the item's `declaration` of each one"
    )


class DeclarationCheck(Body):
    outcome: Literal["confirmed", "untrue"]
    note: Note | None = Field(default=None, description="with `untrue`: what is not true. The applicant can read this")


class Declared(LazyModel):
    document: str
    words: LanguageText = Field(description="what the applicant has declared")
    at: datetime
    actor: str
    channel: str
    hall: str | None
    is_demanded: bool = Field(description="whether staff have asked for the document itself since then")
    is_handed_in: bool

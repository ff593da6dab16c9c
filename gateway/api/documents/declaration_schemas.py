"""The schemas of declarations: what an applicant declares instead of proving it, and the result of the check."""

from __future__ import annotations

from typing import Literal

from pydantic import Field

from chassis.domain.responses import documents
from gateway.api.lazy_model import LazyModel
from gateway.api.response_models import describes
from gateway.api.schemas import Body, Code, Note


class Declaring(Body):
    declarations: list[Code] = Field(
        max_length=30, description="codes of documents. The applicant has read the item's `declaration` of each one"
    )


class DeclarationCheck(Body):
    outcome: Literal["confirmed", "untrue"]
    note: Note | None = Field(default=None, description="with `untrue`: what is not true. The applicant can read this")


@describes(documents.DeclarationView)
class Declared(LazyModel): ...

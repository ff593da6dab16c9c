"""The schemas for proving that a citizen is at the counter."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from gateway.api.lazy_model import LazyModel
from gateway.api.person_id_schemas import IdentityDocument
from gateway.api.schemas import Body, Text


class CardReading(Body):
    id_number: Annotated[Text, Field(min_length=1, max_length=40, description="the number as the card reader gives it")]


class DocumentReading(Body):
    document: IdentityDocument


class NewPerson(Body):
    id_number: Annotated[Text, Field(min_length=1, max_length=40, description="the number on the card")] | None = None
    document: IdentityDocument | None = Field(default=None, description="instead of `id_number`")
    name: Annotated[Text, Field(min_length=1, max_length=100, description="the name on the card")]


class CodeReading(Body):
    challenge: Annotated[Text, Field(min_length=1, max_length=100)]
    code: Annotated[Text, Field(min_length=1, max_length=20, description="the code as the citizen reads it out")]


class CodeSending(Body):
    phone: Annotated[Text, Field(min_length=1, max_length=40)]


class CodeSent(LazyModel):
    challenge: str


class PresenceProof(LazyModel):
    presence_token: str
    expires_in: int = Field(description="the seconds for which the token is valid")
    name: str = Field(description="masked", examples=["陈*明"])

"""The schemas for raising the level of identity assurance."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from gateway.api.lazy_model import LazyModel
from gateway.api.person_id_schemas import IdentityDocument
from gateway.api.schemas import Body, Text


class CardSeen(Body):
    username: Annotated[
        Text,
        Field(
            min_length=1,
            max_length=254,
            description="the user name that the person gives; or their confirmed phone number, email address or ID"
            " number",
        ),
    ]
    id_number: Annotated[Text, Field(min_length=1, max_length=40, description="on the card")] | None = None
    document: IdentityDocument | None = Field(default=None, description="instead of `id_number`")
    former: IdentityDocument | None = Field(
        default=None,
        description="the document that was confirmed before, if `document` is new, such as a renewed passport",
    )
    name: (
        Annotated[
            Text,
            Field(
                min_length=1,
                max_length=100,
                description="on the card. Needed, and compared with the account's name",
            ),
        ]
        | None
    ) = None
    rename: bool = Field(
        default=False,
        description="if the account has the document's number, or you serve its owner, `name` replaces a different"
        " name, and the owner is notified. Without it, a different name is refused",
    )


class AssuranceRaised(LazyModel):
    name: str = Field(description="masked", examples=["陈*明"])
    level: int = Field(description="3, or 2 if the citizen has not read out a code from the account's phone")
    joined: bool = Field(
        default=False, description="whether an account from a counter or an external login was merged into this one"
    )
    renamed: bool = Field(default=False, description="whether the name on the card has replaced the account's")

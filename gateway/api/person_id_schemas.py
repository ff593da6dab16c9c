"""How an API client names a person: by an ID number, another identity document or a phone number."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from gateway.api.schemas import Body, Text
from onehall.contracts import identity_documents
from onehall.contracts.errors import Fault, InvalidInput


class IdentityDocument(Body):
    """The identity document of a person without a citizen ID number."""

    kind: identity_documents.Kind
    number: Annotated[Text, Field(min_length=1, max_length=40, description="the number on the document")]
    country: Annotated[Text, Field(max_length=3, examples=["DEU"])] | None = Field(
        default=None, description="the country that issued a passport, as three letters (ISO 3166-1)"
    )


class PersonSearch(Body):
    """The number by which to search for a person. Send exactly one of these members."""

    id_number: Annotated[Text, Field(min_length=1, max_length=40, description="the number on the card")] | None = None
    document: IdentityDocument | None = None
    phone: Annotated[Text, Field(min_length=1, max_length=40)] | None = None


def number_of(id_number: str | None, document: IdentityDocument | None, prefix: str = "", pointer: str = "") -> str:
    """Return the text by which the services know a person: the ID number, or the kind and number of another identity
    document.

    Raise `InvalidInput` unless exactly one of the two arguments is given, or if such a document cannot have this
    number. The error names the field of the request. If that field has a prefix, as in `guardian_id_number`, pass the
    prefix as `prefix`. If the two are members of another object, `pointer` is its JSON pointer.
    """
    if document is None:
        if id_number is None:
            raise InvalidInput([Fault(pointer=f"{pointer}/{prefix}id_number", rule="required", value=True)])
        return id_number
    if id_number is not None:
        raise InvalidInput([Fault(pointer=f"{pointer}/{prefix}document", rule="not", value=f"{prefix}id_number")])
    text = identity_documents.spelled(document.kind, document.number, document.country)
    if text is None:
        raise InvalidInput([Fault(pointer=f"{pointer}/{prefix}document/number", rule="format", value=document.kind)])
    return text

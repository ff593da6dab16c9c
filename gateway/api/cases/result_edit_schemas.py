"""The schemas of an approval's member `result`."""

from __future__ import annotations

from typing import Annotated, Literal

from pydantic import Field

from chassis.domain.responses.result_drafts import MAX_LINE, MAX_NAME
from gateway.api.schemas import Body, Code, Form, Text

_Short = Annotated[Text, Field(max_length=MAX_NAME)]


class EnteredPayment(Body):
    amount: _Short | None = Field(default=None, description="in yuan", examples=["3200.00"])
    period: Literal["once", "monthly", "quarterly", "yearly"] | None = Field(
        default=None, description="needed with `amount`"
    )
    first_month: _Short | None = Field(default=None, examples=["2027-01"])
    last_month: _Short | None = None


class EnteredPerson(Body):
    name: _Short | None = None
    id_number: _Short | None = None


class ResultEdits(Body):
    """A member that is left out keeps what the draft proposes. An empty text or object clears it."""

    digest: _Short = Field(description="that of the draft which the officer has seen")
    values: Form | None = Field(
        default=None, description="new values for the draft's `editable` rows; null removes one"
    )
    emptied: list[Code] | None = Field(
        default=None, max_length=100, description="the granted fields whose values a successor is not to keep"
    )
    granted_line: Annotated[Text, Field(max_length=MAX_LINE)] | None = Field(
        default=None, description="one line on what is granted"
    )
    payment: EnteredPayment | None = None
    no_sum: bool | None = Field(default=None, description="the result of a payment states no amount")
    concerned: EnteredPerson | None = Field(default=None, description="whom it concerns besides its addressee")
    concerns_nobody: bool | None = None
    valid_until: _Short | None = Field(default=None, description="its last day", examples=["2027-12-31"])
    checked: bool | None = Field(default=None, description="the officer has compared the draft with the application")

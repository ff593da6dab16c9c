"""The schemas for departments' own systems, which act in the names of their officials."""

from __future__ import annotations

from typing import Annotated, Final

from pydantic import Field

from gateway.api.schemas import Body, Text
from onehall.contracts.actors import WORK_SCOPE

OFFICIAL: Final = (
    f"for a department's own system (scope `{WORK_SCOPE}`), which has to send it: the official who has done this there."
    " The system may then do what an officer may, on the cases that are assigned to it. For any other case the answer"
    " is 403"
)
CONFIRMED_BY: Final = (
    "with `official`: a second official, with another `id`, who has confirmed this. It is needed to take back what an"
    " approval has given"
)


class Official(Body):
    """Somebody who works with a department's own system, and has no account here."""

    id: Annotated[Text, Field(min_length=1, max_length=40)] = Field(
        examples=["8017"],
        description="the staff number, of letters, digits, `.`, `-` and `_`. Events name it, so ID numbers and phone"
        " numbers are refused",
    )
    name: Annotated[Text, Field(min_length=1, max_length=60)] = Field(
        examples=["欧阳明"], description="the name, which colleagues in the department read in the history"
    )

"""The schemas of the member `for_whom`."""

from __future__ import annotations

from typing import Annotated, Any, Final

from pydantic import Field

from chassis.domain.responses import for_whom as responses
from gateway.api.lazy_model import LazyModel
from gateway.api.response_models import describes
from gateway.api.schemas import Body, Text

FOR_WHOM: Final = "for whom the application is made. Without it, that is unknown"

_Line = Annotated[Text, Field(min_length=1, max_length=100)]


class NewNamedPerson(Body):
    name: _Line
    id_number: _Line | None = None


class NewNamedAccount(Body):
    number: _Line = Field(description="10 to 25 digits")
    holder: _Line
    bank: _Line | None = None


class NewForWhom(Body):
    relation: responses.RelationName | None = Field(
        default=None, description="`child` includes a ward. A company sends `self`, `employee` or `deceased`"
    )
    person: NewNamedPerson | None = Field(
        default=None,
        description="the other person, if the form's name and ID number are not theirs: somebody who has died, a child"
        " without an ID number, or an employee where the form asks for the handler",
    )
    account: NewNamedAccount | None = Field(
        default=None,
        description="only for a service that may pay, and whose form asks for no account. The benefits of the"
        " ready-made forms require it",
    )


def dump_for_whom(for_whom: NewForWhom | None) -> dict[str, Any] | None:
    return for_whom.model_dump(exclude_none=True) if for_whom else None


@describes(responses.NamedPersonView)
class NamedPerson(LazyModel): ...


@describes(responses.NamedAccountView)
class NamedAccount(LazyModel): ...


@describes(responses.ForWhomView)
class ForWhom(LazyModel): ...

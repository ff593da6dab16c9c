"""For whom an application is made, and what pages ask about it."""

from typing import Annotated, Literal, NotRequired, TypedDict

from onehall.contracts.errors import Fault

RelationName = Literal["self", "child", "adult", "deceased", "employee"]


class NamedPersonView(TypedDict):
    """Somebody whom the form's own questions do not name."""

    name: str
    id_number: NotRequired[str]


class NamedAccountView(TypedDict):
    """Where a service without a bank question is to pay."""

    number: str
    holder: NotRequired[str]
    bank: NotRequired[str]


class ForWhomView(TypedDict):
    """What the applicant has said. Nobody has verified it."""

    relation: NotRequired[Annotated[str, RelationName]]
    person: NotRequired[NamedPersonView]
    account: NotRequired[NamedAccountView]


class ForWhomQuestion(TypedDict):
    """What a page adds to a form. `choices` are keys of `chassis.domain.for_whom.CHOICES`, and may be none."""

    choices: list[str]
    has_account: bool
    requires_account: NotRequired[bool]
    outdated: NotRequired[dict[str, list[str]]]
    """In a correction: for each other choice, the fields whose filed answers are about the wrong person then."""


class DraftForWhom(TypedDict):
    """The question of a draft, with what was typed so far."""

    question: ForWhomQuestion
    answers: dict[str, str]
    faults: list[Fault]

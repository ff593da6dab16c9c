"""A person's own cases and to-dos: on the home page, in "my cases", and at a counter."""

from typing import NotRequired, TypedDict, final

from chassis.domain.responses import LanguageText
from chassis.domain.responses.bookings import OwnBooking
from chassis.domain.responses.cases import DueView, FirstCases, RepeatView
from chassis.domain.responses.external_cases import ExternalCaseRow, FirstExternalCases
from chassis.domain.responses.items import NamedItem
from chassis.domain.responses.tasks import CompanyTasks, Todo


class Recommendation(NamedItem):
    """An item that the home page offers, because of the person's `age` or `after` the approval of another item."""

    why: str
    age: NotRequired[int]
    after_name: NotRequired[LanguageText]


class Overview(TypedDict):
    """The response of `get_overview`."""

    waiting: list[Todo]
    under_way: FirstCases
    offers: list[Recommendation]
    external: NotRequired[FirstExternalCases]
    """The reported cases whose site waits for the person."""
    has_offer_lists: NotRequired[bool]
    """Whether any department has a running list. It says nothing about the reader."""
    bookings: NotRequired[list[OwnBooking]]
    companies: NotRequired[CompanyTasks]
    family: NotRequired[list[Todo]]


class HeldCertificate(TypedDict):
    case: str
    number: str
    name: dict[str, str]
    valid_until: str | None


class CasesByState(TypedDict):
    """The response of `list_by_state`."""

    waiting: list[Todo]
    under_way: FirstCases
    done: FirstCases
    external: NotRequired[FirstExternalCases]
    has_more_ready: NotRequired[bool]
    companies: NotRequired[CompanyTasks]
    certificates: NotRequired[list[HeldCertificate]]
    family: NotRequired[list[Todo]]


class CaseName(TypedDict):
    item_name: LanguageText
    named: str | None
    """Whom the case is about."""


class LinkOwner(TypedDict):
    """The response of `get_link_owner`."""

    account: str
    mandate: str | None
    """The id of the mandate that covers the link. None if the owner is the actor or one of their companies."""


class MandateTarget(TypedDict):
    """The fields of `authorization.Target`, which an agent's mandate has to cover."""

    applicant: str
    item: str
    number: str
    joint: str | None
    joint_item: str | None


class PaperAtCounter(TypedDict):
    """A document that the clerk needs for a step. A requested one has staff's `reason` and `text`."""

    code: str
    name: LanguageText | str
    """Its code, if the item does not know it."""
    reason: NotRequired[str | None]
    text: NotRequired[str | None]


@final
class CaseAtCounter(NamedItem):
    next: str
    """A step that the clerk may do in their own name. The action itself checks that again."""
    number: str
    named: str | None
    status: str
    on: str | None
    papers: list[PaperAtCounter]
    due: NotRequired[DueView]
    note: NotRequired[str | None]
    """What staff have written with their request."""
    can_print: NotRequired[bool]
    """A result may have to be printed before it is handed over."""
    paper_state: NotRequired[str]
    """Why a paper cannot be handed over here."""
    repeats: NotRequired[list[RepeatView]]
    step: NotRequired[LanguageText]
    """A step of the person that the clerk can confirm for them, in the version `sequence` of the case."""
    sequence: NotRequired[int]
    is_visit: NotRequired[bool]
    step_with_files: NotRequired[str | None]


class TodoAtCounter(Todo):
    """A draft or an offer."""

    next: str


@final
class ExternalAtCounter(ExternalCaseRow):
    next: str
    named: None


type CounterEntry = CaseAtCounter | TodoAtCounter | ExternalAtCounter

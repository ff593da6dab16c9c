"""The services with what their results do, as proposed or confirmed."""

from typing import Final, Literal, NotRequired, TypedDict, get_args

FamilyState = Literal["proposed", "unknown", "confirmed"]
FAMILY_STATES: Final[tuple[FamilyState, ...]] = get_args(FamilyState)
EFFECTS: Final = ("issues", "replaces", "renews", "ends", "pays", "answers", "acknowledges", "decides")
WITHOUT_DOCUMENT: Final = frozenset({"pays", "answers", "acknowledges", "decides"})
HOLDERS: Final = ("person", "company", "either")
"""Who may hold a type of licence that a city has added."""


class FamilyMember(TypedDict):
    """One service in all regions in which it has the same link or proposal. The `id` changes with that."""

    id: str
    name: str
    items: list[str]
    situations: dict[str, str]
    effects: dict[str, str]
    """By the situation's code, or under the empty code for the whole service."""
    translations: dict[str, dict[str, str]]
    """The name and the situations' names in all languages, by their Chinese text."""
    once_per: NotRequired[str]
    """What a payment is made only once for, as confirmed or proposed. It is empty if nobody has said it."""
    benefit: NotRequired[str]


class Family(TypedDict):
    """A department's services for one type. Payments and plain decisions have neither `type` nor `new_type`."""

    department: dict[str, str]
    type: str
    new_type: str
    ending: str
    """`answers` for enquiries, `acknowledges` for reports, and otherwise empty."""
    record_type: str
    is_printed: bool
    can_be_printed: bool
    held_by: str | None
    """One of `HOLDERS`, or empty if nobody has said it. None unless the type is the city's own."""
    is_unlimited: bool
    is_handed_back: bool
    members: list[FamilyMember]


class FamilyList(TypedDict):
    families: list[Family]
    counts: dict[FamilyState, int]
    types: dict[str, dict[str, str]]
    record_types: dict[str, dict[str, str]]
    page: int
    pages: int
    outdated: int


class MemberDetail(TypedDict):
    family: Family
    record_types: dict[str, dict[str, str]]
    types: dict[str, dict[str, str]]


class FamilyChanges(TypedDict, total=False):
    """What is confirmed otherwise than proposed. The name in `new_type` wins over `type`."""

    type: str
    new_type: str
    record_type: str
    effects: dict[str, str]
    is_unlimited: bool
    is_handed_back: bool
    is_printed: bool
    held_by: str
    """A type of the city's own needs it once."""
    once_per: dict[str, str]
    """By the member's id. If this key is sent, each member that pays needs an entry."""
    benefit: str


WITHOUT_APPROVAL: Final = frozenset({"answers", "acknowledges"})
"""Such a case is stored as approved, but people read that it was answered or received."""
ONCE_PER: Final = ("person", "death", "invoice", "period")
"""What a service may pay only once."""

"""What responses about filings and cases say of a service item: its name, its fee, and whom to contact."""

from typing import Literal, NotRequired, TypedDict

from chassis.domain.responses import LanguageText


class NamedItem(TypedDict):
    item: str
    item_name: LanguageText


class ItemLink(TypedDict):
    code: str
    name: LanguageText


class FamilyService(TypedDict):
    code: str
    name: dict[str, str]
    effect: str
    situation: str | None
    is_online: bool


class Fee(TypedDict):
    amount: str
    text: LanguageText
    per: NotRequired[Literal["once", "month", "year", "piece"]]


class Cost(TypedDict):
    """The fee of an item, or of one part of a joint item."""

    item: str
    name: LanguageText
    fee: Fee | None
    """None if nobody has published it."""
    fee_note: LanguageText | None
    """What the guide says about a fee without an amount."""
    is_chosen: bool
    """Whether the answers include this part."""
    is_optional: bool
    """Whether the part depends on the answers at all."""


class ContactView(TypedDict):
    address: LanguageText | None
    phone: str | None
    hours: LanguageText | None
    """the opening hours, in words"""


class HallContact(ContactView):
    code: str
    name: LanguageText


class Contacts(TypedDict):
    office: ContactView
    """the department in the item's region"""
    halls: list[HallContact]
    """the halls of that region, the nearest first"""

"""The page on which people confirm their offers."""

from typing import NotRequired, TypedDict

from chassis.domain.responses.for_whom import ForWhomQuestion
from chassis.domain.responses.offers import OwnOffers
from chassis.domain.responses.open_data import Answers, ItemDescription


class OfferForm(TypedDict):
    """What a confirmation would file. `fingerprint` names the offer as it is shown, and is sent with the filing."""

    item: ItemDescription
    fingerprint: str
    is_instant: bool
    draft: str | None
    for_whom: NotRequired[ForWhomQuestion | None]
    answers: Answers
    sources: dict[str, str]
    foreign_accounts: list[str]
    """the fields with a bank account that somebody else may have entered"""


class OfferPage(OwnOffers):
    """The response of `get_offer_page`."""

    form: OfferForm | None
    """for the first offer, unless it needs the pages of an application"""

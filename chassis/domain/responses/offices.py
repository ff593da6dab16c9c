"""Who has a case. `services.cases.city.cross_region.offices` decides it."""

from typing import TypedDict

from chassis.domain.responses import LanguageText


class Office(TypedDict):
    """A department in one region."""

    department: str
    region: str
    name: LanguageText
    """its full name. It says the region if that is not the item's own, because every district has a 民政局"""


class CaseOffices(TypedDict):
    competent: Office
    """the office that decides the case"""
    helping: Office | None
    """another office that does the present step"""

"""Finds the authority in whose name something is decided and issued, with its full name in a region."""

from __future__ import annotations

from dataclasses import dataclass

from chassis.domain import department_codes, issuer_names
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.city.cross_region.city_directory import Places


@dataclass(frozen=True, slots=True)
class Issuer:
    """An authority as results name it. `name` is None if only its code is known.

    `official_code` is its code in official lists, and `seal` is the name that the seal service has for its official
    seal. Both come from the city's directory.
    """

    authority: str
    name: dict[str, str] | None
    official_code: str | None = None
    seal: str | None = None


def issuer_of(
    places: Places, catalogue: Catalogue, item: ServiceItem, region: str, department: str | None = None
) -> Issuer:
    """Return the authority for cases of this item in this region.

    `department` is the competent department of the case. If the case was transferred to another one than the item's
    own, that one decides in its own name.
    """
    is_own = department in (None, item.department)
    if department and "authority" in item.description:
        # a predecessor has issued in the name of the same authority
        is_own = is_own or places.successors.current(department, region, item.code) == item.department
    code = item.authority if is_own else str(department)
    known = catalogue.authority_name(item) if is_own else catalogue.department_name(code)
    # the process that gets seals may have no directory, and would print the code
    known = known or department_codes.name_of(code)
    office = places.issuers.get((code, region[:6]))
    if office is None:
        return Issuer(code, known)
    return Issuer(code, office.name or known, office.code, office.seal)


def name_on_results(
    places: Places, catalogue: Catalogue, item: ServiceItem, region: str, department: str
) -> dict[str, str]:
    """Return the name that a new result bears: the full name of the office, or else that of its department in the
    directory with the region, because every district has a 民政局. It is empty if only a code is known."""
    issuer = issuer_of(places, catalogue, item, region, department)
    return derive_name(places, issuer.authority, region) or issuer.name or {}


def derive_name(places: Places, authority: str, region: str) -> dict[str, str] | None:
    """Return the name that is made up for an office without a full name. Return None if its results bear a name that
    somebody has entered."""
    # a township has no offices of its own
    county = region[:6]
    office = places.issuers.get((authority, county))
    name = places.departments.get(authority)
    if name is None or (office and office.name):
        return None
    derived = issuer_names.with_region(name, places.name_of(county))
    return None if derived == name else derived


def shown_name(places: Places, catalogue: Catalogue, item: ServiceItem, region: str) -> dict[str, dict[str, str]]:
    """Return `{"department_name"}`, the name of the item's competent authority. The result is empty if the name is not
    known."""
    name = issuer_of(places, catalogue, item, region).name
    return {"department_name": name} if name else {}

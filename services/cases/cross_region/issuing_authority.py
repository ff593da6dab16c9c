"""Finds the authority in whose name something is decided and issued, with its full name in a region."""

from __future__ import annotations

from dataclasses import dataclass

from services.cases.catalogue.model import ServiceItem
from services.cases.cross_region.office_directory import Places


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


def issuer_of(places: Places, item: ServiceItem, region: str, department: str | None = None) -> Issuer:
    """Return the authority for cases of this item in this region.

    `department` is the competent department of the case. If the case was transferred to another one than the item's
    own, that one decides in its own name.
    """
    is_own = department in (None, item.department)
    code = item.authority if is_own else str(department)
    known = item.authority_name if is_own else None
    office = places.issuers.get((code, region[:6]))
    if office is None:
        return Issuer(code, known)
    return Issuer(code, office.name or known, office.code, office.seal)


def shown_name(places: Places, item: ServiceItem, region: str) -> dict[str, dict[str, str]]:
    """Return `{"department_name"}`, the name of the item's competent authority. The result is empty if the name is not
    known."""
    name = issuer_of(places, item, region).name
    return {"department_name": name} if name else {}

"""Finds the authority in whose name something is decided and issued, with its full name in a region."""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import Final

from chassis.domain import department_codes
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.city.cross_region.city_directory import Places

_NAMES_ITS_PLACE: Final = re.compile("(?:[\u4e00-\u9fff]{2,5}?)?[省市区县州旗盟](?![场政容域])")
"""How a name such as 临江市公安局 or 市公安局 begins. In 市场, 市政, 市容 and 区域 the character is no place."""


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
    office = places.issuers.get((issuer.authority, region[:6]))
    if issuer.name is None or (office and office.name) or issuer.authority not in places.departments:
        return issuer.name or {}
    # a township has no offices of its own
    return _with_region(issuer.name, places.name_of(region[:6]))


def _with_region(name: dict[str, str], region: dict[str, str]) -> dict[str, str]:
    own, place = name["zh-Hans"], region["zh-Hans"]
    found = _NAMES_ITS_PLACE.match(own)
    # 区民政局 in 江东区 is 江东区民政局
    overlap = 1 if found and found[0] == place[-1] else 0
    if place.isdigit() or own.startswith(place) or (found and not overlap):
        return name
    full = {each: region.get(each, place) + name.get(each, own)[overlap:] for each in ("zh-Hans", "zh-Hant")}
    english = name.get("en", own)
    return full | {"en": full["zh-Hans"] if english == own else f"{english}, {region.get('en', place)}"}


def shown_name(places: Places, catalogue: Catalogue, item: ServiceItem, region: str) -> dict[str, dict[str, str]]:
    """Return `{"department_name"}`, the name of the item's competent authority. The result is empty if the name is not
    known."""
    name = issuer_of(places, catalogue, item, region).name
    return {"department_name": name} if name else {}

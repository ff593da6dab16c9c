"""The list of service items: search, filters, pagination, and facets, the number of items that each further filter
would leave."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from chassis.domain.places import UNKNOWN
from chassis.domain.service_referrals import ServiceReferral
from chassis.util.pagination import decode, invalid_cursor, page, require_limit
from contracts.city import Directory, empty_directory
from contracts.errors import InvalidInput
from services.cases.catalogue.model import Catalogue, Filter, Search, ServiceItem
from services.cases.catalogue.search.hall_queries import halls_asked_for, names_a_hall
from services.cases.validation import field_error

MAX_QUERY_LENGTH = 200
MAX_REFERRALS = 2
AUDIENCES = ("individual", "organisation")
HALLS = ServiceReferral(
    code="halls",
    name={"zh-Hans": "政务大厅", "zh-Hant": "政務大廳", "en": "Service halls"},
    words=(),
    office=None,
    how={
        "zh-Hans": "查看大厅的地址、电话和办公时间，以及周末和节假日是否办公。",
        "zh-Hant": "查看大廳的地址、電話和辦公時間，以及週末和節假日是否辦公。",
        "en": "See the address, phone number and opening hours of each hall, also for weekends and holidays.",
    },
    contact=UNKNOWN,
    site=None,
    page=None,
)
"""The result of a search for a hall. It has no `page`, because earlier gateways and API clients know only two."""


def list_items(
    catalogue: Catalogue,
    q: str | None,
    filters: Filter,
    cursor: str | None,
    limit: int | None,
    with_facets: bool = False,
    directory: Directory | None = None,
) -> dict[str, Any]:
    """Return `{"items", "next", "total", "did_you_mean", "elsewhere", "uncertain"}`.

    `elsewhere` has referrals to services that other offices handle, if they match the search better than every item.
    Only the first page has them. In a search for a hall, the first has `halls`.
    `uncertain` says that even the first result only shares words with the search.
    `with_facets` adds `facets`: the number of items for each department, kind and audience, and of online items.
    It also adds `is_empty` if the platform offers no item at all.
    """
    size = require_limit(limit)
    if q is not None and len(q) > MAX_QUERY_LENGTH:
        raise InvalidInput([field_error("/q", "maxLength", MAX_QUERY_LENGTH)])
    after = decode(cursor, catalogue.__contains__)
    search, halls = _with_halls(catalogue.search(q), q or "", directory or empty_directory())
    found = [item for item in search.items if filters.matches(item)]
    begin = _behind(found, after) if after else 0

    def view(item: ServiceItem) -> dict[str, Any]:
        bundle, name = catalogue.bundle_of(item), catalogue.authority_name(item)
        return item.listed | ({"department_name": name} if name else {}) | ({"part_of": bundle} if bundle else {})

    listed = page(found[begin : begin + size + 1], size, key=lambda item: item.code, view=view)
    response = listed | {"total": len(found), "did_you_mean": search.meant if found else None}
    response["elsewhere"] = [] if cursor else [_referral_view(each) for each in search.referrals[:MAX_REFERRALS]]
    if halls is not None and not cursor:
        response["elsewhere"][0]["halls"] = halls
    response["uncertain"] = bool(q and q.strip()) and _is_uncertain(search, found)
    if with_facets and not search.items and not catalogue.search(None).items:
        response["is_empty"] = True
    return response | ({"facets": _facets(catalogue, search.items, filters)} if with_facets else {})


def _with_halls(search: Search, q: str, directory: Directory) -> tuple[Search, list[str] | None]:
    """Put the halls first if the search is about them, and return the codes of those that it names. Results that only
    share words with such a search are left out."""
    halls = halls_asked_for(q, directory) if q else None
    is_answered = search.is_answered_by_referral or any(item.code in search.answering for item in search.items[:1])
    if halls is None and (is_answered or not names_a_hall(q)):
        return search, None
    items = [item for item in search.items if halls is None or (item.code in search.answering and not search.meant)]
    others = search.referrals if search.is_answered_by_referral and not search.meant else []
    return Search(items, None, [HALLS, *others], search.answering, True), halls or []


def _is_uncertain(search: Search, found: Sequence[ServiceItem]) -> bool:
    if search.referrals:
        return not search.is_answered_by_referral
    return bool(found) and found[0].code not in search.answering


def _referral_view(referral: ServiceReferral) -> dict[str, Any]:
    return {
        "code": referral.code,
        "name": referral.name,
        "office": referral.office,
        "how": referral.how,
        "address": referral.contact.address,
        "phone": referral.contact.phone,
        "hours": referral.contact.hours,
        "site": referral.site,
        "page": referral.page,
    }


def _behind(found: Sequence[ServiceItem], code: str) -> int:
    index = next((index for index, item in enumerate(found) if item.code == code), None)
    if index is None:
        raise invalid_cursor()
    return index + 1


def _facets(catalogue: Catalogue, items: Sequence[ServiceItem], filters: Filter) -> dict[str, Any]:
    """Return for each filter how many items each of its values would leave.

    Only the other filters that were chosen limit these numbers.
    """
    of_department = [item for item in items if replace(filters, department=None).matches(item)]
    departments = Counter(item.department for item in of_department)
    kinds = Counter(item.kind for item in items if replace(filters, kind=None).matches(item))
    audiences = [item.description["audience"] for item in items if replace(filters, audience=None).matches(item)]
    online = sum(replace(filters, online=True).matches(item) for item in items)
    return {
        "department": [
            {"code": code, "name": catalogue.department_name(code), "count": count}
            for code, count in sorted(departments.items(), key=lambda each: (-each[1], each[0]))
        ],
        "kind": [{"code": code, "count": count} for code, count in sorted(kinds.items())],
        "audience": [
            {"code": code, "count": sum(audience in (code, "any") for audience in audiences)} for code in AUDIENCES
        ],
        "online": online,
    }

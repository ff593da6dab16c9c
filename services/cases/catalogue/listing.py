"""The list of service items: search, filters, pagination, and facets, the number of items that each further filter
would leave."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from chassis.domain.service_referrals import ServiceReferral
from chassis.util.pagination import decode, invalid_cursor, page, require_limit
from contracts.errors import InvalidInput
from services.cases.catalogue.model import Catalogue, Filter, Search, ServiceItem
from services.cases.validation import field_error

MAX_QUERY_LENGTH = 200
MAX_REFERRALS = 2
AUDIENCES = ("individual", "organisation")


def list_items(
    catalogue: Catalogue,
    q: str | None,
    filters: Filter,
    cursor: str | None,
    limit: int | None,
    with_facets: bool = False,
) -> dict[str, Any]:
    """Return `{"items", "next", "total", "did_you_mean", "elsewhere", "uncertain"}`.

    `elsewhere` has referrals to services that other offices handle, if they match the search better than every item.
    Only the first page has them. `uncertain` says that even the first result only shares words with the search.
    `with_facets` adds `facets`: the number of items for each department, kind and audience, and of online items.
    It also adds `is_empty` if the platform offers no item at all.
    """
    size = require_limit(limit)
    if q is not None and len(q) > MAX_QUERY_LENGTH:
        raise InvalidInput([field_error("/q", "maxLength", MAX_QUERY_LENGTH)])
    after = decode(cursor, catalogue.__contains__)
    search = catalogue.search(q)
    found = [item for item in search.items if filters.matches(item)]
    begin = _behind(found, after) if after else 0

    def view(item: ServiceItem) -> dict[str, Any]:
        bundle, name = catalogue.bundle_of(item), catalogue.authority_name(item)
        return item.listed | ({"department_name": name} if name else {}) | ({"part_of": bundle} if bundle else {})

    listed = page(found[begin : begin + size + 1], size, key=lambda item: item.code, view=view)
    response = listed | {"total": len(found), "did_you_mean": search.meant if found else None}
    response["elsewhere"] = [] if cursor else [_referral_view(each) for each in search.referrals[:MAX_REFERRALS]]
    response["uncertain"] = bool(q and q.strip()) and _is_uncertain(search, found)
    if with_facets and not search.items and not catalogue.search(None).items:
        response["is_empty"] = True
    return response | ({"facets": _facets(catalogue, search.items, filters)} if with_facets else {})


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

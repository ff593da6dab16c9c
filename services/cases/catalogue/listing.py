"""The list of service items: search, filters, pagination, and facets, the number of items that each further filter
would leave."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import Any
from weakref import WeakKeyDictionary

from chassis.domain.places import UNKNOWN
from chassis.domain.responses.records import RecordTile
from chassis.domain.service_referrals import ServiceReferral
from chassis.util.pagination import decode, invalid_cursor, page, require_limit
from onehall.contracts.city import Directory, empty_directory
from onehall.contracts.errors import InvalidInput
from onehall.contracts.regions import nearest
from services.cases.catalogue.district_selection import RegionName, candidates, short_names
from services.cases.catalogue.in_memory import Catalogue, Filter, Search, ServiceItem
from services.cases.catalogue.item_grouping import AUDIENCES, Folding, Selection
from services.cases.catalogue.search.hall_queries import halls_asked_for, names_a_hall
from services.cases.catalogue.search.record_queries import has_look_up_words
from services.cases.rules.validation import field_error

MAX_QUERY_LENGTH = 200
MAX_REFERRALS = 2
MAX_VARIANTS = 6
"""The rows on the card of a main item. A link leads to all of them."""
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
"""The result of a search for a hall. It has no `page`, because API clients may rely on its two published values."""

_RECORDS = replace(
    HALLS,
    code="records",
    how={
        "zh-Hans": "本人登录后可立即查看，并下载证明。",
        "zh-Hant": "本人登入後可立即查看，並下載證明。",
        "en": "Sign in as yourself to see it at once, and to download a proof.",
    },
)

_MAX_CACHED = 16
_WITHOUT_QUERY = WeakKeyDictionary[Catalogue, dict[str, Selection]]()
"""The latest lists without a query, each of which has to read the whole catalogue."""


def list_items(
    catalogue: Catalogue,
    q: str | None,
    filters: Filter,
    cursor: str | None,
    limit: int | None,
    with_facets: bool = False,
    directory: Directory | None = None,
    folding: Folding | None = None,
    name_of: RegionName = lambda region: {"zh-Hans": region},
    records: Sequence[RecordTile] = (),
) -> dict[str, Any]:
    """Return `{"items", "next", "total", "did_you_mean", "elsewhere", "uncertain"}`.

    `elsewhere` has referrals to services that other offices handle, if they match the search better than every item.
    Only the first page has them. In a search for a hall, the first has `halls`.
    If the search asks for these `records`, the first has them.
    `uncertain` says that even the first result only shares words with the search.
    `with_facets` adds `facets`: the number of items for each department, kind and audience, and of online items.
    It also adds `is_empty` if the platform offers no item at all.

    With a `folding`, `items` are cards, and `total` and `facets` count services. `regions` has the code and name of
    each district that can be chosen.
    """
    size = require_limit(limit)
    if q is not None and len(q) > MAX_QUERY_LENGTH:
        raise InvalidInput([field_error("/q", "maxLength", MAX_QUERY_LENGTH)])
    after = decode(cursor, catalogue.__contains__)
    search, halls = _with_halls(catalogue.search(q), q or "", directory or empty_directory())
    if records:
        search, halls = _with_records(search, q or "", records[0]), None
    selection = Selection(catalogue, search.items, filters, folding) if q else _browse(catalogue, filters, folding)
    found, cards = selection.found, selection.cards

    def key(card: Sequence[ServiceItem]) -> str:
        # the same in every district, so a cursor outlasts another choice
        return (catalogue.siblings(card[0]) if folding else card)[0].code

    def view(card: Sequence[ServiceItem]) -> dict[str, Any]:
        return _card_view(catalogue, card, folding.district, name_of) if folding else _item_view(catalogue, card[0])

    begin = _behind(cards, key, after) if after else 0
    listed = page(cards[begin : begin + size + 1], size, key=key, view=view)
    if folding and with_facets and catalogue.districts:
        listed["regions"] = list(short_names(catalogue.districts, name_of).items())
        chosen = nearest(catalogue.districts, folding.district)
        listed["district_name"] = name_of(chosen) if chosen else None
    response: dict[str, Any] = listed | {"total": len(found), "did_you_mean": search.meant if found else None}
    response["elsewhere"] = [] if cursor else [_referral_view(each) for each in search.referrals[:MAX_REFERRALS]]
    if halls is not None and not cursor:
        response["elsewhere"][0]["halls"] = halls
    if records and not cursor:
        response["elsewhere"][0]["records"] = list(records)
    response["uncertain"] = bool(q and q.strip()) and _is_uncertain(search, found)
    if with_facets and not search.items and not catalogue.search(None).items:
        response["is_empty"] = True
    return response | ({"facets": _facets_view(catalogue, selection)} if with_facets else {})


def _browse(catalogue: Catalogue, filters: Filter, folding: Folding | None) -> Selection:
    cached, key = _WITHOUT_QUERY.setdefault(catalogue, {}), repr((filters, folding))
    known = cached.pop(key, None)
    cached[key] = known or Selection(catalogue, catalogue.search(None).items, filters, folding)
    if len(cached) > _MAX_CACHED:
        del cached[next(iter(cached))]
    return cached[key]


def _item_view(catalogue: Catalogue, item: ServiceItem) -> dict[str, Any]:
    bundle, name = catalogue.bundle_of(item), catalogue.authority_name(item)
    return item.listed | ({"department_name": name} if name else {}) | ({"part_of": bundle} if bundle else {})


def _card_view(catalogue: Catalogue, card: Sequence[ServiceItem], district: str, name_of: RegionName) -> dict[str, Any]:
    """Return a card as its first item. It has the number of its `districts` if the visitor has to choose one, or else
    its `region_name` if they could expect another. The card of a main item has `variants`, and their `total`."""

    def where(item: ServiceItem) -> dict[str, Any]:
        siblings = catalogue.siblings(item)
        if len(candidates(siblings, district)) > 1:
            return {"districts": len(siblings)}
        is_foreign = bool(district) and nearest([item.region], district) is None
        return {"region_name": name_of(item.region)} if len(siblings) > 1 or is_foreign else {}

    first = card[0]
    view = _item_view(catalogue, first) | where(first) | {"main_item": first.description.get("main_item", first.name)}
    if "districts" in view and any(
        each.description.get("fee") != view.get("fee") for each in catalogue.siblings(first)
    ):
        view.pop("fee", None)
    if len(card) > 1:
        rows = [
            {"code": each.code, "name": each.name, "online": each.is_remote_anywhere} | where(each)
            for each in card[:MAX_VARIANTS]
        ]
        view |= {"variants": rows, "total": len(card)}
    return view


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


def _with_records(search: Search, q: str, first: RecordTile) -> Search:
    """Put the records first. Leave out results that only share words with the search, and send nobody to another
    office for what the record shows."""
    items = [item for item in search.items if item.code in search.answering and not search.meant]
    referrals = [replace(_RECORDS, name=dict(first["title"]))]
    if search.is_answered_by_referral and not has_look_up_words(q):
        referrals += [each for each in search.referrals if each is not HALLS]
    return Search(items, None, referrals, search.answering, True)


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


def _behind(cards: Sequence[Sequence[ServiceItem]], key: Callable[[Sequence[ServiceItem]], str], code: str) -> int:
    index = next((index for index, card in enumerate(cards) if key(card) == code), None)
    if index is None:
        raise invalid_cursor()
    return index + 1


def _facets_view(catalogue: Catalogue, selection: Selection) -> dict[str, Any]:
    counts = selection.facets
    return {
        "department": [
            {"code": code, "name": catalogue.department_name(code), "count": count}
            for code, count in sorted(counts["department"].items(), key=lambda each: (-each[1], each[0]))
        ],
        "kind": [{"code": code, "count": count} for code, count in sorted(counts["kind"].items())],
        "audience": [{"code": code, "count": counts["audience"][code]} for code in AUDIENCES],
        "online": counts["online"].total(),
    }

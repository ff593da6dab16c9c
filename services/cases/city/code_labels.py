"""Display names for the codes of departments, regions, items and halls, in all languages. Other services have only the
codes in their lists."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from onehall.contracts.regions import is_within
from services.cases.catalogue.district_selection import short_names
from services.cases.catalogue.in_memory import Catalogue
from services.cases.city.cross_region.city_directory import Places

Names = dict[str, dict[str, str]]


def get_names(
    catalogue: Catalogue,
    places: Places,
    departments: Sequence[str] | None = None,
    regions: Sequence[str] | None = None,
    items: Sequence[str] | None = None,
    halls: Sequence[str] | None = None,
) -> dict[str, Names]:
    """Map the codes of each kind to their names. A code without a name is left out."""
    return {
        "departments": {code: name for code in departments or () if (name := catalogue.department_name(code))},
        "regions": {code: places.name_of(code) for code in regions or ()},
        "items": _name_items(catalogue, places, items or ()),
        "halls": {code: places.halls[code].name for code in halls or () if code in places.halls},
    }


def _name_items(catalogue: Catalogue, places: Places, codes: Sequence[str]) -> Names:
    """Services of one name, such as those of two townships, get their regions added."""
    names = {code: catalogue.name_of(code) for code in codes if code in catalogue}
    counts = Counter(name.get("zh-Hans") for name in names.values())
    regions = {code: catalogue.get(code).region for code, name in names.items() if counts[name.get("zh-Hans")] > 1}
    region_names = short_names(regions.values(), places.name_of)
    for code, region in regions.items():
        place = region_names[region]
        names[code] = {language: f"{text} · {place.get(language, region)}" for language, text in names[code].items()}
    return names


def list_places(places: Places, department: str, area: str | None = None) -> dict[str, Names]:
    """Map the regions in which a department works, and the halls there, to their names.

    `area` is the region to which the reader is limited, if there is one.
    """
    regions, halls = places.of_department(department)
    if area is not None:
        regions = [code for code in regions if is_within(code, area)] or [area]
        halls = [hall for hall in halls if is_within(hall.region, area)]
    return {
        "regions": {code: places.name_of(code) for code in regions},
        "halls": {hall.code: hall.name for hall in halls},
    }

"""Works out the directory that is in force: the file's or the stored one, with the entries that it only implies."""

from __future__ import annotations

from collections.abc import Iterable
from copy import deepcopy
from pathlib import Path
from typing import Any, Final

from chassis.domain import department_codes, places_file
from onehall.contracts.city import Department, Directory, Hall, Line, OpeningHours, Region, Text, office_code
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.catalogue.in_memory import Catalogue
from services.cases.city import succession, translations
from services.cases.city.cross_region.city_directory import listed_name
from services.cases.city.store import Version

_SHORT_NAMES: Final = {
    "civil-affairs": "Civil Affairs",
    "market-regulation": "Market Regulation",
    "medical-insurance": "Medical Insurance",
    "human-resources": "Human Resources and Social Security",
}
"""The English names that pages show for these departments, unless a city declares them."""
_DEMO_DEPARTMENTS: Final = (*_SHORT_NAMES, "public-security")
_DEMO_FUND: Final = {"zh-Hans": "住房公积金管理中心", "en": "Housing Fund Centre"}
_DEMO_LANDSCAPING: Final = {"zh-Hans": "园林绿化局", "en": "Landscaping Bureau"}
_DEMO_COUNTY: Final = {"code": "511621", "name": {"zh-Hans": "四川省广安市岳池县", "en": "Yuechi County, Sichuan"}}
"""The third district of the demo's guides. The shipped file cannot have it, because platforms without a directory of
their own show that."""
_DEMO_HOURS: Final[OpeningHours] = {"periods": [{"days": "working", "times": [["09:00", "12:00"], ["13:00", "17:00"]]}]}
_ALWAYS: Final[OpeningHours] = {
    "periods": [
        {"days": [1, 2, 3, 4, 5, 6, 7], "times": [["00:00", "24:00"]]},
        {"days": "holidays", "times": [["00:00", "24:00"]]},
    ]
}
_DEMO_LINES: Final = (
    # never closes, so that the demo can be tried at any hour
    {"letter": "A", "name": {"zh-Hans": "综合服务", "en": "All services"}, "opening": _ALWAYS},
    {
        "letter": "B",
        "name": {"zh-Hans": "社保医保", "en": "Social and medical insurance"},
        "departments": ["human-resources", "medical-insurance"],
    },
    {"letter": "C", "name": {"zh-Hans": "企业开办", "en": "Businesses"}, "departments": ["market-regulation"]},
)


def entered(version: Version, file: Path | None) -> Directory:
    """Return the directory as it was entered. A places file wins over the database."""
    if file is not None:
        return places_file.read(file)
    return _shipped() if version.directory is None else version.directory


def of_demo() -> Directory:
    directory: Any = _shipped()
    directory["regions"].append(deepcopy(_DEMO_COUNTY))
    for entry in (*directory["offices"], *directory["halls"], *directory["referrals"]):
        if entry.pop("hours", None):
            entry["opening"] = deepcopy(_DEMO_HOURS)
    directory["halls"][0]["lines"] = [
        {"minutes": 15, "places": 5, "bookable": 3, **deepcopy(line)} for line in _DEMO_LINES
    ]
    departments = [{"code": code, "name": department_codes.name_of(code)} for code in _DEMO_DEPARTMENTS]
    departments.append({"code": "housing-fund", "name": dict(_DEMO_FUND)})
    departments.append({"code": "landscaping", "name": dict(_DEMO_LANDSCAPING)})
    # The fund has no staff in the demo, so nobody would answer a message to it.
    fund = {"department": "housing-fund", "region": "511602", "only_issues": True}
    directory["offices"].append({"code": office_code("housing-fund", "511602"), **fund})
    return with_implied(directory | {"departments": translations.without_derived(departments)}, {})


def _shipped() -> Directory:
    return translations.without_derived(places_file.read(places_file.SHIPPED_FILE))


def departments_of(catalogue: Catalogue, others: Iterable[str] = ()) -> dict[str, Text | None]:
    """Return the departments that items use and the `others`, with the name that an item has for them."""
    found: dict[str, Text | None] = {}
    for item in sliced(catalogue.all()):
        # a set for each of 100,000 signposts would take time and memory
        handling = sorted(item.departments) if "steps" in item.description else ()
        for code in (item.department, item.authority, *handling):
            found.setdefault(code)
        found[item.department] = item.description.get("department_name") or found[item.department]
    return found | {code: None for code in others if code and code not in found}


def with_implied(directory: Directory, used: dict[str, Text | None]) -> Directory:
    """Add the departments that are `used`, and those and the regions that offices and halls name, unless the directory
    has them. So nobody reads a code, and what is in use stays accepted."""
    departments = dict.fromkeys(each["department"] for each in directory["offices"]) | used
    regions = dict.fromkeys(each["region"] for each in (*directory["offices"], *directory["halls"]))
    known = {each["code"] for each in directory["departments"]}, {each["code"] for each in directory["regions"]}
    more_departments = [_department(code, name) for code, name in departments.items() if code not in known[0]]
    more_regions = [Region(code=code, name=listed_name(code)) for code in regions if code not in known[1]]
    return {
        **directory,
        "departments": [*directory["departments"], *translations.without_derived(more_departments)],
        "regions": [*directory["regions"], *translations.without_derived(more_regions)],
    }


def _department(code: str, of_item: Text | None) -> Department:
    usual = department_codes.name_of(code) or {"zh-Hans": code}
    name = usual | {"en": _SHORT_NAMES[code]} if code in _SHORT_NAMES else of_item or usual
    # an item may name its department in any one language
    return {"code": code, "name": {"zh-Hans": next(iter(name.values()))} | name}


def for_readers(directory: Directory) -> Directory:
    """Return the directory with all languages. What lies in a closed region or belongs to a closed department is
    closed, too."""
    shown = translations.completed(directory)
    regions = {each["code"] for each in shown["regions"] if each.get("closed")}
    departments = {each["code"] for each in shown["departments"] if each.get("closed")}
    for office in shown["offices"]:
        if office["region"] in regions or office["department"] in departments:
            office["closed"] = True
    for hall in shown["halls"]:
        if hall["region"] in regions:
            hall["closed"] = True
    _seat_successors(shown)
    return shown


def _seat_successors(directory: Directory) -> None:
    """Let the halls and lines of a closed office serve its successor, so that its services can still be booked."""
    successors = succession.derive(directory, ())
    for hall in directory["halls"] if successors else ():
        hosts: list[Hall | Line] = [hall, *hall.get("lines", ())]
        for host in hosts:
            if codes := host.get("departments"):
                host["departments"] = list(
                    dict.fromkeys([*codes, *(successors.current(code, hall["region"]) for code in codes)])
                )

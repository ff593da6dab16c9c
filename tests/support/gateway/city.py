"""The city that a gateway in the tests' own process knows. Each test starts with `make_city()`, and may set another."""

from __future__ import annotations

from typing import Any

from gateway import city
from onehall.contracts.city import City, Directory, Site, Text, office_code


def named(simplified: str, traditional: str | None = None, english: str | None = None) -> Text:
    return {"zh-Hans": simplified, "zh-Hant": traditional or simplified, "en": english or simplified}


def make_city(site: Site | None = None, **entries: Any) -> City:
    """Return a city like the demo's. `entries` replace whole lists of its directory, such as `halls=[]`."""
    directory: Directory = {
        "regions": [
            {"code": "511602", "name": named("四川省广安市广安区", "四川省廣安市廣安區", "Guang'an District, Sichuan")},
            {"code": "511603", "name": named("四川省广安市前锋区", "四川省廣安市前鋒區", "Qianfeng District, Sichuan")},
        ],
        "departments": [
            {"code": "civil-affairs", "name": named("民政局", "民政局", "Civil Affairs")},
            {"code": "market-regulation", "name": named("市场监督管理局", "市場監督管理局", "Market Regulation")},
            {"code": "medical-insurance", "name": named("医疗保障局", "醫療保障局", "Medical Insurance")},
            {
                "code": "human-resources",
                "name": named("人力资源和社会保障局", "人力資源和社會保障局", "Human Resources and Social Security"),
            },
        ],
        "offices": [
            {"code": office_code(department, "511602"), "department": department, "region": "511602"}
            for department in ("civil-affairs", "market-regulation")
        ],
        "halls": [
            {
                "code": "civic-centre",
                "region": "511602",
                "name": named("市民中心政务大厅", "市民中心政務大廳", "Civic Centre hall"),
            }
        ],
        "referrals": [],
    }
    directory.update(entries)  # type: ignore[typeddict-item]
    return {"tag": "1", "source": "database", "is_declared": True, "directory": directory, "site": site or {}}


def set_city(site: Site | None = None, **entries: Any) -> City:
    """Let the gateway know this city until the end of the test."""
    made = make_city(site, **entries)
    city.use(made)
    return made

"""The part `external` of a mapping file: which departments or services of a list other sites handle."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, Final

from services.cases.catalogue.data_import.report import Line, Report
from services.cases.catalogue.text_cleanup import plain_text
from services.cases.catalogue.validation.error_messages import pick
from services.cases.catalogue.validation.external_site_rules import describe_url_problem

MAX_SITES: Final = 200
MAX_NAME_LENGTH: Final = 100
MAX_CLIENT_LENGTH: Final = 64
_TEXTS: Final = ("name", "url", "client", "use_column")
_LISTS: Final = ("departments", "services", "except")
_SWITCH: Final = {"true": True, "false": False}


@dataclass(frozen=True, slots=True)
class MappedSite:
    """With `uses_column`, a row's own link comes first, and `url` is for the rows that have none."""

    name: str
    url: str
    uses_column: bool
    client: str
    departments: tuple[str, ...]
    services: tuple[str, ...]
    exceptions: tuple[str, ...]


def read_sites(part: object, line: Line, report: Report) -> list[MappedSite]:
    """Return the sites, and report what is wrong with them."""
    if not isinstance(part, list) or len(part) > MAX_SITES:
        report.error(line, "external must be a list of at most {count} sites, each beginning with -", count=MAX_SITES)
        return []
    sites = []
    for number, entry in enumerate(part, 1):
        site = _parse(entry)
        if site is None:
            report.error(
                line,
                "external, site {number}: it can have the texts name, url and client, use_column (true or false),"
                " and the lists departments, services and except",
                number=number,
            )
        elif problem := _find_problem(site, report):
            report.error(line, "external, site {number}: {problem}", number=number, problem=problem)
        else:
            sites.append(site)
    return sites


def _parse(entry: Any) -> MappedSite | None:
    if not isinstance(entry, dict) or not all(_has_right_type(key, value) for key, value in entry.items()):
        return None
    uses_column = _SWITCH.get(entry.get("use_column", "false").lower())
    if uses_column is None:
        return None
    return MappedSite(
        name=plain_text(entry.get("name", "")),
        url=entry.get("url", "").strip(),
        uses_column=uses_column,
        client=entry.get("client", "").strip(),
        departments=tuple(entry.get("departments", ())),
        services=tuple(entry.get("services", ())),
        exceptions=tuple(entry.get("except", ())),
    )


def _has_right_type(key: str, value: object) -> bool:
    if key in _TEXTS:
        return isinstance(value, str)
    return key in _LISTS and isinstance(value, list) and all(isinstance(name, str) and name.strip() for name in value)


def _find_problem(site: MappedSite, report: Report) -> str | None:
    if not 0 < len(site.name) <= MAX_NAME_LENGTH:
        return report.text("give it a name of at most {count} characters", count=MAX_NAME_LENGTH)
    if len(site.client) > MAX_CLIENT_LENGTH:
        return report.text("{column} is longer than {count} characters", column="client", count=MAX_CLIENT_LENGTH)
    if not (site.departments or site.services):
        return report.text("name its departments or its services")
    if not (site.url or site.uses_column):
        return report.text("give it a url, or use_column: true")
    if site.url and (message := describe_url_problem(site.url)):
        return pick(message, report.language)
    return None

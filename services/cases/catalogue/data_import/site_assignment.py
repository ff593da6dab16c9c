"""Gives the services of a list the other sites that its mapping file names.

The column with links decides nothing by itself: many lists fill it for every service, with the province's own portal.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass

from chassis.formats.spreadsheets.cells import word
from services.cases.catalogue.data_import.columns import label_of
from services.cases.catalogue.data_import.report import Report
from services.cases.catalogue.data_import.sheet_reader import Row
from services.cases.catalogue.data_import.site_mapping import MappedSite
from services.cases.catalogue.source.compiler import Source
from services.cases.catalogue.validation.error_messages import pick
from services.cases.catalogue.validation.external_site_rules import describe_url_problem

_COLUMN = "external_url"


@dataclass(frozen=True, slots=True)
class _Selector:
    """`departments` are codes. Services are spelled as `word` returns them."""

    site: MappedSite
    departments: frozenset[str]
    services: frozenset[str]
    exceptions: frozenset[str]


class SiteAssignment:
    def __init__(self, sites: Sequence[MappedSite], report: Report, find_department: Callable[[str], str]) -> None:
        self._sites = sites
        self._report = report
        self._find_department = find_department
        self._selectors = [
            _Selector(
                site,
                departments=frozenset(map(find_department, site.departments)),
                services=frozenset(map(word, site.services)),
                exceptions=frozenset(map(word, site.exceptions)),
            )
            for site in sites
        ]

    def apply(self, listed: Sequence[tuple[Row, Source]]) -> None:
        """Add `external` to the sources, which have their codes. Report the rows for which that fails."""
        self._warn_of_unused_column(listed)
        if not self._sites:
            return
        self._warn_of_unknown_names(listed)
        for head, source in listed:
            sites = self._find_sites(head, source)
            if len(sites) > 1:
                self._report.error(
                    head.line,
                    "several sites under external have this service: {names}; add it to except of all but one",
                    names=", ".join(site.name for site in sites),
                )
            elif sites:
                self._assign(head, source, sites[0])

    def _find_sites(self, head: Row, source: Source) -> list[MappedSite]:
        """A site that names the service wins over one that names its department."""
        names = _list_names(head, source)
        possible = [selector for selector in self._selectors if not names & selector.exceptions]
        if naming := [selector.site for selector in possible if names & selector.services]:
            return naming
        return [selector.site for selector in possible if source["department"] in selector.departments]

    def _assign(self, head: Row, source: Source, site: MappedSite) -> None:
        url = site.url
        if site.uses_column and head[_COLUMN]:
            url = head[_COLUMN]
        if not url:
            self._report.error(
                head.line,
                "{column} is empty; fill it in, give the site {name} a url, or add the service to its except",
                column=label_of(_COLUMN),
                name=site.name,
            )
            return
        if message := describe_url_problem(url):
            problem = pick(message, self._report.language)
            self._report.error(head.line, "{column}: {problem}", column=label_of(_COLUMN), problem=problem)
            return
        source["external"] = {"url": url, "name": site.name}
        if site.client:
            source["external"]["client"] = site.client
        self._report.note_reading(head.line, _COLUMN, "", f"{site.name} ({self._report.name_mapping()})")
        if source.get("handling") == "counter":
            del source["handling"]
            self._report.warn(
                head.line,
                "the list says that it is for the counter only, but it will lead to {name}; if the list is right,"
                " add it to except",
                name=site.name,
            )

    def _warn_of_unused_column(self, listed: Sequence[tuple[Row, Source]]) -> None:
        if any(head[_COLUMN] for head, _ in listed) and not any(site.uses_column for site in self._sites):
            self._report.warn_of_directory(
                "the links in {column} are not used; to use them, name their site under external in {mapping}",
                column=label_of(_COLUMN),
                mapping=self._report.name_mapping(),
            )

    def _warn_of_unknown_names(self, listed: Sequence[tuple[Row, Source]]) -> None:
        """These are no errors, because one mapping file may serve several lists."""
        departments = {source["department"] for _, source in listed}
        services: set[str] = set()
        for head, source in listed:
            services |= _list_names(head, source)
        for site in self._sites:
            unknown = [name for name in site.departments if self._find_department(name) not in departments]
            unknown += [name for name in (*site.services, *site.exceptions) if word(name) not in services]
            if unknown:
                self._report.warn_of_directory(
                    "external, {name}: the list has no {unknown}; check the spelling",
                    name=site.name,
                    unknown=", ".join(unknown),
                )


def _list_names(head: Row, source: Source) -> set[str]:
    names = (source["code"], head["item_code"], head["variant_code"], source["name"], source.get("main_item", ""))
    return {word(name) for name in names if name}

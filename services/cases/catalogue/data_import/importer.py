"""Reads official lists of service items, and makes a source of each guide (docs/editors/import-guides.md).

What identifies a service must be right in every row, or nothing is imported. The rest is read as far as it can be.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass
from functools import cache
from typing import Final

from chassis.domain.department_codes import department_of, name_of
from chassis.formats.spreadsheets.cells import ROUNDED
from chassis.formats.spreadsheets.review import list_open_doubts
from onehall.contracts import region_code
from onehall.contracts.city import Directory, Text
from services.cases.catalogue.data_import.code_mapping import Words, meaning_of
from services.cases.catalogue.data_import.columns import ColumnMapping, labels
from services.cases.catalogue.data_import.guide_mapping import GuideContents
from services.cases.catalogue.data_import.guide_rows import Guide, GuideCollector, tables_by_material
from services.cases.catalogue.data_import.item_codes import assign_codes, assign_services
from services.cases.catalogue.data_import.moved_services import (
    apply_moves,
    find_moves,
    refuse_moves,
    warn_of_partly_coded,
)
from services.cases.catalogue.data_import.region_names import RegionNames
from services.cases.catalogue.data_import.report import Line, Report
from services.cases.catalogue.data_import.sheet_reader import Content, Row, TableReader
from services.cases.catalogue.data_import.site_assignment import SiteAssignment
from services.cases.catalogue.directory_checks import Departments
from services.cases.catalogue.source.compiler import Description, Source

_MAX_NAME: Final = 300
_CODE: Final = re.compile("[A-Za-z0-9][A-Za-z0-9-]{1,63}")


@dataclass(frozen=True, slots=True)
class ReadList:
    """`lines` has the first line of each source, by its code. `cancelled` are the codes of published items, and
    `unchanged` those whose rows may be among the unreadable ones."""

    sources: list[Source]
    lines: dict[str, Line]
    report: Report
    cancelled: set[str]
    unchanged: set[str]


class ListReader:
    def __init__(
        self, mapping: ColumnMapping | None = None, report: Report | None = None, directory: Directory | None = None
    ) -> None:
        self._report = report or Report()
        self._words = Words(mapping or ColumnMapping(), self._report)
        self._directory = directory
        self._regions = RegionNames(directory["regions"] if directory else ())
        self._departments = Departments(directory) if directory else None
        self._department = cache(self._find_department)

    def read(
        self,
        files: Iterable[tuple[str, Content]],
        published: Iterable[Description] = (),
        former_departments: Mapping[str, str] | None = None,
        foreign_codes: Collection[str] = (),
        may_be_another: Callable[[Collection[str]], bool] = lambda _: False,
    ) -> ReadList:
        """Read the files, each with its name, as one list. Raise `BrokenList` with all errors.

        `foreign_codes` belong to other lists. `may_be_another` gets the published codes that the files have, and says
        whether they may be such a list.
        """
        reader = TableReader(self._words.mapping, self._report)
        collector = GuideCollector(self._words)
        guides = collector.collect([reader.read(name, content) for name, content in files])
        if self._words.mapping.choices is not None:
            self._require_decisions()
        by_material = tables_by_material(guides)
        listed = [(guide.head, source) for guide in guides if (source := self._source(guide, by_material))]
        self._report.require_no_errors()
        by_code = {each["code"]: each for each in published}
        assign_codes(listed, by_code)
        warn_of_partly_coded(listed, by_code, self._report)
        unchanged = collector.unreadable.find_published([guide.head for guide in collector.unchanged], by_code)
        if collector.unchanged:
            unchanged |= self._find_codes(collector.unchanged, by_code)
        moves = find_moves(listed, by_code, former_departments or {}, unchanged.union(foreign_codes), self._report)
        if may_be_another({source["code"] for _, source in listed} & by_code.keys()):
            refuse_moves(moves, self._report)
        else:
            apply_moves(moves)
        sites = SiteAssignment(self._words.mapping.sites, self._report, lambda name: self._department(name)[0])
        sites.apply(listed)
        lines: dict[str, Line] = {}
        for head, source in listed:
            if (first := lines.setdefault(source["code"], head.line)) != head.line:
                self._report.error(
                    head.line, "item_code {code} is already in line {first}", code=source["code"], first=first
                )
        self._report.require_no_errors()
        sources = [source for _, source in listed]
        assign_services(sources, by_code)
        unlisted = {code: item for code, item in by_code.items() if code not in lines}
        return ReadList(sources, lines, self._report, self._find_codes(collector.cancelled, unlisted), unchanged)

    def _require_decisions(self) -> None:
        undecided = [name for name, review in self._report.reviews.items() if list_open_doubts(review)]
        for name in undecided:
            self._report.error(Line(name, 0), "decide how this table is read")
        if undecided:
            self._report.require_no_errors()

    def _find_codes(self, guides: list[Guide], unlisted: Mapping[str, Description]) -> set[str]:
        # a reader with its own report, because an error in a row that is not imported must not refuse the list
        reader = ListReader(self._words.mapping, directory=self._directory)
        listed = [(guide.head, source) for guide in guides if (source := reader._source(guide, set()))]
        assign_codes(listed, unlisted)
        return {source["code"] for _, source in listed} & unlisted.keys()

    def _source(self, guide: Guide, by_material: set[str]) -> Source | None:
        head, errors = guide.head, len(self._report.errors)
        kind = self._kind(head)
        if kind == "enforcement":
            self._report.skip(head.line, "nobody applies for a penalty, an enforcement or an inspection")
            return None
        self._check_names_and_codes(head)
        region = self._region(head)
        if len(self._report.errors) > errors:
            return None
        department, department_name = self._department(head["department"])
        self._report.note_reading(
            head.line, "department", head["department"], f"{department_name['zh-Hans']} ({department})"
        )
        main_item = head["name"] if head["name"] not in ("", head.name) else head["main_item"]
        return {
            "code": "",
            "name": head.name,
            **({"main_item": main_item} if main_item else {}),
            "generated": True,
            "kind": kind,
            "department": department,
            "department_name": department_name,
            "region": region,
            **GuideContents(guide, self._words, by_material).read(),
        }

    def _check_names_and_codes(self, head: Row) -> None:
        for column, text in (("name", head.name), ("department", head["department"]), ("main_item", head["main_item"])):
            if not text and column != "main_item":
                self._report.error(head.line, "{column} is empty", column=column)
            if len(text) > _MAX_NAME:
                self._report.error(
                    head.line, "{column} is longer than {count} characters", column=column, count=_MAX_NAME
                )
        code = head["item_code"]
        if code and not self._is_rounded(head, code) and not _CODE.fullmatch(code):
            self._report.error(
                head.line, "item_code {code!r}: must be 2 to 64 letters, digits and hyphens", code=code[:80]
            )
        if not code and not head["variant_code"]:
            self._report.note_reading(
                head.line, "item_code", "", self._report.text("made from region, department and name")
            )

    def _is_rounded(self, head: Row, number: str) -> bool:
        if found := ROUNDED.search(number):
            self._report.error(
                head.line,
                "{number!r}: Excel has rounded this number; format its column as text and type it again",
                number=number[:80],
            )
        return bool(found)

    def _kind(self, head: Row) -> str | None:
        if not head["kind"]:
            self._report.note_reading(head.line, "kind", "", labels("kind")["other"])
            return "other"
        if meaning_of("kind", head["kind"]):
            return self._words.read(head, "kind")
        self._report.error(
            head.line,
            "kind {kind!r}: must be one of {kinds}, or be explained under `values` in {mapping}",
            mapping=self._report.name_mapping(),
            kind=head["kind"][:80],
            kinds=", ".join(labels("kind").values()),
        )
        return None

    def _region(self, head: Row) -> str:
        written = head["region"]
        codes = (
            [written] if region_code.PATTERN.fullmatch(written) else self._regions.find(written, head["parent_region"])
        )
        if len(codes) == 1:
            code = codes[0].ljust(12, "0").removesuffix("000000")
            self._report.note_reading(head.line, "region", written, code)
            return code
        if codes:
            self._report.error(
                head.line,
                "region {region!r} may be {codes}; add it to the directory, or give its code under"
                " `values` in {mapping}",
                mapping=self._report.name_mapping(),
                region=written,
                codes=", ".join(codes),
            )
        elif not self._is_rounded(head, written):
            self._report.error(
                head.line,
                "region {region!r}: must be 6, 9 or 12 digits (GB/T 2260) or a known name; add it to"
                " the directory, or give"
                " its code under `values` in {mapping}",
                mapping=self._report.name_mapping(),
                region=written[:80],
            )
        return ""

    def _find_department(self, written: str) -> tuple[str, Text]:
        """`--set` may name a department by its code."""
        if self._departments and self._departments.find(written):
            return self._departments.code_and_name(written)
        name = name_of(written)
        return (written, name) if name else department_of(written)

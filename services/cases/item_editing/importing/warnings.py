"""Warns of what the services of a checked list would lack: an entry in the directory, time limits, materials."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence

from chassis.db.database import Database
from chassis.domain.external_sites import ExternalSite
from onehall.contracts.city import Directory
from onehall.contracts.fuzzy_lookup import Spellings
from services.cases.catalogue.additions.model import Additions
from services.cases.catalogue.data_import.columns import label_of
from services.cases.catalogue.data_import.report import Line, Report
from services.cases.catalogue.source import publishing
from services.cases.catalogue.source.additions_compiler import list_lapsed
from services.cases.catalogue.source.compiler import Description, Source, missing_to_open, states_documents
from services.cases.city.current_directory import read_directory
from services.cases.item_editing.importing.checked_list import CheckedList
from services.cases.item_editing.importing.named_list import NamedList


def add_warnings(database: Database, checked: CheckedList, *, is_preview: bool) -> None:
    """Add warnings and skipped rows to the list's report. A preview also has those that every import would repeat."""
    read = checked.read
    report = read.report
    directory, is_declared = read_directory(database)
    if is_declared:
        _warn_of_regions(report, read.sources, directory)
        _warn_of_departments(report, read.sources, directory)
    elif is_preview:
        # until a city declares its directory, its departments are those of its items
        implied, _ = read_directory(database, checked.catalogue)
        _warn_of_departments(report, read.sources, implied)
    _warn_of_new_list(report, checked.own, read.lines)
    published_codes = read.lines.keys() & checked.plan.current.keys()
    if checked.own.has_forgotten_name(published_codes):
        report.warn_of_directory(
            "most of these services are in a named list, so no other service counts as missing or moved; name this list"
        )
    elif checked.is_doubtful:
        report.warn_of_directory(
            "this file has few or none of the list's services, so no other service counts as missing;"
            " check the list's name, or give this file a new one"
        )
    if report.is_partial:
        report.warn_of_directory("hidden rows were left out, so no service counts as missing from the list")
    _report_skipped(checked, is_preview=is_preview)
    before = {item.code: item.description for item in checked.catalogue.all()}
    skipped = checked.plan.skipped
    for source in read.sources:
        if source["code"] not in skipped:
            _warn_of_gaps(report, read.lines[source["code"]], source, before.get(source["code"], {}))
            if additions := checked.plan.links.additions.get(source["code"]):
                _warn_of_additions(report, read.lines[source["code"]], source, additions)


def _report_skipped(checked: CheckedList, *, is_preview: bool) -> None:
    read = checked.read
    report = read.report
    for code, reason in checked.plan.skipped.items():
        if reason == publishing.MISSING_LIMIT:
            report.skip(
                read.lines[code],
                "it was opened, and this list lacks its time limits; supply them with {defaults}",
                defaults=report.name_defaults(),
            )
        elif reason == publishing.STILL_OPEN:
            report.skip(
                read.lines[code], "it is open here, so it cannot lead to another site; close it, and import again"
            )
        elif is_preview:
            report.skip(read.lines[code], "{code} was edited or withdrawn here, and stays as it is", code=code)


def _warn_of_new_list(report: Report, own: NamedList, codes: Iterable[str]) -> None:
    """A mistyped or forgotten name would make a second list, whose services the first no longer withdraws."""
    known = own.known_names
    if known and own.is_new:
        report.warn_of_directory(
            "the list {name} is new; so far there are: {names}", name=own.name, names=", ".join(known)
        )
    if known and not own.name and (count := sum(map(own.is_in_another, own.select_foreign(codes)))):
        report.warn_of_directory(
            "this import names no list, but {count:,} of its services are in one of: {names}",
            count=count,
            names=", ".join(known),
        )


def _warn_of_regions(report: Report, sources: Sequence[Source], directory: Directory) -> None:
    regions = Spellings(directory["regions"])
    for code, count in Counter(source["region"][:6] for source in sources).items():
        if not regions.find(code):
            report.warn_of_directory("the directory has no region {code} of {count:,} rows", code=code, count=count)


def _warn_of_departments(report: Report, sources: Sequence[Source], directory: Directory) -> None:
    departments = Spellings(directory["departments"])
    named = Counter((source["department"], source["department_name"]["zh-Hans"]) for source in sources)
    for (code, name), count in named.most_common():
        values = {"name": name, "code": code, "count": count}
        if found := departments.find(code):
            if found.get("closed"):
                report.warn_of_directory("{name} ({code}) of {count:,} rows is closed in the directory", **values)
            continue
        report.has_new_departments = True
        if near := departments.nearest(name):
            report.warn_of_directory(
                "new department {name} ({code}) in {count:,} rows: it resembles {near}",
                near=f"{near['name']['zh-Hans']} ({near['code']})",
                **values,
            )
        else:
            report.warn_of_directory("new department {name} ({code}) in {count:,} rows", **values)


def _warn_of_additions(report: Report, line: Line, source: Source, additions: Additions) -> None:
    if list_lapsed(source, additions):
        report.warn(
            line,
            "a material that was chosen under “Form and options” has changed; choose it again in the service",
        )


def _warn_of_gaps(report: Report, line: Line, source: Source, before: Description) -> None:
    if "external" in source:
        return
    if site := ExternalSite.of(before):
        report.warn(
            line,
            "it will no longer lead to {name}; to keep that, name the site under external in {mapping}",
            name=site.name["zh-Hans"],
            mapping=report.name_mapping(),
        )
    if states_documents(source):
        for key in missing_to_open(source):
            report.warn(
                line,
                "cannot be opened without {column}; correct the list, or supply it with {defaults}",
                column=label_of(key),
                defaults=report.name_defaults(f"{key}=…"),
            )
    elif before.get("documents"):
        report.warn(line, "this list has no materials for a service that had some; import all its tables together")

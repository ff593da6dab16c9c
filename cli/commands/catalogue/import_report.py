"""Prints what `onehall catalogue import` has read and done.

Scripts read the standard output of an import, so it has only skipped rows and the English summary. A dry run prints
its whole report there.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from datetime import datetime
from functools import cache
from typing import Final

import click

from chassis.util.chinese_scripts import to_traditional
from cli.commands.catalogue.import_run import CheckedList
from cli.common import city_context, i18n
from onehall.contracts.city import Directory
from onehall.contracts.fuzzy_lookup import Spellings
from services.cases.catalogue.data_import.columns import label_of
from services.cases.catalogue.data_import.importer import ReadList
from services.cases.catalogue.data_import.report import Line, Report
from services.cases.catalogue.source import publishing
from services.cases.catalogue.source.compiler import Description, Source, missing_to_open
from services.cases.item_editing.importing.differences import GONE

_MAX_LINES: Final = 5
_MAX_WARNINGS: Final = 50
_MAX_TEXT: Final = 100
_in_traditional = cache(to_traditional)


def translate(text: str) -> str:
    language = i18n.current_language()
    if language == i18n.ENGLISH:
        return text
    simplified = i18n.catalogue("zh-Hans", "catalogue_import")[text]
    return simplified if language == "zh-Hans" else _in_traditional(simplified)


def summary_of(plan: publishing.Plan) -> str:
    skipped = Counter(plan.skipped.values())
    counts = f"{len(plan.new):,} new, {len(plan.changed):,} changed, {len(plan.unchanged):,} unchanged"
    withdrawn = f", {skipped[publishing.WITHDRAWN]:,} withdrawn" if skipped[publishing.WITHDRAWN] else ""
    return f"{counts}, {skipped[publishing.EDITED]:,} with a form here{withdrawn}"


class ImportPrinter:
    def __init__(self, report: Report, *, is_dry: bool) -> None:
        self._report, self._is_dry = report, is_dry

    def print_readings(self) -> None:
        """Print the ignored columns, and in a dry run how all other columns and their words were read."""
        for table, headings in self._report.headings.items():
            if self._is_dry and headings:
                self._echo("Columns of {table}, with the number of filled cells:", table=table)
                _print_table(
                    (each.filled, each.text, label_of(each.column) if each.column else self._report.text("ignored"))
                    for each in headings
                )
            elif ignored := [each.text for each in headings if each.filled and not each.column]:
                self._echo("{table}: ignored columns: {columns}", table=table, columns=", ".join(ignored))
        by_column = defaultdict(list)
        for (column, written, meaning), lines in self._report.readings.items() if self._is_dry else ():
            by_column[column].append((len(lines), written or self._report.text("(not given)"), meaning))
        for column, readings in sorted(by_column.items()):
            self._echo("How {column} was read:", column=label_of(column))
            _print_table(sorted(readings, key=lambda each: -each[0]))

    def print_new_entries(self, sources: Sequence[Source], directory: Directory, *, is_declared: bool) -> None:
        """Name each department and region once that the directory lacks."""
        departments, regions = Spellings(directory["departments"]), Spellings(directory["regions"])
        named = Counter((each["department"], each["department_name"]["zh-Hans"]) for each in sources)
        warnings, text = [], self._report.text
        for (code, name), count in named.most_common():
            values = {"name": name, "code": code, "count": count}
            if found := departments.find(code):
                if found.get("closed"):
                    warnings.append(text("{name} ({code}) of {count:,} rows is closed in the directory", **values))
            elif near := departments.nearest(name):
                warnings.append(
                    text(
                        "new department {name} ({code}) in {count:,} rows: it resembles {near}",
                        near=f"{near['name']['zh-Hans']} ({near['code']})",
                        **values,
                    )
                )
            else:
                warnings.append(text("new department {name} ({code}) in {count:,} rows", **values))
        unknown = Counter(
            each["region"][:6] for each in sources if is_declared and not regions.find(each["region"][:6])
        )
        lacking = [
            text("the directory has no region {code} of {count:,} rows", code=code, count=count)
            for code, count in unknown.items()
        ]
        self._warn(lacking + warnings)
        if any(not departments.find(code) for code, _ in named):
            self._echo(
                "Add a new department to the directory with this code. If it is there under another"
                " name, merge the two after the import with `onehall city merge CODE --into DEPARTMENT`."
            )

    def print_differences(self, checked: CheckedList, *, withdraws: bool) -> None:
        """Name each service that differs. Of the new ones, which may be thousands, a dry run names the first."""
        counts = Counter(difference.kind for difference in checked.differences)
        if not self._is_dry and counts.keys() <= {"new"}:
            return
        # imported here, because the other commands would wait for the pages' texts
        from gateway.i18n import CATALOGUES

        words = CATALOGUES[i18n.current_language()]
        unnamed = max(0, counts["new"] - _MAX_WARNINGS)
        for service in checked.worded[: len(checked.worded) - unnamed]:
            facts = [service["code"], service["department"], service["region"]]
            if service["is_open"]:
                facts.append(words("opening-tab.open"))
            lines = [f"{words.word('import-kind', service['kind'])}: {service['name']} ({', '.join(facts)})"]
            for change in service["changes"]:
                text = " → ".join(filter(None, (change["before"], change["after"])))
                if not (change["before"] and change["after"]):
                    text = f"{words('review.added' if change['after'] else 'review.removed')} {text}"
                lines.append(f"    {change['label']}: {' '.join(text.split())}")
            click.echo("\n".join(lines), err=not self._is_dry)
        if unnamed:
            self._echo("... and {count:,} more new services; --changes FILE.xlsx lists all", count=unnamed)
        gone = sum(counts[kind] for kind in GONE)
        if gone and not withdraws:
            self._echo(
                "{count:,} services are gone, but stay published; --withdraw-missing withdraws them.", count=gone
            )
        elif gone and self._is_dry:
            self._echo("{count:,} services would be withdrawn.", count=gone)

    def print_notes(self, checked: CheckedList) -> None:
        """Print what the directory lacks, the skipped rows and the warnings."""
        report = self._report
        read = checked.read
        skipped = checked.plan.skipped
        before = {item.code: item.description for item in checked.catalogue.all()}
        directory, is_declared = city_context.read_directory(None)
        if is_declared or self._is_dry:
            # until a city declares its directory, its departments are those of its items
            known = directory if is_declared else city_context.read_directory(checked.catalogue)[0]
            self.print_new_entries(read.sources, known, is_declared=is_declared)
        for code, reason in skipped.items():
            if reason == publishing.MISSING_LIMIT:
                report.skip(
                    read.lines[code],
                    "it was opened, and this list lacks its time limits; supply them with --set",
                )
            elif self._is_dry:
                report.skip(read.lines[code], "{code} was edited or withdrawn here, and stays as it is", code=code)
        sources = [each for each in read.sources if each["code"] not in skipped]
        for source in sources:
            self._warn_of_gaps(read.lines[source["code"]], source, before.get(source["code"], {}))
        for line, reason in sorted(report.skipped):
            click.echo(f"{line}: skipped: {reason}")
        self._warn([self._at_lines(text, lines) for text, lines in report.warnings.items()])

    def print_outcome(self, read: ReadList, plan: publishing.Plan, saved_at: datetime) -> None:
        skipped = plan.skipped
        sources = [source for source in read.sources if source["code"] not in skipped]
        # a service that was here before may be closed on purpose
        new = [source for source in sources if source["code"] not in plan.current]
        ready = sum("documents" in source and not missing_to_open(source) for source in new)
        self._echo(
            "{count:,} services: {new:,} new, {changed:,} changed; {bare:,} without materials,"
            " {unlimited:,} without a time limit.",
            count=len(read.sources),
            new=len(plan.new),
            changed=len(plan.changed),
            bare=sum("documents" not in each for each in sources),
            unlimited=sum(bool(missing_to_open(each)) for each in sources),
        )
        if self._is_dry:
            self._echo(
                "This was a dry run, and nothing was saved. After the import, {count:,} more services can be opened.",
                count=ready,
            )
        elif ready:
            self._echo(
                "Next, open {count:,} services for filing: `onehall catalogue open --all --new-since {since}`."
                " Add --dry-run to see first what is doubtful. Each department needs an officer.",
                since=saved_at.astimezone().isoformat(timespec="seconds"),
                count=ready,
            )
        click.echo(summary_of(plan))

    def _warn_of_gaps(self, line: Line, source: Source, before: Description) -> None:
        if "documents" in source:
            for key in missing_to_open(source):
                self._report.warn(
                    line,
                    "cannot be opened without {column}; correct the list, or add --set {key}=…",
                    column=label_of(key),
                    key=key,
                )
        elif before.get("documents"):
            self._report.warn(
                line, "this list has no materials for a service that had some; import all its tables together"
            )

    def grouped(self, messages: Iterable[tuple[Line, str]]) -> Iterator[str]:
        """Yield each message once, because one unknown word may be in a thousand rows."""
        lines = defaultdict(list)
        for line, text in messages:
            lines[text].append(line)
        return (self._at_lines(text, each) for text, each in lines.items())

    def _at_lines(self, text: str, lines: Collection[Line]) -> str:
        first, *others = sorted(lines)
        if not others:
            return f"{first}: {text}"
        shown = others[: _MAX_WARNINGS if self._is_dry else _MAX_LINES]
        numbers = ", ".join(str(each.number if each.table == first.table else each) for each in shown)
        also = self._report.text(
            "and in {count:,} more lines: {lines}", count=len(others), lines=numbers + ", …" * (shown != others)
        )
        return f"{first}: {text} ({also})"

    def _warn(self, warnings: Sequence[str]) -> None:
        shown = warnings if self._is_dry else warnings[:_MAX_WARNINGS]
        for each in shown:
            self._echo("warning: {text}", text=each)
        if len(shown) < len(warnings):
            self._echo("... and {count:,} more; --dry-run shows all", count=len(warnings) - len(shown))

    def _echo(self, template: str, **values: object) -> None:
        click.echo(self._report.text(template, **values), err=not self._is_dry)


def _print_table(rows: Iterable[tuple[int, str, str]]) -> None:
    for count, written, meaning in rows:
        shown = " ".join(written.split())[:_MAX_TEXT]
        click.echo(f"{count:>9,}  {shown}{' ' * (24 - i18n.display_width(shown))} → {meaning}")
    click.echo()

"""Prints what `onehall catalogue import` has read and done.

Scripts read the standard output of an import, so it has only skipped rows and the English summary. A dry run prints
its whole report there.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Sequence
from datetime import datetime
from pathlib import Path
from typing import Final

import click

from chassis.domain.responses.guide_import import Reading
from chassis.util.english_templates import TemplateCatalogue
from cli.common import i18n
from cli.common.sheet_review import print_review
from services.cases.catalogue.data_import.importer import ReadList
from services.cases.catalogue.data_import.report import Line, Report, group_lines
from services.cases.catalogue.form_library import propose_form
from services.cases.catalogue.source import publishing
from services.cases.catalogue.source.compiler import missing_to_open, states_documents
from services.cases.item_editing.importing import findings
from services.cases.item_editing.importing.checked_list import CheckedList
from services.cases.item_editing.importing.differences import GONE

_MAX_LINES: Final = 5
_MAX_WARNINGS: Final = 50
MESSAGES: Final = TemplateCatalogue(Path(__file__).with_name("zh-Hans.po"))


def translate(text: str) -> str:
    return MESSAGES.translate(text, i18n.current_language())


def summary_of(plan: publishing.Plan) -> str:
    skipped = Counter(plan.skipped.values())
    counts = f"{len(plan.new):,} new, {len(plan.changed):,} changed, {len(plan.unchanged):,} unchanged"
    withdrawn = f", {skipped[publishing.WITHDRAWN]:,} withdrawn" if skipped[publishing.WITHDRAWN] else ""
    return f"{counts}, {skipped[publishing.EDITED]:,} with a form here{withdrawn}"


class ImportPrinter:
    def __init__(self, report: Report, *, is_dry: bool) -> None:
        self._report, self._is_dry = report, is_dry

    def print_readings(self) -> None:
        """Print how the tables were read, and in a dry run also their words."""
        for name, review in self._report.reviews.items():
            # the lines below name the ignored columns that have a heading, and in a dry run all
            shown = review.copy()
            shown["ignored"] = [column for column in review["ignored"] if not column["heading"]]
            shown["columns"] = [column for column in review["columns"] if column["is_hidden"] or not self._is_dry]
            print_review(name, shown, err=not self._is_dry)
        for table in findings.list_headings(self._report):
            if self._is_dry:
                self._echo("Columns of {table}, with the number of filled cells:", table=table["name"])
                _print_table(table["readings"], unwritten="")
            elif ignored := [one["written"] for one in table["readings"] if one["count"] and not one["meaning"]]:
                self._echo("{table}: ignored columns: {columns}", table=table["name"], columns=", ".join(ignored))
        if self._is_dry:
            for column in findings.list_words(self._report):
                self._echo("How {column} was read:", column=column["name"])
                _print_table(column["readings"], unwritten=translate("(not given)"))

    def print_differences(self, checked: CheckedList, *, withdraws: bool) -> None:
        """Name each service that differs. Of the new ones, which may be thousands, a dry run names the first."""
        counts = Counter(difference.kind for difference in checked.differences)
        if not self._is_dry and counts.keys() <= {"new"}:
            return
        # imported here, because the other commands would wait for the pages' texts
        from gateway.i18n import CATALOGUES
        from gateway.pages.item_editor.import_differences import describe_differences

        words = CATALOGUES[i18n.current_language()]
        unnamed = max(0, counts["new"] - _MAX_WARNINGS)
        services = checked.list_services()
        for service in describe_differences(services[: len(services) - unnamed], words):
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

    def print_notes(self) -> None:
        """Print what the directory lacks, the skipped rows and the warnings."""
        report = self._report
        self._warn(report.directory_warnings)
        if report.has_new_departments:
            self._echo(
                "Add a new department to the directory with this code. If it is there under another"
                " name, merge the two after the import with `onehall city merge CODE --into DEPARTMENT`."
            )
        for line, reason in sorted(report.skipped):
            click.echo(f"{line}: skipped: {reason}")
        self._warn([self._at_lines(text, lines) for text, lines in report.warnings.items()])

    def print_outcome(self, read: ReadList, plan: publishing.Plan, saved_at: datetime) -> None:
        skipped = plan.skipped
        sources = [source for source in read.sources if source["code"] not in skipped and "external" not in source]
        # a service that was here before may be closed on purpose
        new = [source for source in sources if source["code"] not in plan.current]
        ready = sum(states_documents(source) and not missing_to_open(source) for source in new)
        self._echo(
            "{count:,} services: {new:,} new, {changed:,} changed; {bare:,} without materials,"
            " {unlimited:,} without a time limit.",
            count=len(read.sources),
            new=len(plan.new),
            changed=len(plan.changed),
            bare=sum(not states_documents(each) for each in sources),
            unlimited=sum(bool(missing_to_open(each)) for each in sources),
        )
        if leading := sum("external" in source and source["code"] not in skipped for source in read.sources):
            self._echo("{count:,} services lead to other sites, and need no opening.", count=leading)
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
        if with_forms := sum(propose_form(source["name"]) is not None for source in new):
            self._echo(
                "{count:,} new services have a ready-made form. Supervisors find all suggestions at /department/items.",
                count=with_forms,
            )
        click.echo(summary_of(plan))

    def grouped(self, messages: Iterable[tuple[Line, str]]) -> list[str]:
        return [self._at_lines(text, lines) for text, lines in group_lines(messages).items()]

    def _at_lines(self, text: str, lines: Collection[Line]) -> str:
        first, *others = sorted(lines)
        if not others:
            return f"{first}: {text}"
        shown = others[: _MAX_WARNINGS if self._is_dry else _MAX_LINES]
        numbers = ", ".join(str(each.number if each.table == first.table else each) for each in shown)
        if shown != others:
            numbers += ", …"
        also = translate("and in {count:,} more lines: {lines}").format(count=len(others), lines=numbers)
        return f"{first}: {text} ({also})"

    def _warn(self, warnings: Sequence[str]) -> None:
        shown = warnings if self._is_dry else warnings[:_MAX_WARNINGS]
        for each in shown:
            self._echo("warning: {text}", text=each)
        if len(shown) < len(warnings):
            self._echo("... and {count:,} more; --dry-run shows all", count=len(warnings) - len(shown))

    def _echo(self, template: str, **values: object) -> None:
        click.echo(translate(template).format(**values), err=not self._is_dry)


def _print_table(readings: Iterable[Reading], unwritten: str) -> None:
    for reading in readings:
        written = reading["written"] or unwritten
        padding = " " * (24 - i18n.display_width(written))
        click.echo(f"{reading['count']:>9,}  {written}{padding} → {reading['meaning'] or translate('ignored')}")
    click.echo()

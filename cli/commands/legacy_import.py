"""The command `onehall case take-over`. Data import: it takes over the running cases of a department's legacy
system."""

from __future__ import annotations

import sys
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import TYPE_CHECKING, Final

import click

from chassis.db.database import Database
from chassis.domain.name_comparison import is_same_name
from chassis.formats.spreadsheets import table_reader
from chassis.formats.spreadsheets.csv_writer import BYTE_ORDER_MARK, Identifier, lines
from chassis.formats.spreadsheets.sheet_reader import TooManyRows
from chassis.util import clock
from cli.commands.legacy_import_report import Report
from cli.common.cases_context import cases_transaction
from cli.common.identity_context import explaining_key_errors, identity_call, note_change
from cli.common.progress import Progress
from cli.common.settings_and_databases import cases_database
from cli.common.sheet_review import print_review, skip_hidden
from onehall.contracts.errors import InvalidInput
from services.cases.catalogue import cache as catalogue_cache
from services.cases.catalogue.in_memory import Catalogue
from services.cases.core.transaction import Transaction
from services.cases.integrations.legacy_import import column_mapping, commands, contacts, export_reader
from services.cases.integrations.legacy_import import reimport as legacy_updates
from services.cases.integrations.legacy_import.column_mapping import BrokenColumns, Columns
from services.cases.integrations.legacy_import.commands import AT_ONCE, Batch, Pair
from services.cases.integrations.legacy_import.conversion import ImportedCase
from services.cases.integrations.legacy_import.item_matching import ItemMatcher
from services.cases.integrations.legacy_import.legacy_case import LegacyCase
from services.cases.integrations.legacy_import.open_case_selection import find_running
from services.identity.core.assurance import TAKE_OVER
from services.identity.core.identifiers.unclaimed_accounts import find_accounts
from services.identity.core.transaction import Call
from services.identity.people.persons.account_provisioning import find_or_open
from services.identity.people.persons.id_documents import Card, read_card

if TYPE_CHECKING:
    from cli.commands.legacy_import_files import FileImport

_FILE = click.Path(exists=True, dir_okay=False, path_type=Path)
_REASONS: Final = {
    "/id_number": (
        "applyer_page_code is no number of an identity document. Before that of a passport, write the country, such as"
        " DEU C01X00T47"
    ),
    "/name": "applyer_name is no name of a person, or too long",
}
_SPLIT: Final = "Export the tables in parts, each with all rows of its cases, and take over one part at a time"
_OTHER_NAME: Final = "applyer_name: somebody with another name has this ID number here. Check both"


@click.command("take-over")
@click.argument("paths", metavar="FILES...", nargs=-1, required=True, type=_FILE)
@click.option("--dry-run", "is_dry", is_flag=True, help="Check everything, and change nothing.")
@click.option("--columns", "explanation", type=_FILE, help="A file that explains other columns, words and codes.")
@click.option(
    "--files",
    "folder",
    type=click.Path(exists=True, file_okay=False, path_type=Path),
    help="A folder with the cases' files: NUMBER/DOCUMENT.pdf, NUMBER_DOCUMENT.pdf, or NUMBER.jpg for the photo.",
)
@skip_hidden
def take_over(
    paths: tuple[Path, ...], is_dry: bool, explanation: Path | None, folder: Path | None, skips_marked: bool
) -> None:
    """Take over the running cases of a department's previous system.

    FILES are its tables up_pro_accept, up_pro_process, up_pro_special_procedure, up_pro_material and up_pro_result, or
    one list of cases: as text with separators, workbooks or JSON lines. Their names do not matter. Each may have 50 MB,
    and all together 200,000 rows.

    Each row that is left out is named by file and line, with the reason. All others are taken over. Correct the files
    and run the command again: it continues where it has ended. The output is a CSV file with the former and the new
    number of each case, also of those from earlier runs.

    Nobody gets a message about what has happened before. Exit code: 0, 1 if cases were left out because of errors, or 2
    if nothing was done.
    """
    columns = _read_columns(explanation)
    now = clock.now()
    database = cases_database()
    catalogue = catalogue_cache.published(database)
    with Progress("reading the files") as progress:
        export = _read(paths, columns, skips_marked=skips_marked)
        for name, review in export.reviews.items():
            print_review(name, review, can_skip=export_reader.can_skip_marked(review))
        progress.text = "checking the rows"
        found = find_running(export, ItemMatcher(catalogue, columns), now)
        if found.orphan_errors and not is_dry:
            click.echo("\n".join(map(str, found.orphan_errors)), err=True)
            raise click.ClickException("nothing was taken over, because these rows may say that cases have ended")
        report = Report(found, export.count_states(), is_dry)
        run = _Run(database, identity_call(), catalogue, now, report)
        if folder is not None:
            run.use_files(folder, columns)
        if not is_dry:
            click.echo(BYTE_ORDER_MARK if not sys.stdout.isatty() else "", nl=False)
            click.echo(lines([["former_number", "number"]]), nl=False)
        for pairs in run.take(found.running, progress):
            if not is_dry:
                click.echo(
                    lines([[Identifier(pair.legacy_number), Identifier(pair.number)] for pair in pairs]), nl=False
                )
    # the standard output is the list of numbers
    click.echo("\n".join(report.lines()).encode(errors="replace").decode(), err=True)
    if report.has_errors:
        sys.exit(1)


def _read(paths: Iterable[Path], columns: Columns, *, skips_marked: bool) -> export_reader.Export:
    unique = list({path.resolve(): path for path in paths}.values())
    for path in unique:
        if path.stat().st_size > table_reader.MAX_BYTES:
            raise click.ClickException(f"{path} is larger than {table_reader.MAX_BYTES:,} bytes. {_SPLIT}")
    is_name_enough = len({path.name for path in unique}) == len(unique)
    try:
        return export_reader.read(
            ((path.name if is_name_enough else str(path), path.read_bytes()) for path in unique),
            columns,
            skips_marked=skips_marked,
        )
    except TooManyRows:
        raise click.ClickException(f"the files have more than {export_reader.MAX_ROWS:,} rows. {_SPLIT}") from None


def _read_columns(explanation: Path | None) -> Columns:
    try:
        return column_mapping.read(explanation) if explanation else Columns()
    except BrokenColumns as broken:
        raise click.ClickException("; ".join(broken.args)) from None


@dataclass(slots=True)
class _Run:
    """Takes over cases in batches of some hundreds, so that an interruption loses at most one batch."""

    database: Database
    identity: Call
    catalogue: Catalogue
    now: datetime
    report: Report
    files: FileImport | None = None

    def use_files(self, folder: Path, columns: Columns) -> None:
        # only this option needs the libraries for pictures, PDFs and buckets
        from cli.commands.legacy_import_files import FileImport

        numbers = {legacy_case.number for legacy_case in self.report.found.running}
        self.files = FileImport(folder, numbers, columns.documents, self._transaction, self.report)

    def take(self, cases: Sequence[LegacyCase], progress: Progress) -> Iterator[list[Pair]]:
        """Take over the cases. For each batch, yield the numbers of the cases that the platform now has. Counts and
        errors go into the report."""
        for start in range(0, len(cases), AT_ONCE):
            progress.text = f"{start:,} of {len(cases):,} running cases done"
            by_number = {legacy_case.number: legacy_case for legacy_case in cases[start : start + AT_ONCE]}
            new, known = self._take(by_number)
            yield [*known, *(Pair(each.legacy.number, each.case.number) for each in new)]
            self.report.known += len(known)
            for pair in known:
                self._add_files(by_number[pair.legacy_number], pair.number)
            for each in new:
                self.report.count_taken(each, self._add_files(each.legacy, each.case.number or None))
        if self.files:
            self.files.report_skipped()

    def _take(self, by_number: Mapping[str, LegacyCase]) -> tuple[list[ImportedCase], list[Pair]]:
        """Return the new cases of a batch, and those that were here before."""
        cards = {number: card for number, legacy_case in by_number.items() if (card := self._card_of(legacy_case))}
        cases, accounts = [by_number[number] for number in cards], self._find_accounts(cards)
        with self._transaction() as tx:
            prepared = commands.prepare(tx, cases, accounts)
            if not self.report.is_dry:
                contacts.complete(tx, cases, prepared.known)
        with self._transaction() as tx:
            updates = legacy_updates.prepare(tx, cases, prepared.known)
            if not self.report.is_dry:
                legacy_updates.save(tx, updates)
        self.report.count_updates(updates)
        ready, applicants = self._open_accounts(prepared.new, cards)
        saved = self._save(ready, applicants) if ready and not self.report.is_dry else Batch(ready)
        for legacy_case, reasons in (*prepared.failed, *saved.failed):
            self._fail(legacy_case, reasons)
        return saved.new, [*prepared.known, *saved.known]

    def _save(self, ready: Sequence[ImportedCase], applicants: Sequence[str]) -> Batch:
        with self._transaction() as tx:
            saved = commands.take_over(tx, ready, applicants)
            note_change(tx.session, "case", ready[0].case.department, f"{len(saved.new)} running cases taken over")
        return saved

    def _add_files(self, legacy_case: LegacyCase, number: str | None) -> list[str]:
        return self.files.add(legacy_case, number) if self.files else []

    def _find_accounts(self, cards: Mapping[str, Card]) -> commands.Accounts:
        with explaining_key_errors(), self.identity.transaction() as tx:
            holders = find_accounts(tx.session, tx.keys.vault, {card.document for card in cards.values()})
        return {
            number: [each.subject for each in holders.get(card.document, ()) if is_same_name(each.name, card.name)]
            for number, card in cards.items()
        }

    def _open_accounts(
        self, ready: Sequence[ImportedCase], cards: Mapping[str, Card]
    ) -> tuple[list[ImportedCase], list[str]]:
        """Find or open an account for each applicant. Return the cases for which this has worked, and their
        accounts."""
        if not ready:
            return [], []
        with explaining_key_errors(), self.identity.transaction() as tx:
            trial = tx.session.begin_nested()
            found = find_or_open(tx, [cards[each.legacy.number] for each in ready], TAKE_OVER)
            trial.rollback() if self.report.is_dry else trial.commit()
        for each, account in zip(ready, found, strict=True):
            if account is None:
                self._fail(each.legacy, [_OTHER_NAME])
        fitting = [each for each, account in zip(ready, found, strict=True) if account]
        return fitting, [account.subject for account in found if account]

    def _card_of(self, legacy_case: LegacyCase) -> Card | None:
        try:
            return read_card(legacy_case.document, legacy_case.name)
        except InvalidInput as wrong:
            pointers = {error_detail["pointer"] for error_detail in wrong.faults}
            self._fail(legacy_case, [reason for pointer, reason in _REASONS.items() if pointer in pointers])
            return None

    def _fail(self, legacy_case: LegacyCase, reasons: Iterable[str]) -> None:
        self.report.found.fail(legacy_case.row, [legacy_case.row.issue(reason) for reason in reasons])

    def _transaction(self) -> AbstractContextManager[Transaction]:
        return cases_transaction(self.database, self.catalogue, self.now)

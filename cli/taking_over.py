"""The command `onehall case take-over`. It takes over the running cases of a department's former system."""

from __future__ import annotations

import sys
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from functools import cache
from itertools import islice
from pathlib import Path
from typing import Final

import click
from pydantic import SecretStr

from chassis import clock, settings
from chassis.calendars import published
from chassis.database import Database, Session
from chassis.limit_settings import LimitSettings
from cli.identity import identity_call, note_change, sealing
from cli.platform import cases_database
from contracts.actors import SYSTEM
from contracts.errors import InvalidInput
from gateway.spreadsheets import BYTE_ORDER_MARK, harmless, lines
from services.cases.catalogue import live
from services.cases.catalogue.model import Catalogue
from services.cases.seals import seals_of
from services.cases.taking_over import columns as explained
from services.cases.taking_over import commands, contacts, files
from services.cases.taking_over.columns import BrokenColumns, Columns
from services.cases.taking_over.commands import AT_ONCE, Pair
from services.cases.taking_over.files import Fault
from services.cases.taking_over.former import FormerCase
from services.cases.taking_over.items import Items
from services.cases.taking_over.running import find_running
from services.cases.taking_over.taken import Taken
from services.cases.transaction import Transaction
from services.cases.work.clock import OVERDUE, Escalation, Rules
from services.identity.assurance import TAKE_OVER
from services.identity.persons.cards import Card, read_card
from services.identity.persons.opening import Found, find_or_open
from services.identity.transaction import Call

_FILE = click.Path(exists=True, dir_okay=False, path_type=Path)
_MOST_SUMS: Final = 10
_REASONS: Final = {
    "/id_number": (
        "applyer_page_code is no number of an identity document. Before that of a passport, write the country, such as"
        " DEU C01X00T47"
    ),
    "/name": "applyer_name is no name of a person, or too long",
}


class TakeOverSettings(LimitSettings):
    """The settings of `cases` that decide about time limits, and its key."""

    cases_key: SecretStr
    other_cases_key: SecretStr | None = None
    answer_days: int = 10


@dataclass(slots=True)
class Report:
    """What a run has done, or would do."""

    faults: list[Fault]
    left_out: Counter[str]
    taken: int = 0
    known: int = 0
    late: int = 0
    gaps: Counter[tuple[str, str]] = field(default_factory=Counter)


@click.command("take-over")
@click.argument("paths", metavar="FILES...", nargs=-1, required=True, type=_FILE)
@click.option("--dry-run", "is_dry", is_flag=True, help="Check everything, and change nothing.")
@click.option("--columns", "explanation", type=_FILE, help="A file that explains other columns, words and codes.")
def take_over(paths: tuple[Path, ...], is_dry: bool, explanation: Path | None) -> None:
    """Take over the running cases of a department's former system.

    FILES are its tables up_pro_accept, up_pro_process, up_pro_special_procedure, up_pro_material and up_pro_result, or
    one list of cases: as text with separators, workbooks or JSON lines. Their names do not matter.

    Each fault is named by file and line. Its case is left out, all others are taken over. Correct the files and run the
    command again: it continues where it has ended. The output is a CSV file with the former and the new number of each
    case, also of those from earlier runs.

    Nobody gets a message about what has happened before. Exit code: 0, 1 if cases were left out because of faults, or 2
    if nothing was done.
    """
    columns = _read_columns(explanation)
    now = clock.now()
    database = cases_database()
    catalogue = live.published(database)
    export = files.read(((path.name, path.read_bytes()) for path in paths), columns)
    found = find_running(export, Items(catalogue, columns), now)
    if found.doubts and not is_dry:
        click.echo("\n".join(map(str, found.doubts)), err=True)
        raise click.ClickException("nothing was taken over, because these rows may say that cases have ended")
    report = Report([*found.doubts, *found.faults], found.left_out)
    run = _Run(database, identity_call(), catalogue, now, report, is_dry=is_dry)
    if not is_dry:
        click.echo(BYTE_ORDER_MARK if not sys.stdout.isatty() else "", nl=False)
        click.echo(lines([["former_number", "number"]]), nl=False)
    for pairs in run.take(found.running):
        if not is_dry:
            click.echo(lines([["\t" + harmless(pair.former), "\t" + pair.number] for pair in pairs]), nl=False)
    _tell(report, export.unknown, is_dry=is_dry)
    if report.faults:
        sys.exit(1)


def _read_columns(explanation: Path | None) -> Columns:
    try:
        return explained.read(explanation) if explanation else Columns()
    except BrokenColumns as broken:
        raise click.ClickException("; ".join(broken.args)) from None


@dataclass(frozen=True, slots=True)
class _Run:
    """Takes over cases in batches of some hundreds, so that an interruption loses at most one batch."""

    database: Database
    identity: Call
    catalogue: Catalogue
    now: datetime
    report: Report
    is_dry: bool

    def take(self, cases: Iterable[FormerCase]) -> Iterator[list[Pair]]:
        """Take over the cases. For each batch, yield the numbers of the cases that the platform now has. Counts and
        faults go into the report."""
        waiting = iter(cases)
        while batch := list(islice(waiting, AT_ONCE)):
            with self.database.transaction() as session:
                tx = within(session, self.catalogue, self.now)
                prepared = commands.prepare(tx, batch)
                if not self.is_dry:
                    # so a repeated run adds or corrects the addresses of cases that are here already
                    contacts.keep(tx, batch, prepared.known)
            self.report.faults += prepared.faults
            self.report.known += len(prepared.known)
            self.report.gaps.update(prepared.gaps)
            ready, applicants = self._find_applicants(prepared.ready)
            self.report.taken += len(ready)
            self.report.late += sum(each.case.due_stage >= OVERDUE for each in ready)
            yield [*prepared.known, *(self._save(ready, applicants) if ready and not self.is_dry else ())]
            if sys.stderr.isatty():
                click.echo(f"\r{self.report.taken + self.report.known:,} cases", err=True, nl=False)

    def _save(self, ready: Sequence[Taken], applicants: Sequence[str]) -> list[Pair]:
        with self.database.transaction() as session:
            pairs = commands.take_over(within(session, self.catalogue, self.now), ready, applicants)
            note_change(session, "case", ready[0].case.department, f"{len(pairs)} running cases taken over")
        return pairs

    def _find_applicants(self, ready: Sequence[Taken]) -> tuple[list[Taken], list[str]]:
        """Find or open an account for each applicant. Return the cases for which this has worked, and their
        accounts."""
        cards = [(each, card) for each in ready if (card := self._card_of(each.former)) is not None]
        found: list[Found | None] = []
        if cards:
            with sealing(), self.identity.transaction() as tx:
                trial = tx.session.begin_nested()
                found = find_or_open(tx, [card for _, card in cards], TAKE_OVER)
                trial.rollback() if self.is_dry else trial.commit()
        fitting = [(each, account.subject) for (each, _), account in zip(cards, found, strict=True) if account]
        self.report.faults += [
            each.former.row.fault("applyer_name: somebody with another name has this ID number here. Check both")
            for (each, _), account in zip(cards, found, strict=True)
            if not account
        ]
        return [each for each, _ in fitting], [account for _, account in fitting]

    def _card_of(self, former: FormerCase) -> Card | None:
        try:
            return read_card(former.document, former.name)
        except InvalidInput as wrong:
            said = {fault["pointer"] for fault in wrong.faults}
            self.report.faults += [former.row.fault(reason) for pointer, reason in _REASONS.items() if pointer in said]
            return None


def within(session: Session, catalogue: Catalogue, now: datetime) -> Transaction:
    """Return the context with which this command line calls the functions of `cases`."""
    limits = _settings()
    other = limits.other_cases_key
    return Transaction(
        session=session,
        actor=SYSTEM,
        now=now,
        seals=seals_of(limits.cases_key.get_secret_value(), other.get_secret_value() if other else None),
        read_catalogue=lambda: catalogue,
        calendars=published(limits.calendar_file),
        rules=Rules(
            limits.due_soon_days,
            tuple(Escalation(each.days, each.role) for each in limits.escalations),
            limits.answer_days,
        ),
    )


@cache
def _settings() -> TakeOverSettings:
    return settings.load(TakeOverSettings)


def _tell(report: Report, unknown: Iterable[Fault], *, is_dry: bool) -> None:
    """Write faults and sums to the standard error, so that they do not get into the list of numbers."""
    would = "would be " if is_dry else ""
    said = [*map(str, sorted({*report.faults, *unknown})), ""]
    said.append(f"{report.taken:,} cases {would}taken over, {report.known:,} were here before")
    said += [f"{count:,} {reason}: left out" for reason, count in report.left_out.items()]
    if report.late:
        said.append(f"{report.late:,} of the new ones are late. If they ended long ago, the files lack their end")
    for (item, name), count in report.gaps.most_common(_MOST_SUMS):
        said.append(f"{count:,} of {item} lack the answer form.{name}, which their certificates state")
    if report.faults:
        said.append(f"{len({fault[:2] for fault in report.faults}):,} rows have faults. The most common ones:")
        reasons = Counter(fault.reason for fault in report.faults)
        said += [f"{count:,} × {reason}" for reason, count in reasons.most_common(_MOST_SUMS)]
    click.echo("\r" * sys.stderr.isatty() + "\n".join(said), err=True)

"""The steps between a restore and the start of the platform, and the command `onehall after-restore`."""

from __future__ import annotations

import shlex
from collections.abc import Callable, Iterable
from contextlib import closing
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Final

import click
import psycopg2.extensions

from chassis.config import settings
from chassis.util.durable_files import write_atomically
from cli.commands.backups import queries
from cli.commands.backups.inventory import Fact
from cli.commands.backups.sources import find_store, has_file
from cli.commands.backups.verification import describe_file, describe_unchecked_store
from cli.common.i18n import translate
from cli.common.number_series import DEFAULT_SKIP, MAX_SKIP, HighWaterMarks, skip_numbers

MARKS: Final = "number-marks"
"""The file that says where restores have left the number series. It is kept outside of what a restore replaces."""

_SKIP_RANGE: Final[click.ParamType[int]] = click.IntRange(1, MAX_SKIP)
SKIP_OPTION: Final = click.option(
    "--skip-numbers",
    "skip",
    type=_SKIP_RANGE,
    default=DEFAULT_SKIP,
    show_default=True,
    help="How many case numbers and result numbers each series skips: more than it has issued since the backup.",
)


@dataclass(frozen=True, slots=True)
class AfterRestore:
    connect: queries.Connect
    print_line: Callable[[str], None]

    def run(self, store: Path | None, moment: datetime | None, skip: int, earlier: Iterable[HighWaterMarks]) -> str:
        """Return the new marks. `store` is None for a bucket. `moment` is that of a good backup, if there is one."""
        self._check_store(store)
        with closing(self.connect("cases")) as connection:
            marks = skip_numbers(connection, skip, earlier)
            if moment:
                from cli.common.backup_report import record_backup  # the other steps do without SQLAlchemy

                # a backup does not contain its own record
                record_backup(connection, moment)
        self.print_line(translate("Case numbers and every series of result numbers skip {count}.").format(count=skip))
        self.print_line(translate("Today's queue tickets get longer numbers, such as A1001."))
        return marks.to_json()

    def _check_store(self, store: Path | None) -> None:
        if store is None:
            self.print_line(describe_unchecked_store())
            return
        for named in map(Fact.parse, queries.read_lines(self.connect, queries.NEEDED_FILES)):
            if not has_file(store, named.id):
                message = translate("the platform now lacks: {file}")
                self.print_line(message.format(file=describe_file(named.id, [named])))


def describe_checklist(moment: str) -> str:
    lost = translate(
        "Everything that was saved after {moment} is lost. Tell departments: their programs may have later events."
    )
    return f"{lost.format(moment=moment)}\n{_describe_tasks()}"


def describe_undo_checklist() -> str:
    lost = translate("Everything that was saved after that restore is now set aside. Tell departments.")
    return f"{lost}\n{_describe_tasks()}"


def _describe_tasks() -> str:
    tasks = (
        translate("disable the accounts and clients that were disabled, and remove the roles that were removed"),
        translate("revoke the results, consents, agreements, sessions and keys that were revoked"),
        translate("replace the passwords and client secrets that were replaced: the old ones work again"),
        translate("erase the accounts and data that were erased"),
    )
    heading = translate("Before you let people in, repeat what was done since then:")
    payments = translate(
        "Lost approvals will be decided again. Compare the next tables of payments with those you have paid."
    )
    return "\n  - ".join([heading, *tasks]) + f"\n{payments}"


def parse_skip(text: str | None) -> int:
    try:
        return int(_SKIP_RANGE.convert(text or DEFAULT_SKIP, None, None))
    except click.BadParameter as error:
        raise click.ClickException(f"--skip-numbers: {error.message}") from None


def parse_marks(text: str, origin: object) -> list[HighWaterMarks]:
    try:
        return [HighWaterMarks.from_json(line) for line in text.splitlines() if line]
    except ValueError:
        message = translate("{file} is damaged. Nothing was changed. Remove it, and double --skip-numbers")
        raise click.ClickException(message.format(file=origin)) from None


def load_marks(folder: Path) -> list[HighWaterMarks]:
    file = folder / MARKS
    if not file.exists():
        return []
    return parse_marks(file.read_text(errors="replace"), file)


def save_marks(folder: Path, marks: str) -> None:
    write_atomically(folder / MARKS, f"{marks}\n".encode())


def connect_by_settings(service: str) -> psycopg2.extensions.connection:
    try:
        return psycopg2.connect(settings.database_url(service), connect_timeout=10)
    except psycopg2.OperationalError as error:
        raise click.ClickException(
            f"the database of {service} cannot be opened. Start it, check its password, and run this again"
        ) from error


@click.command("after-restore")
@click.argument("moment", metavar="[MOMENT]", type=click.DateTime(["%Y-%m-%dT%H:%M:%S%z"]), required=False)
@SKIP_OPTION
@click.option("--marks", default="", help="What this command printed after the previous restore. Numbers skip past it.")
@click.option(
    "--delete-orphans",
    is_flag=True,
    help="Delete the stored files that no database names. Use it without MOMENT, a day or more after the restore.",
)
def after_restore(moment: datetime | None, skip: int, marks: str, delete_orphans: bool) -> None:
    """Prepare databases that your own tools restored.

    MOMENT is the time to which they were restored, such as 2027-01-02T03:00:00Z. Run this before the platform starts.
    It skips numbers that may have been issued since, names missing files, counts the files of lost cases, and lists
    what you have to repeat.
    """
    from cli.commands.backups import orphans  # the steps of a restore do not wait for the store's libraries

    if moment is None and not delete_orphans:
        raise click.UsageError("Missing argument 'MOMENT'.")
    settings.load_local_environment()
    if moment:
        _prepare(moment, skip, marks)
    if delete_orphans:
        orphans.delete(connect_by_settings)
    else:
        orphans.report(connect_by_settings)


def _prepare(moment: datetime, skip: int, marks: str) -> None:
    earlier = parse_marks(marks, "--marks")
    # no backup is recorded, because this also follows the forced promotion of a standby
    new_marks = AfterRestore(connect_by_settings, click.echo).run(find_store(), None, skip, earlier)
    click.echo(translate("Keep this for the next restore: --marks {marks}").format(marks=shlex.quote(new_marks)))
    click.echo(describe_checklist(moment.isoformat()))

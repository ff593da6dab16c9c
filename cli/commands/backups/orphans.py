"""Counts and deletes orphans: stored files that no database names, such as the uploads of cases that a restore has
lost. Nothing else would ever erase them.

To the wrong databases, every file looks like an orphan. So nothing is deleted unless the databases belong together and
to this store, have an upload that is newer than all orphans, and nobody has added an orphan for a day, as a platform
with other databases would.
"""

from __future__ import annotations

from contextlib import closing
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from typing import Any, Final

import click
from pydantic import ValidationError

from chassis.config import settings
from chassis.db.schema_check import read_schema
from chassis.util import clock
from cli.commands.backups import queries
from cli.commands.backups.completeness import Completeness
from cli.common.i18n import translate
from gateway.files.settings import FileSettings
from gateway.files.store import STORE_ERRORS, FileStore
from onehall.contracts.topology import SERVICES

MIN_AGE: Final = timedelta(days=1)

_READERS_WITH_FILES: Final = ("notify", "rating")
_HANDLED_CASES: Final = "SELECT subject FROM inbox_cursor WHERE source = 'cases' AND subject ~ '^[0-9]' LIMIT 1000"
_LATER_UPLOADS: Final = "SELECT id::text FROM attachments WHERE created_at > %s AND status = 'clean' LIMIT 100"


@dataclass(slots=True)
class _Survey:
    orphans: list[str] = field(default_factory=list)
    named: int = 0
    completeness: Completeness = field(default_factory=Completeness)


def report(connect: queries.Connect) -> None:
    """A store that is not back yet does not fail the restore."""
    try:
        store = FileStore.of(FileSettings())  # type: ignore[call-arg]
        survey = _survey(store, connect)
    except (*STORE_ERRORS, ValidationError) as error:
        message = translate("Stored files that no database names were not counted: check ONEHALL_FILES_URL ({error}).")
        click.echo(message.format(error=type(error).__name__))
        return
    if survey.completeness.missing:
        message = translate("The store lacks {missing} of the {needed} files that the databases need.")
        click.echo(message.format(missing=survey.completeness.missing, needed=survey.completeness.needed))
    click.echo(translate("Stored files that no database names: {count}.").format(count=len(survey.orphans)))
    if survey.orphans:
        click.echo(
            translate("When you no longer need the previous databases, run `onehall after-restore --delete-orphans`.")
        )


def delete(connect: queries.Connect) -> None:
    _require_one_platform(connect)
    try:
        store = FileStore.of(settings.load(FileSettings))
        survey = _survey(store, connect)
        if survey.orphans:
            _require_own_store(survey)
            last_write = _require_old(store, survey.orphans)
            _require_later_upload(store, connect, last_write)
        for file_id in survey.orphans:
            store.remove(file_id)
    except STORE_ERRORS as error:
        message = translate("the store for files has failed ({error}). Check ONEHALL_FILES_URL, and run this again")
        raise click.ClickException(message.format(error=type(error).__name__)) from error
    click.echo(translate("Stored files deleted: {count}.").format(count=len(survey.orphans)))


def _survey(store: FileStore, connect: queries.Connect) -> _Survey:
    survey = _Survey()
    # a sixteenth of the ids at a time, because those of a large city do not fit into memory
    for prefix in "0123456789abcdef":
        # the store first, because an upload gets its row before its first object
        stored = store.list_file_ids(prefix)
        named = set(queries.read_lines(connect, queries.select_file_ids(prefix)))
        needed = set(queries.read_lines(connect, queries.select_needed_file_ids(prefix)))
        survey.orphans += stored - named
        survey.named += len(stored & named)
        survey.completeness.needed += len(needed)
        survey.completeness.missing += len(needed - stored)
    return survey


def _require_one_platform(connect: queries.Connect) -> None:
    for service in SERVICES:
        # `connect` has the better message for a database that is down
        connect(service).close()
        # a later release may name files in tables that we do not know
        if not read_schema(service, settings.database_url(service)).is_current:
            message = translate("the database of {service} is empty, or of another release. Nothing was deleted")
            raise click.ClickException(message.format(service=service))
    for service in _READERS_WITH_FILES:
        numbers = _select(connect, service, _HANDLED_CASES)
        if not _select(connect, "cases", "SELECT number FROM cases WHERE number = ANY (%s) LIMIT 1", numbers):
            message = translate(
                "the databases of cases and {service} have no case in common. Check their URLs. Nothing was deleted"
            )
            raise click.ClickException(message.format(service=service))


def _select(connect: queries.Connect, service: str, statement: str, *values: Any) -> list[str]:
    with closing(connect(service)) as connection, connection.cursor() as cursor:
        cursor.execute("SET LOCAL statement_timeout = 0")
        cursor.execute(statement, values)
        return [value for (value,) in cursor.fetchall()]


def _require_own_store(survey: _Survey) -> None:
    if survey.completeness.lacks_too_many or len(survey.orphans) > survey.named:
        message = translate(
            "the store does not fit the databases: they name {named} of its files, do not name {orphans}, and miss "
            "{missing}. Check their URLs and ONEHALL_FILES_URL. Nothing was deleted"
        )
        raise click.ClickException(
            message.format(named=survey.named, orphans=len(survey.orphans), missing=survey.completeness.missing)
        )


def _require_old(store: FileStore, orphans: list[str]) -> datetime:
    """Return when the newest orphan was written."""
    last_write = datetime.fromtimestamp(0, UTC)
    for file_id in orphans:
        last_write = max(last_write, store.find_last_write(file_id) or last_write)
        if clock.now() - last_write < MIN_AGE:
            message = translate(
                "no database names {file}, which is less than a day old. Run this again tomorrow. If that does not "
                "help, a platform with other databases uses this store. Nothing was deleted"
            )
            raise click.ClickException(message.format(file=file_id))
    return last_write


def _require_later_upload(store: FileStore, connect: queries.Connect, last_write: datetime) -> None:
    """The databases that a restore has replaced fit the store too, and on a holiday nobody uploads for a day."""
    uploads = _select(connect, "cases", _LATER_UPLOADS, last_write)
    if not any(store.has_file(file_id) for file_id in uploads):
        raise click.ClickException(
            translate(
                "the databases have no upload that is newer than the orphans, so they may not be those that the "
                "platform uses. Check their URLs, and run this again after somebody has uploaded a file. Nothing was "
                "deleted"
            )
        )

"""The steps of `onehall upgrade`, in their order. Each can run again after a crash."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from enum import StrEnum
from typing import Final

import click
from sqlalchemy import text

from chassis import migrate
from chassis.config.settings import database_url
from chassis.db.database import Database
from chassis.db.schema_check import read_schema
from chassis.tables import CREATE_CONVERSIONS
from cli.commands.catalogue import document_links
from cli.common.identity_context import note_change
from cli.common.progress import Progress
from cli.upgrade.runner import run_conversions
from onehall.contracts.release import VERSION
from onehall.contracts.topology import SERVICES
from services.cases.catalogue import cache

_UPGRADE: Final = "upgrade"
"""The row of `conversions` that stands for the upgrade itself. It is there from the first change to the last."""

_BEGIN: Final = text("INSERT INTO conversions (name) VALUES (:name) ON CONFLICT DO NOTHING")
_END: Final = text("DELETE FROM conversions WHERE name = :name")
_IS_LOGGED: Final = text("SELECT EXISTS (SELECT FROM finished_releases WHERE version = :version)")
_LOG: Final = text("INSERT INTO finished_releases (version) VALUES (:version) ON CONFLICT DO NOTHING")


class Status(StrEnum):
    CURRENT = "current"
    DUE = "due"
    BEGUN = "begun"
    """An upgrade has changed something and has not ended. A backup made now would be of no use for going back."""


def read_status() -> Status:
    schemas = [read_schema(service, database_url(service)) for service in SERVICES]
    if any(_UPGRADE in schema.pending for schema in schemas):
        return Status.BEGUN
    if not all(schema.is_current for schema in schemas):
        return Status.DUE
    # a release without a migration may still ship new items
    with open_databases() as databases, databases["cases"].transaction() as session:
        if not session.execute(_IS_LOGGED, {"version": VERSION}).scalar_one():
            return Status.DUE
    return Status.CURRENT


@contextmanager
def open_databases() -> Iterator[Mapping[str, Database]]:
    databases = {service: Database(database_url(service), pool_size=2) for service in SERVICES}
    try:
        yield databases
    finally:
        for database in databases.values():
            database.dispose()


def run_upgrade() -> None:
    with open_databases() as databases:
        begin(databases)
        run_migrations()
        run_conversions(databases)
        publish_catalogue(databases["cases"])
        end(databases)


def begin(databases: Mapping[str, Database]) -> None:
    for service, database in databases.items():
        if read_schema(service, database.url).revision is None:
            migrate.create(service)
        with database.transaction() as session:
            session.execute(text(CREATE_CONVERSIONS))
            session.execute(_BEGIN, {"name": _UPGRADE})


def run_migrations() -> None:
    for service in SERVICES:
        with Progress(f"{service}: migrating"):
            migrate.migrate(service)
        click.echo(f"{service}: migrated")


def publish_catalogue(database: Database) -> None:
    with database.transaction() as session:
        cache.seed_shipped(session)
    try:
        document_links.publish_links()
    except click.ClickException as error:
        # these services keep their published version, and an editor can correct them only on a running platform
        click.echo(error.format_message(), err=True)


def end(databases: Mapping[str, Database]) -> None:
    for service, database in databases.items():
        with database.transaction() as session:
            was_running = session.execute(_END, {"name": _UPGRADE}).rowcount
            if was_running and service == "cases":
                session.execute(_LOG, {"version": VERSION})
                note_change(session, "upgrade", VERSION, "finished")

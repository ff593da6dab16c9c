"""The steps of `onehall upgrade`, in their order. Each can run again after a crash."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Final

import click
from sqlalchemy import text

from chassis import migrate
from chassis.crypto import key_ids
from chassis.crypto.key_ids import KeyRef
from chassis.db.database import Database
from chassis.tables import CREATE_CONVERSIONS
from cli.commands.catalogue import document_links
from cli.common.identity_context import note_change
from cli.common.progress import Progress
from cli.upgrade.key_checks import record_keys
from cli.upgrade.plaintext_removal import rewrite_marked_tables
from cli.upgrade.runner import run_conversions
from cli.upgrade.status import UPGRADE
from onehall.contracts.release import VERSION
from onehall.contracts.topology import SERVICES
from services.cases.catalogue import cache

_BEGIN: Final = text("INSERT INTO conversions (name) VALUES (:name) ON CONFLICT DO NOTHING")
_END: Final = text("DELETE FROM conversions WHERE name = :name")
_LOG: Final = text("INSERT INTO finished_releases (version) VALUES (:version) ON CONFLICT DO NOTHING")


@contextmanager
def open_databases(urls: Mapping[str, str]) -> Iterator[Mapping[str, Database]]:
    databases = {service: Database(url, pool_size=2) for service, url in urls.items()}
    try:
        yield databases
    finally:
        for database in databases.values():
            database.dispose()


def run_upgrade(urls: Mapping[str, str], verified: set[KeyRef]) -> None:
    with open_databases(urls) as databases:
        begin(databases)
        run_migrations()
        record_keys(databases, verified)
        run_conversions(databases)
        for service in key_ids.SERVICES:
            rewrite_marked_tables(urls[service])
        publish_catalogue(databases["cases"])
        end(databases)


def begin(databases: Mapping[str, Database]) -> None:
    for database in databases.values():
        with database.transaction() as session:
            session.execute(text(CREATE_CONVERSIONS))
            session.execute(_BEGIN, {"name": UPGRADE})


def run_migrations() -> None:
    for service in SERVICES:
        with Progress(f"{service}: migrating"):
            migrate.migrate(service)
        click.echo(f"{service}: migrated")


def publish_catalogue(database: Database) -> None:
    with database.transaction() as session:
        cache.seed_shipped(session)
    try:
        document_links.publish_links(database)
    except click.ClickException as error:
        # these services keep their published version, and an editor can correct them only on a running platform
        click.echo(error.format_message(), err=True)


def end(databases: Mapping[str, Database]) -> None:
    for service, database in databases.items():
        with database.transaction() as session:
            was_running = session.execute(_END, {"name": UPGRADE}).rowcount
            if was_running and service == "cases":
                session.execute(_LOG, {"version": VERSION})
                note_change(session, "upgrade", VERSION, "finished")

"""The startup log: records when a process was started with another version of the code or other settings than before
(`chassis.db.change_log`)."""

from __future__ import annotations

import logging
import threading
import time
from contextlib import closing

import psycopg2
from psycopg2.extras import Json
from pydantic_settings import BaseSettings

from chassis.config.settings import database_url
from chassis.config.settings_fingerprints import changed, fingerprints
from chassis.db.postgres import connect
from chassis.observability import statusz
from onehall.contracts.release import commit

log = logging.getLogger(__name__)

RETENTION_DAYS = 400
_RETRY_SECONDS = 30.0

# two replicas that start together wait for each other here, and the second one finds nothing new
_LOCK = "SELECT pg_advisory_xact_lock(hashtext('process_starts'))"
_PREVIOUS = "SELECT commit, settings FROM process_starts WHERE process = %s"
_SAVE = (
    "INSERT INTO process_starts (process, commit, settings) VALUES (%s, %s, %s)"
    " ON CONFLICT (process) DO UPDATE SET commit = excluded.commit, settings = excluded.settings"
)
_INSERT_CHANGE = "INSERT INTO changes (kind, name, what) VALUES (%s, %s, %s)"
_PRUNE = "DELETE FROM changes WHERE at < now() - make_interval(days => %s)"


def record_start(settings: type[BaseSettings], service: str) -> None:
    """Record in the database of `service` how this process was started. This happens in the background, as soon as the
    database accepts writes."""
    key_name = f"ONEHALL_{service.upper()}_DATABASE_URL"
    arguments = (database_url(service), statusz.process(), commit(), fingerprints(settings, key_name), key_name)

    def run() -> None:
        while True:
            try:
                save(*arguments)
            except psycopg2.Error as error:
                log.debug("the start is not noted yet: %s", type(error).__name__)
                time.sleep(_RETRY_SECONDS)
            else:
                return

    threading.Thread(target=run, name="note-start", daemon=True).start()


def save(url: str, process: str, new_commit: str, settings: dict[str, str], key_name: str) -> None:
    """Save with which commit and settings a process was started, and record what has changed since its last start.
    Raise `psycopg2.Error`."""
    with closing(connect(url, "onehall-start")) as connection, connection, connection.cursor() as cursor:
        cursor.execute(_LOCK)
        cursor.execute(_PREVIOUS, (process,))
        previous = cursor.fetchone()
        if previous == (new_commit, settings):
            return
        if previous and previous[0] != new_commit:
            cursor.execute(_INSERT_CHANGE, ("commit", process, f"from {previous[0]} to {new_commit}"))
        if previous and (names := changed(previous[1], settings, key_name)):
            cursor.execute(_INSERT_CHANGE, ("settings", process, ", ".join(names)))
        cursor.execute(_SAVE, (process, new_commit, Json(settings)))
        cursor.execute(_PRUNE, (RETENTION_DAYS,))

"""An example: a small case system of a department. Copy it, and put your own database and pages in the place of its
tables and commands. `docs/integrate/case-system.md` explains how to try it.

It may be killed at any moment, and so may the platform. Nothing is lost or done twice, because of three rules:

1. An event only says that a case has changed. `take` reads the case as it is now, so an event may come late or twice.
2. A decision of an official is a row of our own table (an outbox) before it is sent to the platform.
3. `send` retries the requests for this row until they get a response. Each request has an idempotency key, by which the
   platform recognises it. A note or file keeps its key if the official has to decide again, because it may have arrived
   before the refusal.
"""

from __future__ import annotations

import hashlib
import json
import logging
import os
import sqlite3
import sys
import threading
import time
from collections.abc import Sequence
from contextlib import closing
from functools import partial
from pathlib import Path
from typing import Any
from uuid import uuid4

import click

from onehall.contracts.case_actions import NEED_NOTE
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import CaseEvent
from onehall.departments import Api, BusError, ClientCredentials, Problem, Subscriber, TryLater
from onehall.departments.api import Case, CaseAction, CaseNoteWriting, Official
from onehall.departments.options import at_the_api, require_credentials, signing_in

TABLES = """
CREATE TABLE IF NOT EXISTS cases (number PRIMARY KEY, item, status, version, refusal);
CREATE TABLE IF NOT EXISTS decisions (
    number PRIMARY KEY, version, key, action, staff_number, name, note, document, file_name, file, tries DEFAULT 0
);
CREATE TABLE IF NOT EXISTS details (number PRIMARY KEY, body);
CREATE TABLE IF NOT EXISTS keys (number, content, key, PRIMARY KEY (number, content));
CREATE TABLE IF NOT EXISTS photos (number PRIMARY KEY, state);
CREATE VIEW IF NOT EXISTS desk AS SELECT * FROM cases WHERE number NOT IN (SELECT number FROM decisions)
    AND status IN ('submitted', 'accepted', 'provisionally_accepted');
"""
SUBSCRIPTION = "case-system"
PAUSE_SECONDS = 1
PHOTO_POLL_SECONDS = 30
SERVER_ERROR = 500
NEED_REASON = NEED_NOTE

log = logging.getLogger("case-system")


def open_database() -> sqlite3.Connection:
    database = sqlite3.connect(os.environ.get("CASE_SYSTEM_DATABASE", "case-system.db"), timeout=60)
    database.row_factory = sqlite3.Row
    while not switch_to_wal(database):
        time.sleep(PAUSE_SECONDS)
    database.executescript(TABLES)
    return database


def switch_to_wal(database: sqlite3.Connection) -> bool:
    """Return False if another connection is creating the file. SQLite does not apply its timeout to this statement."""
    try:
        database.execute("PRAGMA journal_mode = WAL")
    except sqlite3.OperationalError as error:
        if error.sqlite_errorcode != sqlite3.SQLITE_BUSY:
            raise
        return False
    return True


def take(database: sqlite3.Connection, api: Api, event: Envelope) -> None:
    """Save the case of an event as it is now. If the API is down, this raises an error, and the event waits."""
    if not isinstance(event.data, CaseEvent):
        return
    number = event.data.number
    ours = [case for case in api.list_cases(q=number, assigned="me") if case["number"] == number]
    with database:
        if ours:
            save(database, ours[0])
        else:
            # officers work on it
            database.execute("UPDATE cases SET status = 'elsewhere' WHERE number = ?", [number])


def poll_photos(database: sqlite3.Connection, api: Api) -> None:
    """Find out whether the photos have come for which officials have asked. An upload has no event."""
    if database.execute("SELECT 1 FROM desk JOIN photos USING (number) WHERE state = 'requested'").fetchone():
        save_open_cases(database, api)


def save_open_cases(database: sqlite3.Connection, api: Api) -> None:
    ours = list(api.list_cases(assigned="me", status="open"))
    with database:
        for case in ours:
            save(database, case)


def save(database: sqlite3.Connection, case: Case) -> None:
    """Save a case as the platform has returned it, unless a newer version is saved already: two threads read cases.
    After the last action, the case may be assigned to another department or to officers, and is then `elsewhere`."""
    status = case["status"] if case.get("assigned") in (None, "me") else "elsewhere"
    database.execute(
        "INSERT INTO cases VALUES (?, ?, ?, ?, NULL) ON CONFLICT DO UPDATE"
        " SET status = excluded.status, version = excluded.version, refusal = NULL WHERE excluded.version > version",
        [case["number"], case["item"], status, case["sequence"]],
    )
    if photo := case.get("photo"):
        database.execute("INSERT OR REPLACE INTO photos VALUES (?, ?)", [case["number"], photo])


def decide(
    database: sqlite3.Connection,
    number: str,
    action: str,
    official: tuple[str, str],
    note: str | None = None,
    document: str | None = None,
    file: Path | None = None,
    reason: str | None = None,
    details: dict[str, Any] | None = None,
) -> bool:
    """Save what an official does with a case. Return whether the case was on the desk.

    The applicant reads the `reason`, which the API calls `note`. Our `note` is for colleagues. The `file` is for one of
    the case's documents, and `details` are the other members of the action, such as `missing` or `granted`.

    If the action has warnings, the case returns to the desk with their codes. The official reads them, and decides
    again with these codes in `confirmed`.
    """
    body = (details or {}) | ({"note": reason} if reason else {})
    decision = (str(uuid4()), action, *official, note, document, file and file.name, file and file.read_bytes(), number)
    with database:
        insert = "INSERT INTO decisions SELECT number, version, ?, ?, ?, ?, ?, ?, ?, ?, 0 FROM desk WHERE number = ?"
        if not database.execute(insert, decision).rowcount:
            return False
        database.execute("INSERT OR REPLACE INTO details VALUES (?, ?)", [number, json.dumps(body)])
    return True


def key_of(database: sqlite3.Connection, decision: sqlite3.Row, part: str, *columns: str) -> str:
    """Return the idempotency key for the note or the file of a decision. If a refused decision had the same content in
    these columns, this is the key from then, so the platform does not save it twice."""
    content = hashlib.sha256(repr([part, *(decision[column] for column in columns)]).encode()).hexdigest()
    row = [decision["number"], content]
    with database:
        database.execute("INSERT OR IGNORE INTO keys VALUES (?, ?, ?)", [*row, f"{decision['key']}-{part}"])
    return str(database.execute("SELECT key FROM keys WHERE number = ? AND content = ?", row).fetchone()["key"])


def send(database: sqlite3.Connection, api: Api) -> bool:
    """Send the next decision to the platform. Return whether another one may follow at once."""
    decision = database.execute(
        "SELECT * FROM decisions LEFT JOIN details USING (number) ORDER BY tries, decisions.rowid LIMIT 1"
    ).fetchone()
    if decision is None:
        return False
    number = decision["number"]
    note_key = key_of(database, decision, "note", "note", "staff_number", "name")
    file_key = key_of(database, decision, "file", "file", "file_name", "document")
    try:
        case = tell(api, decision, note_key, file_key)
    except BusError as error:
        log.warning("%s: %s", number, error)
        with database:
            if isinstance(error, Problem) and error.status < SERVER_ERROR:
                # it was refused, for example because the applicant has changed the case: an official decides again
                confirmed = json.loads(decision["body"] or "{}").get("confirmed") or []
                refusal = describe_refusal(error, confirmed)
                database.execute("UPDATE cases SET refusal = ? WHERE number = ?", [refusal, number])
                database.execute("DELETE FROM decisions WHERE number = ?", [number])
            else:
                # it stays, and the others are sent first
                database.execute("UPDATE decisions SET tries = tries + 1 WHERE number = ?", [number])
        return False
    with database:
        save(database, case)
        database.execute("DELETE FROM decisions WHERE number = ?", [number])
        database.execute("DELETE FROM keys WHERE number = ?", [number])
    log.info("%s: %s", number, case["status"])
    return True


def describe_refusal(problem: Problem, confirmed: Sequence[str] = ()) -> str:
    """A 422 names only the new warnings. The next request must repeat those that are `confirmed` already."""
    if not problem.warnings:
        return str(problem)
    details = json.dumps({"confirmed": [*confirmed, *problem.warnings]}, ensure_ascii=False)
    return f"{problem} To go ahead anyway, add to --details: {details}"


def tell(api: Api, decision: sqlite3.Row, note_key: str | None = None, file_key: str | None = None) -> Case:
    """Make the API requests for a decision. Some of them may have been made already."""
    number, key = decision["number"], decision["key"]
    official: Official = {"id": decision["staff_number"], "name": decision["name"]}
    if decision["note"]:
        note: CaseNoteWriting = {"text": decision["note"], "official": official}
        api.add_case_note(number, note, idempotency_key=note_key or f"{key}-note")
    if decision["file"]:
        api.add_document(
            number,
            decision["file_name"],
            decision["file"],
            document=decision["document"],
            official_id=official["id"],
            official_name=official["name"],
            idempotency_key=file_key or f"{key}-file",
        )
    action: CaseAction = json.loads(dict(decision).get("body") or "{}")
    action |= {"action": decision["action"], "official": official}
    return api.act_on_case(number, action, if_match=f'"{decision["version"]}"', idempotency_key=key)


def keep_sending(credentials: ClientCredentials) -> None:
    api = Api(credentials)
    with closing(open_database()) as database:
        next_poll = time.monotonic()
        while True:
            has_sent = False
            try:
                has_sent = send(database, api)
                if time.monotonic() >= next_poll:
                    next_poll = time.monotonic() + PHOTO_POLL_SECONDS
                    poll_photos(database, api)
            except BusError as error:
                log.warning("%s", error)
            except Exception:  # such as a full disk: decisions wait, and are not lost
                log.exception("decisions cannot be sent now")
            if not has_sent:
                time.sleep(PAUSE_SECONDS)


@click.group()
def main() -> None:
    """A small case system of a department."""
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(message)s")
    logging.getLogger("pika").setLevel(logging.CRITICAL)


@main.command()
@signing_in
def run(amqp_uri: str, issuer: str | None, client_id: str | None, client_secret_file: Path | None) -> None:
    """Take the cases that this system has, and send what officials decide. Stop it as you like."""
    credentials = require_credentials(issuer, client_id, client_secret_file)
    threading.Thread(target=keep_sending, args=[credentials], daemon=True).start()
    while True:
        try:
            return receive(amqp_uri, credentials)
        except TryLater as error:
            log.warning("%s", error)
            time.sleep(PAUSE_SECONDS)
        except BusError as error:  # such as a wrong secret
            sys.exit(str(error))


def receive(amqp_uri: str, credentials: ClientCredentials) -> None:
    """Take the cases of this system until the process is stopped."""
    api = Api(credentials)
    with closing(open_database()) as database:
        subscription = api.create_subscription({"name": SUBSCRIPTION})
        while subscription["status"] == "starting":
            time.sleep(PAUSE_SECONDS)
            subscription = api.get_subscription(SUBSCRIPTION)
        # those that it got while there was no subscription
        save_open_cases(database, api)
        # skip the events of our own actions
        subscriber = Subscriber(
            amqp_uri, str(subscription["queue"]), tries=None, credentials=credentials, skip_own=True
        )
        subscriber.run(partial(take, database, api))


@main.command("list")
def list_desk() -> None:
    """List the cases that wait for an official."""
    with closing(open_database()) as database:
        cases = database.execute("SELECT * FROM desk LEFT JOIN photos USING (number) ORDER BY number").fetchall()
    for case in cases:
        photo = case["state"] and f"photo {case['state']}"
        click.echo("  ".join(filter(None, (case["number"], case["item"], case["status"], photo, case["refusal"]))))


@main.command("draft")
@click.argument("number")
@at_the_api
def show_draft(number: str, issuer: str | None, client_id: str | None, client_secret_file: Path | None) -> None:
    """Print what an approval would issue, and what the official has to enter. Send its `digest` in `result`."""
    api = Api(require_credentials(issuer, client_id, client_secret_file))
    try:
        draft = api.get_result_draft(number)
    except BusError as error:
        sys.exit(str(error))
    click.echo(json.dumps(draft, ensure_ascii=False, indent=2))


def read_details(text: str) -> dict[str, Any]:
    details = json.loads(text)
    if not isinstance(details, dict):
        raise click.BadParameter("give a JSON object")
    return details


@main.command("decide")
@click.argument("number")
@click.argument("action")
@click.option("--official", nargs=2, required=True, metavar="NUMBER NAME", help="Who decides: staff number and name.")
@click.option("--reason", help="What the applicant reads. A refusal needs it.")
@click.option("--details", type=read_details, metavar="JSON", help="Other members of the action, such as `missing`.")
@click.option("--note", help="A note for colleagues.")
@click.option("--document", help="The document of the case that the file is for.")
@click.option("--file", type=click.Path(exists=True, dir_okay=False, path_type=Path))
def decide_one(number: str, action: str, official: tuple[str, str], **more: Any) -> None:
    """Do an action on a case, such as `accept_and_approve`, `accept_and_refuse` or `ask_for_photo`."""
    if action in NEED_REASON and not (more["reason"] or "").strip():
        raise click.UsageError(f"{action} needs --reason, which the applicant reads. --note is only for colleagues")
    with closing(open_database()) as database:
        if not decide(database, number, action, official, **more):
            sys.exit(f"{number} waits for no decision: see `list`")


if __name__ == "__main__":
    main()

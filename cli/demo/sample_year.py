"""Creates a year of sample data (invented applications and messages) on the running platform, and counts them, for
`onehall demo year`.

With this data, people can try the page that shows a department what to improve. In the last month, three things go
wrong. If the command was interrupted, running it again adds what is missing.
"""

from __future__ import annotations

import time
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date
from typing import Final

import click
from sqlalchemy import text

from chassis.config import settings
from chassis.db.database import Database, Session
from chassis.domain import places_file
from chassis.domain.calendars import published
from chassis.domain.places import Places
from chassis.domain.working_days import day_of
from chassis.messaging import event_history
from chassis.util import clock
from cli.commands.legacy_import import cases_transaction
from cli.common.identity_context import call_directly, explaining_key_errors, identity_call
from cli.common.settings_and_databases import cases_database, operator_settings
from cli.demo import sample_messages
from cli.demo.sample_cases import DEPARTMENT, Person, Staff, Year
from gateway.files.settings import FileSettings
from gateway.files.store import FileStore
from onehall.contracts.actors import SYSTEM, Actor
from onehall.contracts.id_numbers import with_check_digit
from services.cases.catalogue import cache
from services.cases.core.transaction import Transaction
from services.cases.reports.findings import aggregation
from services.identity.core.assurance import TAKE_OVER
from services.identity.people.persons.account_provisioning import find_or_open
from services.identity.people.persons.id_documents import read_card
from services.identity.people.staff.queries import find
from services.rating.settings import RatingSettings
from services.rating.topics.nightly_job import group_month
from services.rating.transaction import Transaction as RatingTransaction

_SURNAMES: Final = "王李张刘陈杨赵黄周吴"
_GIVEN: Final = ("秀英", "国强", "丽华", "建平", "晓燕", "志远", "玉兰")
_COUNTED_SECONDS: Final = 60
_IS_COUNTED: Final = text(
    """
    SELECT NOT EXISTS (SELECT FROM outbox WHERE position IS NULL)
        AND (SELECT max(position) FROM outbox) <= least(f.position, m.position)
    FROM counting_position AS f, findings_counted AS m
    """
)


_LAST_FILED: Final = text("SELECT max(submitted_at) FROM cases WHERE applicant = ANY (:accounts)")
_FORGET_ISSUERS: Final = text("UPDATE results SET issuer_name = NULL WHERE holder = ANY (:accounts)")
_HAVE_WRITTEN: Final = text("SELECT EXISTS (SELECT FROM matters WHERE kind = 'message' AND asker = ANY (:accounts))")


def invent() -> None:
    people, staff = _people()
    last = _invent_cases(people, staff)
    _invent_messages(people, staff, last)
    _wait_until_counted()
    click.echo(f"Sign in as `supervisor`, and open {operator_settings().base_url}/work/mend")


def _people() -> tuple[list[Person], Staff]:
    """Open accounts for the invented people, or find their existing accounts. Nobody can sign in to these accounts, and
    no living person has their ID numbers."""
    named = [
        (f"{surname}{given}", with_check_digit(f"11010118900102{n:03}"))
        for n, (surname, given) in enumerate((surname, given) for given in _GIVEN for surname in _SURNAMES)
    ]
    with explaining_key_errors(), identity_call().transaction() as tx:
        found = find_or_open(tx, [read_card(number, name) for name, number in named], TAKE_OVER)
        clerk, officer = (find(tx.session, lambda: tx.keys.vault, username) for username in ("clerk", "officer"))
    people = [
        Person(each.subject, *name_and_number) for each, name_and_number in zip(found, named, strict=True) if each
    ]
    at_hall = Actor(clerk, "hall", "hall", ("clerk",), hall="civic-centre")
    return people, Staff(at_hall, Actor(officer, "web", roles=("officer",), department=DEPARTMENT))


def last_month(session: Session, people: list[Person]) -> date | None:
    """Return the last month in which these people have applied for something."""
    last = session.execute(_LAST_FILED, {"accounts": [person.account for person in people]}).scalar_one()
    return None if last is None else day_of(last).replace(day=1)


def _invent_cases(people: list[Person], staff: Staff) -> date:
    """Invent the cases if there are none yet, and return their last month."""
    database = cases_database()
    catalogue = cache.published(database)
    files = settings.load(FileSettings)
    store = FileStore(files.files_url, files.files_options)
    with database.transaction() as session:
        if (last := last_month(session, people)) is None:
            now = clock.now()
            last = event_history.after(day_of(now).replace(day=1), -1)
            Year(cases_transaction(session, catalogue, now), people, staff, last, store.write).play()
            # this process has no directory, so `cases` names the authorities of these results (`issuer_backfill`)
            session.execute(_FORGET_ISSUERS, {"accounts": [person.account for person in people]})
    return last


def count(tx: Transaction) -> bool:
    """Count the published events for the statistics now, because the platform does so only once a minute. Return
    whether all events are published and counted."""
    while aggregation.count_batch(tx):
        pass
    return bool(tx.session.execute(_IS_COUNTED).scalar_one())


def _wait_until_counted() -> None:
    """Wait until the platform has published the events of the invented cases, and count them for the statistics."""
    database, deadline = cases_database(), time.monotonic() + _COUNTED_SECONDS
    catalogue = cache.published(database)
    while time.monotonic() < deadline:
        with database.transaction() as session:
            if count(cases_transaction(session, catalogue, clock.now())):
                return
        time.sleep(0.2)
    raise click.ClickException("the platform does not count the cases. See `onehall status`")


def have_written(session: Session, people: list[Person]) -> bool:
    """Return whether one of these people has written a message."""
    accounts = [person.account for person in people]
    return bool(session.execute(_HAVE_WRITTEN, {"accounts": accounts}).scalar_one())


def _invent_messages(people: list[Person], staff: Staff, last: date) -> None:
    """Write the invented messages if there are none yet. Then group them by what they say, as the platform does at
    night."""
    chosen = settings.load(RatingSettings)
    calendars = published(chosen.calendar_file)
    known = Places.of(places_file.read(chosen.places_file or places_file.SHIPPED_FILE))
    database = Database(settings.database_url("rating"), pool_size=1)

    @contextmanager
    def transaction() -> Iterator[RatingTransaction]:
        with database.transaction() as session:
            yield RatingTransaction(session, SYSTEM, clock.now(), calendars, chosen, known)

    with transaction() as tx:
        if not have_written(tx.session, people):
            sample_messages.write(tx, people, staff, last)
    group_month(transaction, call_directly, last, day_of(clock.now()))

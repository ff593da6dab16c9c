"""Creates a year of sample data (invented cases, ratings and messages) on the running platform, and counts them, for
`onehall demo year`.

Each step is one transaction, and is skipped if its data is there. So after an interruption, running the command again
adds what is missing, and a step is simply repeated if the platform was too busy for it.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from dataclasses import replace
from datetime import date
from functools import cache
from itertools import cycle
from typing import Final

import click
from sqlalchemy import text

from chassis.config import settings
from chassis.crypto.key_ids import ids_of
from chassis.db.database import Database, Session
from chassis.domain import places_file
from chassis.domain.calendars import Calendars, published
from chassis.domain.places import Places
from chassis.domain.working_days import day_of
from chassis.messaging import event_history
from chassis.util import clock
from cli.common import key_claims
from cli.common.cases_context import cases_transaction, load_places
from cli.common.i18n import current_language
from cli.common.identity_context import call_directly, explaining_key_errors, identity_call, vault
from cli.common.key_claims import open_file_store
from cli.common.settings_and_databases import database_of, operator_settings
from cli.demo import (
    department_programs,
    sample_help_desks,
    sample_messages,
    sample_ratings,
    sample_venues,
    text_messages,
)
from cli.demo.retries import retry, wait_for
from cli.demo.sample_applications import Person
from cli.demo.sample_cases import Casework, Staff
from cli.demo.sample_stories import MONTHS, Year
from cli.upgrade.issuer_names import save_issuer_names
from gateway.printing.fonts import wait_for_fonts
from onehall.contracts.actors import SYSTEM, Actor
from onehall.contracts.id_numbers import with_check_digit
from services.cases.catalogue import cache as catalogues
from services.cases.catalogue.in_memory import Catalogue
from services.cases.core.handling.assignable_officers import save_own_name
from services.cases.core.transaction import Transaction
from services.cases.reports.document_figures import aggregation as document_figures
from services.cases.reports.findings import aggregation
from services.identity.core import store as identity_store
from services.identity.core.assurance import TAKE_OVER
from services.identity.core.transaction import Transaction as IdentityTransaction
from services.identity.demo import ACCOUNTS, CLIENT_SECRET, DEPARTMENTS
from services.identity.people.persons.account_provisioning import find_or_open
from services.identity.people.persons.id_documents import read_card
from services.identity.people.staff.queries import find
from services.notify.domain import INBOX
from services.notify.preferences import commands as preferences
from services.notify.settings import DEFAULT_ZONE
from services.rating.encryption import ciphers_in
from services.rating.settings import RatingSettings
from services.rating.statistics.snapshots import make_snapshot
from services.rating.topics.nightly_job import group_month
from services.rating.transaction import Transaction as RatingTransaction

_SURNAMES: Final = "王李张刘陈杨赵黄周吴"
_GIVEN: Final = ("秀英", "国强", "丽华", "建平", "晓燕", "志远", "玉兰", "文斌")
_OFFICERS: Final = {
    str(account.department): account
    for account in ACCOUNTS
    if account.roles == ("officer",) and not account.hall and account.department in DEPARTMENTS
}
_IS_COUNTED: Final = text(
    """
    SELECT NOT EXISTS (SELECT FROM outbox WHERE position IS NULL)
        AND (SELECT max(position) FROM outbox) <= least(f.position, m.position)
    FROM counting_position AS f, findings_counted AS m
    """
)
_LOCK: Final = text("SELECT pg_try_advisory_xact_lock(hashtextextended('demo year', 0))")
_FIRST_FILED: Final = text("SELECT min(submitted_at) FROM cases WHERE applicant = ANY (:accounts)")
_HAS_OTHER_CASES: Final = text("SELECT EXISTS (SELECT FROM cases WHERE applicant <> ALL (:accounts))")
_RESULTS: Final = text("SELECT CAST(id AS text) FROM results WHERE holder = ANY (:accounts)")
_HAVE_WRITTEN: Final = text("SELECT EXISTS (SELECT FROM matters WHERE kind = 'message' AND asker = ANY (:accounts))")


def invent() -> None:
    _invent(retry("open the sample accounts", _open_people))


def fill_unused() -> None:
    """Prepare a new demo for its first visitor. If it has other cases, only complete a year that was begun."""
    people = retry("open the sample accounts", _open_people_if_unused)
    retry("prepare the demo accounts", _prepare_demo_accounts)
    _invent(people)


def _open_people() -> list[Person]:
    with explaining_key_errors(), identity_call().transaction() as tx:
        return _open_accounts(tx)


def _open_people_if_unused() -> list[Person]:
    with explaining_key_errors(), identity_call().transaction() as tx:
        people = _open_accounts(tx)
        if _has_other_cases(people) and not _has_begun(people):
            click.echo("This platform has cases already, so none were invented. `onehall demo year` adds them.")
            # this also rolls the new accounts back
            raise click.exceptions.Exit
    return people


def _has_other_cases(people: list[Person]) -> bool:
    with _database("cases").transaction() as session:
        return bool(session.execute(_HAS_OTHER_CASES, {"accounts": [person.account for person in people]}).scalar_one())


def _has_begun(people: list[Person]) -> bool:
    with _database("cases").transaction() as session:
        return last_month(session, people) is not None


def _invent(people: list[Person]) -> None:
    staff = retry("find the demo's staff", _find_staff)
    retry("turn off the sample accounts' emails", lambda: _use_inbox_only(people))
    last = retry("invent the sample cases", lambda: _invent_cases(people, staff))
    ratings = retry("plan the sample ratings", lambda: _plan_ratings(people))
    wait_for("rate the sample cases", lambda: _are_invited(ratings))
    retry("rate the sample cases", lambda: _give_ratings(ratings, staff, last))
    retry("write the sample messages", lambda: _invent_messages(people, staff, last))
    wait_for("count the sample cases", _count_cases)
    base = operator_settings().base_url
    accounts = {person.account for person in people}
    retry("read the sample events", lambda: department_programs.read_events_about(base, CLIENT_SECRET, accounts))
    click.echo(f"Sign in as `supervisor`, and open {base}/work/mend")


def _open_accounts(tx: IdentityTransaction) -> list[Person]:
    """Open accounts for the invented people, or find their existing accounts. Nobody can sign in to these accounts, and
    no living person has their ID numbers."""
    named = [
        (f"{surname}{given}", with_check_digit(f"11010118900102{n:03}"))
        for n, (surname, given) in enumerate((surname, given) for given in _GIVEN for surname in _SURNAMES)
    ]
    _lock(tx.session)
    found = find_or_open(tx, [read_card(number, name) for name, number in named], TAKE_OVER)
    return [Person(account.subject, *card) for account, card in zip(found, named, strict=True) if account]


def _find_account(username: str) -> str:
    with _database("identity").transaction() as session:
        return find(session, vault, username)


def _find_staff() -> Staff:
    officers = {
        department: Actor(_find_account(account.username), "web", roles=account.roles, department=department)
        for department, account in _OFFICERS.items()
    }
    return Staff(Actor(_find_account("clerk"), "hall", "hall", ("clerk",), hall="civic-centre"), officers)


def _prepare_demo_accounts() -> None:
    """Send their messages in the terminal's language, and text messages to `citizen`, unless they have chosen."""
    citizen = _find_account("citizen")
    with identity_call().transaction() as tx:
        identity_store.set_default_language(tx.session, [account.username for account in ACCOUNTS], current_language())
        locale = identity_store.list_locales(tx.session, [citizen]).get(citizen)
    if locale:
        with _database("notify").transaction() as session:
            text_messages.enable(session, citizen, locale)


def _use_inbox_only(people: list[Person]) -> None:
    """Invented people have no address, so each email to them would fail."""
    with _database("notify").transaction() as session:
        for person in people:
            preferences.save(session, person.account, {"locale": current_language(), "channels": [INBOX]}, DEFAULT_ZONE)


def last_month(session: Session, people: list[Person]) -> date | None:
    """Return the last whole month of these people's year, or None if they have no cases."""
    first = session.execute(_FIRST_FILED, {"accounts": [person.account for person in people]}).scalar_one()
    return None if first is None else event_history.after(day_of(first).replace(day=1), MONTHS - 1)


@contextmanager
def begin_casework(begin: Callable[[], AbstractContextManager[Transaction]], staff: Staff) -> Iterator[Transaction]:
    """Begin the long transaction for the cases, which must lock nothing that a visitor needs.

    Visitors work as the same officers. These are saved first, so their actions in the past write nothing about them.
    """
    with begin() as tx:
        for department, officer in staff.officers.items():
            save_own_name(tx.acting_as(officer), _OFFICERS[department].name)
    with begin() as tx:
        _lock(tx.session)
        yield tx


def _invent_cases(people: list[Person], staff: Staff) -> date:
    """Invent the cases if there are none yet, and return their last whole month."""
    # the specimens need them
    wait_for_fonts()
    store = open_file_store()
    with begin_casework(_in_cases, staff) as tx:
        if (last := last_month(tx.session, people)) is None:
            today = day_of(tx.now)
            last = event_history.after(today.replace(day=1), -1)
            Year(Casework(tx, people, staff, store.write), today).play()
            # the year is played without the directory, which has the names of the authorities
            results = tx.session.execute(_RESULTS, {"accounts": [person.account for person in people]}).scalars().all()
            save_issuer_names(replace(tx, places=load_places(tx.session)), results)
    return last


def _plan_ratings(people: list[Person]) -> list[sample_ratings.Rating]:
    with _in_cases() as cases:
        return sample_ratings.plan(cases, people)


def _are_invited(ratings: list[sample_ratings.Rating]) -> bool:
    with _database("rating").transaction() as session:
        return sample_ratings.are_invited(session, ratings)


def _give_ratings(ratings: list[sample_ratings.Rating], staff: Staff, last: date) -> None:
    # a transaction for each, because a visitor's rating needs the same counters
    for rating, praise in zip(ratings, cycle(sample_ratings.PRAISE)):
        with _in_rating() as tx:
            _lock(tx.session)
            sample_ratings.give(tx, rating, staff, praise)
    with _in_rating() as tx:
        _lock(tx.session)
        sample_venues.add(tx, staff.officers)
        sample_help_desks.add(tx, staff.officers, last)
    with _in_rating() as tx:
        make_snapshot(tx)


def count(tx: Transaction) -> bool:
    """Count the published events for the statistics now, because the platform does so only once a minute. Return
    whether all events are published and counted."""
    while aggregation.count_batch(tx) or document_figures.count_batch(tx):
        pass
    return bool(tx.session.execute(_IS_COUNTED).scalar_one())


def _count_cases() -> bool:
    with _in_cases() as tx:
        return count(tx)


def have_written(session: Session, people: list[Person]) -> bool:
    """Return whether one of these people has written a message."""
    accounts = [person.account for person in people]
    return bool(session.execute(_HAVE_WRITTEN, {"accounts": accounts}).scalar_one())


def _invent_messages(people: list[Person], staff: Staff, last: date) -> None:
    """Write the invented messages if there are none yet. Then group them by what they say, as the platform does at
    night."""
    with _in_rating() as tx:
        _lock(tx.session)
        if not have_written(tx.session, people):
            sample_messages.write(tx, people, staff, last)
    group_month(_in_rating, call_directly, last, day_of(clock.now()))


def _lock(session: Session) -> None:
    if not session.execute(_LOCK).scalar_one():
        raise click.ClickException("another command is inventing the year already: wait for it")


@cache
def _database(service: str) -> Database:
    return database_of(service)


@cache
def _load_catalogue() -> Catalogue:
    return catalogues.published(_database("cases"))


def _in_cases() -> AbstractContextManager[Transaction]:
    return cases_transaction(_database("cases"), _load_catalogue(), clock.now())


@cache
def _load_rating_context() -> tuple[Calendars, RatingSettings, Places]:
    chosen = settings.load(RatingSettings)
    places = Places.of(places_file.read(chosen.places_file or places_file.SHIPPED_FILE))
    return published(chosen.calendar_file), chosen, places


@contextmanager
def _in_rating() -> Iterator[RatingTransaction]:
    calendars, chosen, places = _load_rating_context()
    key_claims.claim(_database("rating"), "rating", ids_of(chosen.rating_key, chosen.other_rating_key))
    with _database("rating").transaction() as session:
        yield RatingTransaction(session, SYSTEM, clock.now(), calendars, chosen, ciphers_in(chosen), places)

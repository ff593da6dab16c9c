"""The context in which commands call the functions of `cases`: its keys, its deadlines and its places."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime
from functools import cache

from pydantic import SecretStr

from chassis.config import settings
from chassis.crypto.key_ids import ids_of
from chassis.db.database import Database, Session
from chassis.domain.calendars import published
from chassis.domain.deadline_settings import DeadlineSettings
from chassis.domain.place_settings import PlaceSettings
from cli.common import key_claims
from onehall.contracts.actors import SYSTEM
from services.cases.catalogue.in_memory import Catalogue
from services.cases.city.cache import LiveCity
from services.cases.city.cross_region.city_directory import Places
from services.cases.core.encryption import ciphers_of
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.deadlines import Escalation, Rules


class CaseworkSettings(DeadlineSettings):
    """The settings of `cases` that determine deadlines, and its encryption key."""

    cases_key: SecretStr
    other_cases_key: SecretStr | None = None
    answer_days: int = 10


@contextmanager
def cases_transaction(database: Database, catalogue: Catalogue, now: datetime) -> Iterator[Transaction]:
    # in a transaction of its own, because it locks a row that all replicas update
    claim_key(database)
    with database.transaction() as session:
        yield make_transaction(session, catalogue, now)


def claim_key(database: Database) -> None:
    key_claims.claim(database, "cases", ids_of(casework_settings().cases_key, casework_settings().other_cases_key))


def make_transaction(session: Session, catalogue: Catalogue, now: datetime) -> Transaction:
    """The caller has claimed the key."""
    chosen = casework_settings()
    other = chosen.other_cases_key
    return Transaction(
        session=session,
        actor=SYSTEM,
        now=now,
        ciphers=ciphers_of(chosen.cases_key.get_secret_value(), other.get_secret_value() if other else None),
        read_catalogue=lambda: catalogue,
        calendars=published(chosen.calendar_file),
        rules=Rules(
            chosen.due_soon_days,
            tuple(Escalation(escalation.days, escalation.role) for escalation in chosen.escalations),
            chosen.answer_days,
        ),
    )


def load_places(session: Session) -> Places:
    return LiveCity().within(session, settings.load(PlaceSettings)).places


@cache
def casework_settings() -> CaseworkSettings:
    return settings.load(CaseworkSettings)

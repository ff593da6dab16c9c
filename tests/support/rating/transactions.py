"""Makes the transactions with which commands and queries of `rating` are called, for tests that do this without the
service."""

from datetime import UTC, datetime
from typing import Any

from pydantic import SecretStr

from chassis.db.database import Session
from chassis.domain.calendars import WEEKDAYS_EVERYWHERE, Calendars
from onehall.contracts.actors import SYSTEM, Actor
from services.rating.encryption import Ciphers, ciphers_of
from services.rating.settings import RatingSettings
from services.rating.transaction import Transaction
from tests.support.factories.encryption_keys import KEY

CIPHERS = ciphers_of(KEY)

_REQUIRED = {
    "environment": "local",
    "base_url": "https://hall.example",
    "amqp_uri": SecretStr("amqp://broker.invalid/"),
    "rpc_secret": SecretStr("secret-of-tests"),
    "rating_key": SecretStr(KEY),
}


def rating_transaction(
    session: Session,
    actor: Actor = SYSTEM,
    now: datetime | None = None,
    calendars: Calendars = WEEKDAYS_EVERYWHERE,
    *,
    ciphers: Ciphers = CIPHERS,
    **settings: Any,
) -> Transaction:
    """Return the object with which commands and queries of `rating` are called. Without `calendars`, every weekday is a
    working day. `settings` are those that differ from the defaults."""
    chosen = RatingSettings.model_construct(**_REQUIRED | settings)
    return Transaction(session, actor, now or datetime.now(UTC), calendars, chosen, ciphers)

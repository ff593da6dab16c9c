"""Makes the transactions with which commands and queries of `cases` are called, for tests that do this without the
service."""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from typing import Any

from chassis.db.database import Database, Session
from onehall.contracts.actors import SYSTEM, Actor
from services.cases.catalogue.in_memory import Catalogue
from services.cases.catalogue.yaml_loader import shipped
from services.cases.core.encryption import Ciphers
from services.cases.core.transaction import Transaction
from tests.support.factories.encryption_keys import CIPHERS

SHIPPED = shipped()
ID_NUMBER = "11010519491231002X"
"""The ID number in the examples of the items. In the tests, it belongs to the applicant."""


def transaction(
    session: Session,
    actor: Actor = SYSTEM,
    now: datetime | None = None,
    catalogue: Catalogue = SHIPPED,
    id_number: str | None = ID_NUMBER,
    ciphers: Ciphers = CIPHERS,
    **more: Any,
) -> Transaction:
    """Return the object with which commands and queries of `cases` are called. `more` are other fields of this object.
    Without them, every weekday is a working day, and there is a single region."""
    return Transaction(
        session, actor, now or datetime.now(UTC), ciphers, lambda: catalogue, id_number=id_number, **more
    )


@contextmanager
def opened(database: Database, **fields: Any) -> Iterator[Transaction]:
    """Begin a database transaction, and yield the object with which commands and queries of `cases` are called.
    `fields` are the arguments of `transaction`."""
    with database.transaction() as session:
        yield transaction(session, **fields)

"""The registers of records. They are rows of `registries` without kinds of evidence, so each has its own breaker."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.webhooks.retry_policy import CircuitBreaker
from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.records.record_type import RecordType
from onehall.contracts.region_code import PATTERN
from services.cases.catalogue import store as catalogue_store
from services.cases.catalogue.record_types import choose_type, load_types
from services.cases.documents.evidence_sources import store as sources
from services.cases.documents.evidence_sources.domain import Registry, list_connection_errors

DEFAULT_REQUESTS: Final = 4
MAX_REQUESTS: Final = 32


@dataclass(frozen=True, slots=True)
class Connection:
    """What an operator enters. `region` is that of the issuing office. Without it, the register is the whole city's."""

    name: str
    owner: str
    url: str
    client_id: str
    types: Sequence[str]
    max_requests: int = DEFAULT_REQUESTS
    region: str | None = None
    for_applications: bool | None = None
    """Whether it accepts the purpose `application`. None keeps what was said about these types of this owner."""


@dataclass(frozen=True, slots=True)
class RecordSource:
    """A record type with the register that has it."""

    type: RecordType
    register: str
    owner: str
    region: str | None
    max_requests: int
    at_counter: bool
    breaker: CircuitBreaker
    for_applications: bool


_SOURCES = text(
    """
    SELECT name, owner, region, max_requests, at_counter, for_applications, failures, rests_until, type,
        (SELECT description FROM record_types WHERE code = type ORDER BY version DESC LIMIT 1) AS description
    FROM registries, unnest(registries.record_types) WITH ORDINALITY AS listed (type, position)
    WHERE ended_at IS NULL ORDER BY made_at, name, position
    """
)
_SAVE = text(
    "UPDATE registries SET record_types = :types, max_requests = :max_requests, region = :region,"
    " at_counter = :at_counter, for_applications = :for_applications WHERE name = :name"
)
_SWITCH = text("UPDATE registries SET at_counter = :is_on WHERE name = :name")
_LOCK = text("SELECT pg_advisory_xact_lock(hashtext('onehall.record-registers'))")
_DELETE_ENQUIRIES = text("DELETE FROM record_enquiries WHERE registry = :name")


def load_sources(session: Session) -> dict[str, RecordSource]:
    """Return the connected record types by their codes, in the order in which they were connected."""
    found = {}
    for row in session.execute(_SOURCES):
        found[row.type] = RecordSource(
            type=choose_type(row.type, row.description),
            register=row.name,
            owner=row.owner,
            region=row.region,
            max_requests=row.max_requests,
            at_counter=row.at_counter,
            breaker=CircuitBreaker(row.failures, row.rests_until),
            for_applications=row.for_applications,
        )
    return found


def connect(
    session: Session, connection: Connection, departments: Collection[str], *, plain: bool, now: datetime
) -> None:
    """Add a register, or change it. `plain` allows http. Raise `InvalidInput` with all errors."""
    session.execute(_LOCK)
    name = connection.name
    registry = Registry(name, connection.owner, True, connection.url.rstrip("/"), connection.client_id, ())
    connected = load_sources(session)
    errors = list_connection_errors(registry, plain=plain) + _list_errors(session, connection, departments, connected)
    if errors:
        raise InvalidInput(errors)
    previous = sources.get_registry(session, name)
    if previous is not None and previous.owner != connection.owner:
        # the new owner must not issue a proof of what the previous one has said
        session.execute(_DELETE_ENQUIRIES, {"name": name})
    # a department has allowed the counter only for the types that the register had then
    allowed = {code for code, source in connected.items() if source.at_counter and source.owner == connection.owner}
    for_applications = connection.for_applications
    if for_applications is None:
        owned = [source for source in connected.values() if (source.register, source.owner) == (name, connection.owner)]
        for_applications = {source.type.code for source in owned if source.for_applications} >= set(connection.types)
    sources.save_registry(session, registry, now)
    values = {
        "name": name,
        "types": list(dict.fromkeys(connection.types)),
        "max_requests": connection.max_requests,
        "region": connection.region,
        "at_counter": allowed.issuperset(connection.types),
        "for_applications": for_applications,
    }
    session.execute(_SAVE, values)
    if not connected:
        # replicas reload the city, which says whether it has records
        catalogue_store.increment_revision(session)


def _list_errors(
    session: Session, connection: Connection, departments: Collection[str], connected: dict[str, RecordSource]
) -> list[Fault]:
    errors = []
    previous = sources.get_registry(session, connection.name)
    if previous is not None and previous.kinds:
        errors.append(Fault(pointer="/name", rule="otherRegister", value=connection.name))
    if connection.owner not in departments:
        errors.append(Fault(pointer="/owner", rule="known", value=sorted(departments)))
    known = load_types(session)
    if not connection.types or not known.keys() >= set(connection.types):
        errors.append(Fault(pointer="/record", rule="known", value=sorted(known)))
    others = {connected[code].register for code in connection.types if code in connected} - {connection.name}
    if others:
        errors.append(Fault(pointer="/record", rule="oneRegister", value=min(others)))
    if connection.region is not None and not PATTERN.fullmatch(connection.region):
        errors.append(Fault(pointer="/region", rule="regionCode", value=connection.region))
    return errors


def save_counter_switch(session: Session, name: str, is_on: bool) -> None:
    session.execute(_SWITCH, {"name": name, "is_on": is_on})

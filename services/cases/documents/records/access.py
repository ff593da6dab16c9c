"""Applies `can_read_record`, and adds what a counter needs: the department's switch and `counter_lookups`."""

from __future__ import annotations

from typing import Final

from chassis.domain.responses.records import COUNTER_OFF
from onehall.contracts.access import RECORD
from onehall.contracts.actors import IN_PERSON, Actor
from onehall.contracts.errors import NotPermitted, StepUpRequired
from onehall.contracts.record_access import find_record_refusal
from services.cases.core import access_log
from services.cases.core.transaction import Transaction
from services.cases.documents import counter_lookups
from services.cases.documents.records.registers import RecordSource

ACTION: Final = "read_record"


def require_reader(actor: Actor) -> None:
    refusal = find_record_refusal(actor)
    if refusal == "level":
        raise StepUpRequired(IN_PERSON)
    if refusal is not None:
        raise NotPermitted(ACTION, refusal)


def is_offered(actor: Actor, source: RecordSource | None) -> bool:
    """After `require_reader`, only a clerk can be acting for the person."""
    return actor.act is None or (source is not None and source.at_counter)


def require_offered(actor: Actor, source: RecordSource | None) -> None:
    if not is_offered(actor, source):
        raise NotPermitted(ACTION, COUNTER_OFF)


def log_access(tx: Transaction) -> None:
    access_log.log_personal_data_access(tx, tx.actor.subject, RECORD)


def note_reading(tx: Transaction, record_id: str) -> None:
    """Log that a record or proof is read. A clerk's reading also counts once a visit, and the person is notified."""
    if tx.actor.act is not None:
        counter_lookups.note_lookup(tx, record_id, tx.actor.subject)
    log_access(tx)

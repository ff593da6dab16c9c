"""Starts and reads enquiries. No RPC waits for a register: `registries-cases` sends the request, and callers poll."""

from __future__ import annotations

import uuid
from collections.abc import Mapping
from dataclasses import asdict, dataclass
from datetime import date, timedelta
from typing import Any, Final

from chassis.db import rate_limits
from chassis.domain.responses.records import NO_DOCUMENT, Enquiry, Record
from chassis.domain.working_days import day_of
from chassis.util.timestamps import time_view
from onehall.contracts.access import COUNTER, OWN_REQUEST
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted
from onehall.contracts.identity_documents import KINDS
from onehall.contracts.records.protocol import APPLICATION, Holder, Period, RecordRequest, is_month
from onehall.contracts.records.record_type import RecordType
from services.cases.catalogue.record_rules import RecordRule
from services.cases.core.draft_access import parse_id
from services.cases.core.transaction import Transaction
from services.cases.documents.records import access, counts, enquiry_store, views
from services.cases.documents.records.enquiry_store import StoredEnquiry
from services.cases.documents.records.registers import RecordSource, load_sources
from services.cases.documents.records.tiles import describe_tile
from services.cases.documents.results.rate_limits import ResultKeys, too_many
from services.cases.rules.validation import field_error

ACCOUNT_LIMIT: Final = rate_limits.Rule("record-enquiry", 20, timedelta(seconds=30))
QUEUE_PER_SLOT: Final = 25
"""At 200 ms for a request, the last enquiry in a full queue waits five seconds."""
_DEFAULT_MONTHS: Final = 12


@dataclass(frozen=True, slots=True)
class OpenedEnquiry:
    stored: StoredEnquiry
    sources: Mapping[str, RecordSource]
    record: Record | None

    @property
    def source(self) -> RecordSource:
        return self.sources[self.stored.type]

    @property
    def can_be_proved(self) -> bool:
        """An empty table would pass for a proof that nothing was paid."""
        return self.record is not None and bool(self.record["rows"] or not self.record["columns"])


def start_enquiry(tx: Transaction, keys: ResultKeys, code: str, period: object, district: str | None) -> Enquiry:
    access.require_reader(tx.actor)
    sources = load_sources(tx.session)
    source = sources.get(code)
    if source is None:
        raise NotFound("record type", code[:64])
    access.require_offered(tx.actor, source)
    request = RecordRequest(
        type=source.type,
        holder=_require_holder(tx.account),
        period=_read_period(source.type, period, day_of(tx.now)),
        purpose=COUNTER if tx.actor.act else OWN_REQUEST,
    )
    if exceeded := rate_limits.take(tx.session, [keys.of_account(ACCOUNT_LIMIT, tx.actor.subject)], tx.now):
        raise too_many(exceeded)
    return _describe(tx, OpenedEnquiry(_enqueue(tx, source, request), sources, None), district)


def start_for_evidence(tx: Transaction, source: RecordSource, rule: RecordRule, holder: Holder, evidence: str) -> bool:
    """Ask for what the rule names, for the evidence of a draft. Return False if the register is overloaded."""
    period = None
    if source.type.period_column is not None:
        # the protocol needs a period even if no rows are stored
        period = Period.ending(day_of(tx.now), min(max(rule.months, 1), source.type.max_months))
    request = RecordRequest(rule.narrow(source.type), holder, period, APPLICATION)
    return _enqueue(tx, source, request, evidence).status == "waiting"


def _enqueue(
    tx: Transaction, source: RecordSource, request: RecordRequest, evidence: str | None = None
) -> StoredEnquiry:
    enquiry_id = str(uuid.uuid4())
    about = (enquiry_id, source.register, source.type.code, views.describe_period(request.period))
    if refusal := _find_overload(tx, source):
        stored = StoredEnquiry(*about, "failed", tx.now, None)
        _count_failed(tx, source.register, refusal, 1)
    else:
        access.note_reading(tx, evidence or enquiry_id)
        content = enquiry_store.encrypt(tx.ciphers.enquiries, enquiry_id, asdict(request))
        stored = StoredEnquiry(*about, "waiting", tx.now, content)
    enquiry_store.add(tx.session, tx.actor, stored, evidence)
    return stored


def get_enquiry(tx: Transaction, enquiry_id: str, district: str | None = None) -> Enquiry:
    return _describe(tx, open_enquiry(tx, enquiry_id), district)


def open_enquiry(tx: Transaction, enquiry_id: str) -> OpenedEnquiry:
    """Raise `NotFound` if it is somebody else's, has expired, or its register has been ended."""
    access.require_reader(tx.actor)
    known_id = parse_id(enquiry_id)
    stored = enquiry_store.find(tx.session, tx.actor, known_id, tx.now) if known_id else None
    sources = load_sources(tx.session)
    if stored is None or stored.type not in sources or sources[stored.type].register != stored.registry:
        raise NotFound("enquiry")
    access.require_offered(tx.actor, sources[stored.type])
    if stored.content is None:
        return OpenedEnquiry(stored, sources, None)
    record = enquiry_store.decrypt(tx.ciphers.enquiries, stored.id, stored.content)
    if record is None:
        raise NotFound("enquiry")
    return OpenedEnquiry(stored, sources, record)


def expire_enquiries(tx: Transaction) -> None:
    """This runs in `cases`, so that records are deleted and failures counted while the worker is down, too."""
    for source in load_sources(tx.session).values():
        counts.export_zeros(source.register)
    late = enquiry_store.fail_late(tx.session, tx.now)
    enquiry_store.delete_expired(tx.session, tx.now)
    for register in sorted(late):
        _count_failed(tx, register, "late", late[register])


def _count_failed(tx: Transaction, register: str, outcome: str, number: int) -> None:
    counts.add(tx.session, {register: counts.Counts(enquiries=number, failed=number)}, tx.now)
    counts.enquiry_outcomes.labels(register, outcome).inc(number)


def _find_overload(tx: Transaction, source: RecordSource) -> str | None:
    if source.breaker.is_open(tx.now):
        return "paused"
    if enquiry_store.count_waiting(tx.session, source.register, tx.now) >= source.max_requests * QUEUE_PER_SLOT:
        return "busy"
    return None


def list_holders(account: Mapping[str, Any] | None) -> list[Holder]:
    """Return the account's verified documents, the ID card first."""
    if account is None:
        return []
    documents = dict(account["documents"])
    return [Holder(kind, documents[kind], account["name"]) for kind in KINDS if kind in documents]


def _require_holder(account: Mapping[str, Any] | None) -> Holder:
    holders = list_holders(account)
    if not holders:
        raise NotPermitted(access.ACTION, NO_DOCUMENT)
    return holders[0]


def _read_period(record_type: RecordType, given: object, today: date) -> Period | None:
    if record_type.period_column is None:
        if given is not None:
            raise InvalidInput([field_error("/period", "additionalProperties", False)])
        return None
    default = Period.ending(today, min(_DEFAULT_MONTHS, record_type.max_months))
    if given is None:
        return default
    if not isinstance(given, dict):
        raise InvalidInput([field_error("/period", "type", "object")])
    if malformed := [name for name in ("first", "last") if not is_month(given.get(name))]:
        raise InvalidInput([field_error(f"/period/{name}", "format", "month") for name in malformed])
    period = Period(given["first"], given["last"])
    if period.last > default.last:
        raise InvalidInput([field_error("/period/last", "maximum", default.last)])
    if period.first > period.last:
        raise InvalidInput([field_error("/period/first", "maximum", period.last)])
    longest = Period.ending(date.fromisoformat(f"{period.last}-01"), record_type.max_months)
    if period.first < longest.first:
        raise InvalidInput([field_error("/period/first", "minimum", longest.first)])
    return period


def _describe(tx: Transaction, enquiry: OpenedEnquiry, district: str | None) -> Enquiry:
    stored = enquiry.stored
    others = []
    for code, source in enquiry.sources.items():
        if code != stored.type and access.is_offered(tx.actor, source):
            others.append(describe_tile(tx, source, district))
    return Enquiry(
        id=stored.id,
        type=describe_tile(tx, enquiry.source, district),
        status=stored.status_at(tx.now),
        period=stored.period,
        asked_at=time_view(stored.asked_at),
        expires_at=time_view(stored.asked_at + enquiry_store.RETENTION),
        record=views.mask_number(enquiry.record) if enquiry.record else None,
        can_issue_proof=enquiry.can_be_proved,
        proof=stored.id if stored.has_proof else None,
        is_proof_sealed=tx.has_seals,
        other_types=others,
    )

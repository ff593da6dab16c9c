"""Sends a subscription one sample event of any type, for developers who test their client on a local platform.

The case or the request in the event always exists, so that a client can ask the API about it. `case.submitted` and
`evidence.requested` make others act, so they really happen: a case is filed from the example of a service item. Any
other event is synthetic, about the newest case or an open request. Only this subscription receives it, and the case
does not change. A synthetic event has the sequence of the last real event, so the next real event still counts as
newer.
"""

from __future__ import annotations

import uuid
from dataclasses import replace
from typing import Any, Final, NamedTuple

from sqlalchemy import select

from chassis.messaging import queue_repair_requests
from chassis.util import request_context
from onehall.contracts.actors import Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import InvalidInput, ItemNotOnline, SubscriptionEnded
from onehall.contracts.event_catalogue import EVENT_TYPES
from onehall.contracts.events import EVENT_OF_TYPE, CaseEvent, CaseSubmitted, EvidenceEvent, EvidenceRequested
from onehall.contracts.filters import ANY, TYPES, matches
from services.cases.catalogue.evidence_kinds import CREDIT_CODE, ID_NUMBER
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import store
from services.cases.core.case_creation import file_case
from services.cases.core.locking_and_history import require_case
from services.cases.core.responsibility import with_responsible
from services.cases.core.store import Filing
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence import consent
from services.cases.documents.evidence import store as evidence_store
from services.cases.documents.evidence.domain import DEPARTMENT, ORGANISATION, Evidence
from services.cases.documents.evidence.source_lookup import sources_of
from services.cases.integrations import sample_event_payloads
from services.cases.integrations.subscriptions import queries as subscriptions
from services.cases.integrations.subscriptions.domain import Subscription
from services.cases.integrations.subscriptions.filters import field_error, passes
from services.cases.rules import validation
from services.cases.rules.workflow.case import Case

_APPLICANT: Final = Actor("00000000-0000-4000-8000-000000000000", "web")
"""The applicant of the cases that are filed here. There is no such account, so nobody gets messages about them."""


class SampleEvent(NamedTuple):
    """An event to send to a subscription, with its sequence.

    `is_real` says that it is a real event. A real event is in the outbox already.
    """

    event: CaseEvent | EvidenceEvent
    sequence: int
    is_real: bool


def trigger_event(tx: Transaction, name: str, event_type: str) -> dict[str, Any]:
    """Send an event of this type to the subscription, whatever types its filter names."""
    subscription = subscriptions.require_visible(tx, name)
    if event_type not in TYPES:
        raise InvalidInput([field_error("/type", "known", list(TYPES))])
    if subscription.ended_at is not None:
        raise SubscriptionEnded(name)
    kind: Any = EVENT_OF_TYPE[event_type]
    build = _of_evidence if issubclass(kind, EvidenceEvent) else _of_case
    event, sequence, is_real = build(tx, kind, subscription)
    passes_filter = matches(subscription.queue.patterns, event.routing_key)
    if not is_real or not passes_filter:
        actor = EVENT_TYPES[event_type].actor
        trace = request_context.traceparent.get(), request_context.correlation_id.get()
        envelope = Envelope(str(uuid.uuid4()), sequence, tx.now, _APPLICANT.channel, actor, event, *trace)
        queue_repair_requests.send(tx.session, subscription.queue, envelope)
    return {"type": event.type, "subject": event.subject, "case": event.number, "passes_filter": passes_filter}


def _of_case(tx: Transaction, kind: type[CaseEvent], subscription: Subscription) -> SampleEvent:
    is_filing = kind is CaseSubmitted
    case = (None if is_filing else _newest(tx, subscription)) or _file(tx, _matching_item(tx, subscription))
    facts = sample_event_payloads.facts(kind, case, tx.item(case.item, case.item_version), tx.now)
    return SampleEvent(with_responsible(tx.session, case.event(kind, **facts)), case.sequence, is_filing)


def _of_evidence(tx: Transaction, kind: type[EvidenceEvent], subscription: Subscription) -> SampleEvent:
    """Return an event about a request for evidence that the owner of the subscription can answer.

    If no service item fetches anything from the owner, there is no such request, and the event has a synthetic one.
    """
    owner = subscription.owner
    source_kind = ORGANISATION if tx.actor.organisation else DEPARTMENT
    is_request = kind is EvidenceRequested
    waiting = evidence_store.list_waiting(tx.session, source_kind, owner, reader=tx.actor, after=None, limit=1)
    request = waiting[0] if waiting and not is_request else _request_evidence(tx, source_kind, owner)
    if request is None:
        case = _newest(tx, subscription) or _file(tx, _matching_item(tx, subscription))
    else:
        case = require_case(store.load_case(tx.session, request.number), request.number)
    facts = sample_event_payloads.facts(kind, case, tx.item(case.item, case.item_version), tx.now)
    if request is not None:
        facts |= {"evidence": request.id, "paper": request.paper}
    about = {"number": case.number, "department": owner, "region": case.region, "kind": case.kind, "item": case.item}
    return SampleEvent(kind(**about, **facts), request.sequence if request else 1, is_request and request is not None)


def _newest(tx: Transaction, subscription: Subscription) -> Case | None:
    """Return the newest case that matches the subscription's filter."""
    parts = {"department": "departments", "region": "regions", "kind": "kinds", "item": "items"}
    named = {column: getattr(subscription.filter, part) for column, part in parts.items()}
    conditions = [store.cases.c[column].in_(values) for column, values in named.items() if values != (ANY,)]
    newest = select(store.cases.c.number).where(*conditions).order_by(store.cases.c.number.desc()).limit(1)
    number = tx.session.execute(newest).scalar_one_or_none()
    return None if number is None else store.load_case(tx.session, number)


def _matching_item(tx: Transaction, subscription: Subscription) -> ServiceItem:
    """Return an item whose cases match the subscription's filter."""
    event_filter = subscription.filter
    offered = [item for item in tx.catalogue.all() if passes(item, event_filter)]
    # prefer items that the department decides to items whose cases are only passed on to it
    offered.sort(key=lambda item: item.department not in event_filter.departments)
    item = next((item for item in offered if item.is_online and not item.is_joint), None)
    if item is None:
        raise ItemNotOnline(", ".join(item.code for item in offered[:3]))
    return item


def _file(tx: Transaction, item: ServiceItem) -> Case:
    form = validation.as_filed(item.description["example"], item.validator)
    filing = Filing(item, _APPLICANT.subject, _APPLICANT, validation.require_valid(form, item.validator), form)
    filed = file_case(tx, filing)
    assert filed is not None  # noqa: S101 - only a repeated key would file nothing
    return filed.case


def _request_evidence(tx: Transaction, source_kind: str, source: str) -> Evidence | None:
    """File a case with a consent to fetch a document from this source. Return None if no item fetches anything from
    it."""
    for item in tx.catalogue.all():
        for each in sources_of(item.description, tx.catalogue).values():
            if CREDIT_CODE in each.keys:
                # only the company can consent, and the sample's applicant is a person
                continue
            if (each.kind, each.code) == (source_kind, source) and item.is_online and not item.is_joint:
                case = _file(tx, item)
                # a document can only be fetched for the person to whom it belongs
                holder = item.description["example"].get(each.keys.get(ID_NUMBER), "")
                consent.consent(replace(tx, actor=_APPLICANT, id_number=holder), case.number, each.document)
                return evidence_store.list_states(tx.session, case.number)[0]
    return None

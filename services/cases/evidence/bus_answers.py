"""Answers that sources send over the bus.

They are handled like answers at the API, and a refusal is sent back over the bus.
"""

from __future__ import annotations

import logging
import textwrap
from collections.abc import Collection, Iterable
from dataclasses import replace
from datetime import timedelta
from typing import Any, Final

from chassis.crypto.encryption import SealedOtherwise
from chassis.db import deduplication
from contracts.actors import SYSTEM, Actor
from contracts.envelope import MAX_TEXT, Envelope
from contracts.errors import ActionNotAllowed, Fault, InvalidInput, NotFound, NotPermitted, ServiceError
from contracts.events import EvidenceAnswered, EvidenceAnswerRefused
from contracts.evidence import ANSWER_SCOPE
from services.cases.case_changes import lock
from services.cases.draft_access import id_in
from services.cases.evidence import commands, domain, metrics, store
from services.cases.evidence.answer_keys import AnswerKeys
from services.cases.evidence.case_events import tell_source
from services.cases.evidence.domain import Evidence
from services.cases.evidence.sources import schema_of
from services.cases.transaction import Transaction

log = logging.getLogger(__name__)

REMEMBERED: Final = timedelta(days=30)
"""How long answers are remembered, so that a repeated one is recognised.

The broker, or a client that got no confirmation, sends an answer again much sooner than that.
"""

MOST_REFUSALS: Final = 10
"""The number of wrong answers to one request that are refused with an event within `DEDUPLICATION_WINDOW`.

If a source sends more of them, it hears nothing about the others.
"""

_REASONS: Final[dict[type[ServiceError], str]] = {
    InvalidInput: "invalid-input",
    ActionNotAllowed: "action-not-allowed",
    NotPermitted: "not-permitted",
}
"""Maps the errors for a wrong answer to the names that the API has for them."""


def receive_answer(tx: Transaction, answer_keys: AnswerKeys, envelope: Envelope) -> None:
    """Handle an answer from the bus. The broker has verified that `department` is the sender
    (`chassis.runtime.consumer`)."""
    told = envelope.data
    assert isinstance(told, EvidenceAnswered)  # noqa: S101 - on_event selects by type
    known = id_in(told.evidence)
    found = store.load(tx.session, tx.seals.evidence, known) if known else None
    if found is None or found[0].source != told.department:
        _pass_over(told)
        return
    evidence = found[0]
    key = deduplication.key_of("evidence-answer", told.department, envelope.id)
    try:
        with tx.session.begin_nested():
            if deduplication.claim(tx.session, [key], REMEMBERED, tx.now):
                said = _opened(answer_keys, evidence, told.sealed)
                commands.answer(tx.acting_as(_program_of(evidence)), evidence.id, said)
    except NotFound:
        # the organisation's agreement has ended
        _pass_over(told)
    except (InvalidInput, ActionNotAllowed, NotPermitted) as refusal:
        metrics.evidence_answers_refused.labels(told.department).inc()
        if _may_be_told(tx, evidence) and deduplication.claim(tx.session, [key], REMEMBERED, tx.now):
            _refuse(tx, evidence, envelope.id, refusal)


def _may_be_told(tx: Transaction, evidence: Evidence) -> bool:
    """Return whether another refusal may be sent to the source.

    Each refusal stays in the history forever, so a faulty client gets only some.
    """
    keys = (deduplication.key_of("evidence-refusal", evidence.id, str(number)) for number in range(MOST_REFUSALS))
    return any(deduplication.claim(tx.session, [key], REMEMBERED, tx.now) for key in keys)


def _opened(answer_keys: AnswerKeys, evidence: Evidence, sealed: str) -> dict[str, Any]:
    """Decrypt an answer and return it. Raise `InvalidInput` if it cannot be decrypted or does not say which request it
    answers.

    It has to say that because it may have been delayed, and the request may have been repeated since.
    """
    try:
        said = answer_keys.open(evidence.id, sealed)
    except SealedOtherwise:
        raise InvalidInput([Fault(pointer="/sealed", rule="evidence.sealed-otherwise", value=True)]) from None
    if said.get("asked_at") is None:
        raise InvalidInput([Fault(pointer="/asked_at", rule="required", value=True)])
    return said


def _program_of(evidence: Evidence) -> Actor:
    program = Actor(subject=evidence.source, client=evidence.source, scopes=(ANSWER_SCOPE,))
    if evidence.source_kind == domain.DEPARTMENT:
        return replace(program, department=evidence.source)
    return replace(program, organisation=evidence.source)


def _pass_over(told: EvidenceAnswered) -> None:
    """Log and count an answer to a request that does not exist or that its sender may not answer.

    The sender gets no reply, because only the source of a request may learn that it exists.
    """
    log.warning("%s has answered a request for evidence that does not exist or that it may not answer", told.department)
    metrics.evidence_answers_strange.labels(told.department).inc()


def _refuse(tx: Transaction, evidence: Evidence, answer: str, refusal: ServiceError) -> None:
    case = lock(tx.session, evidence.number)
    locked = store.load(tx.session, tx.seals.evidence, evidence.id, for_update=True)
    if case is None or locked is None:
        return
    after = replace(locked[0], sequence=locked[0].sequence + 1)
    store.save(tx.session, after)
    faults = refusal.faults if isinstance(refusal, InvalidInput) else []
    told = faults_text(faults, schema_of(evidence.paper, tx.catalogue).get("properties", {}))
    why = {"answer": answer, "reason": _REASONS[type(refusal)], "faults": told}
    tell_source(tx.session, after, case, EvidenceAnswerRefused, SYSTEM, **why)


def faults_text(faults: Iterable[Fault], fields: Collection[str]) -> str:
    """Return errors as text such as `/valid_until:future /fields/full_name:required`.

    The text has no values, and only field names that are in `fields`. Any other name comes from the source and may
    contain personal data.
    """
    places = " ".join(f"{_place(fault['pointer'], fields)}:{fault['rule']}" for fault in faults)
    return textwrap.shorten(places, MAX_TEXT, placeholder=" ...") or "-"


def _place(pointer: str, fields: Collection[str]) -> str:
    _, where, *names = pointer.split("/")
    return f"/{where}/{names[0]}" if names and names[0] in fields else f"/{where}"

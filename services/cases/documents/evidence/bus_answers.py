"""Answers that sources send over the bus.

They are handled like answers at the API, and a refusal is sent back over the bus.

The broker authenticates the sender: a source's token allows one routing key of one exchange. A message that names
another sender or type is dropped. It must not become a dead letter, because a redrive would bypass the check. So the
broker never dead-letters the messages of this queue. Only `cases` does, after checking the sender. The cost: an answer
that crashes `cases` 100 times is lost, together with the answers that were prefetched with it. Their sources then get
`evidence.overdue`.

An answer on the bus must contain `asked_at`, the time of the request, so that a delayed answer is not mistaken for the
answer to a later request. Duplicates are detected by sender and id, and not by content: after the applicant has
declined an answer, the same answer may rightly come again.
"""

from __future__ import annotations

import logging
import textwrap
from collections.abc import Collection, Iterable
from dataclasses import replace
from datetime import timedelta
from typing import Any, Final

from chassis.crypto.encryption import DecryptionError
from chassis.db import cooldown_keys
from onehall.contracts.actors import SYSTEM, Actor
from onehall.contracts.envelope import MAX_TEXT, Envelope
from onehall.contracts.errors import ActionNotAllowed, Fault, InvalidInput, NotFound, NotPermitted, ServiceError
from onehall.contracts.events import EvidenceAnswered, EvidenceAnswerRefused
from onehall.contracts.evidence import ANSWER_SCOPE
from services.cases.core.draft_access import parse_id
from services.cases.core.locking_and_history import lock
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence import commands, domain, metrics, store
from services.cases.documents.evidence.bus_encryption_keys import AnswerKeys
from services.cases.documents.evidence.domain import Evidence
from services.cases.documents.evidence.source_lookup import schema_of
from services.cases.documents.evidence.source_requests_and_history import emit_to_source

log = logging.getLogger(__name__)

DEDUPLICATION_WINDOW: Final = timedelta(days=30)
"""How long answers are remembered, so that a repeated one is recognised.

The broker, or a client that got no confirmation, sends an answer again much sooner than that.
"""

MAX_REFUSALS: Final = 10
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
    event = envelope.data
    assert isinstance(event, EvidenceAnswered)  # noqa: S101 - on_event selects by type
    known = parse_id(event.evidence)
    found = store.load(tx.session, tx.ciphers.evidence, known) if known else None
    if found is None or found[0].source != event.department:
        _pass_over(event)
        return
    evidence = found[0]
    key = cooldown_keys.key_of("evidence-answer", event.department, envelope.id)
    try:
        with tx.session.begin_nested():
            if cooldown_keys.claim(tx.session, [key], DEDUPLICATION_WINDOW, tx.now):
                payload = _decrypted(answer_keys, evidence, event.sealed)
                commands.answer(tx.acting_as(_client_of(evidence)), evidence.id, payload)
    except NotFound:
        # the organisation's agreement has ended
        _pass_over(event)
    except (InvalidInput, ActionNotAllowed, NotPermitted) as refusal:
        metrics.evidence_answers_refused.labels(event.department).inc()
        if _may_send_refusal(tx, evidence) and cooldown_keys.claim(tx.session, [key], DEDUPLICATION_WINDOW, tx.now):
            _refuse(tx, evidence, envelope.id, refusal)


def _may_send_refusal(tx: Transaction, evidence: Evidence) -> bool:
    """Return whether another refusal may be sent to the source.

    Each refusal stays in the history forever, so a faulty client gets only some.
    """
    keys = (cooldown_keys.key_of("evidence-refusal", evidence.id, str(number)) for number in range(MAX_REFUSALS))
    return any(cooldown_keys.claim(tx.session, [key], DEDUPLICATION_WINDOW, tx.now) for key in keys)


def _decrypted(answer_keys: AnswerKeys, evidence: Evidence, encrypted: str) -> dict[str, Any]:
    """Decrypt an answer and return it. Raise `InvalidInput` if it cannot be decrypted or does not say which request it
    answers.

    It has to say that because it may have been delayed, and the request may have been repeated since.
    """
    try:
        payload = answer_keys.open(evidence.id, encrypted)
    except DecryptionError:
        raise InvalidInput([Fault(pointer="/sealed", rule="evidence.sealed-otherwise", value=True)]) from None
    if payload.get("asked_at") is None:
        raise InvalidInput([Fault(pointer="/asked_at", rule="required", value=True)])
    return payload


def _client_of(evidence: Evidence) -> Actor:
    client = Actor(subject=evidence.source, client=evidence.source, scopes=(ANSWER_SCOPE,))
    if evidence.source_kind == domain.DEPARTMENT:
        return replace(client, department=evidence.source)
    return replace(client, organisation=evidence.source)


def _pass_over(event: EvidenceAnswered) -> None:
    """Log and count an answer to a request that does not exist or that its sender may not answer.

    The sender gets no reply, because only the source of a request may learn that it exists.
    """
    log.warning(
        "%s has answered a request for evidence that does not exist or that it may not answer", event.department
    )
    metrics.evidence_answers_strange.labels(event.department).inc()


def _refuse(tx: Transaction, evidence: Evidence, answer: str, refusal: ServiceError) -> None:
    case = lock(tx.session, evidence.number)
    locked = store.load(tx.session, tx.ciphers.evidence, evidence.id, for_update=True)
    if case is None or locked is None:
        return
    after = replace(locked[0], sequence=locked[0].sequence + 1)
    store.save(tx.session, after)
    errors = refusal.faults if isinstance(refusal, InvalidInput) else []
    text = errors_text(errors, schema_of(evidence.paper, tx.catalogue).get("properties", {}))
    why = {"answer": answer, "reason": _REASONS[type(refusal)], "faults": text}
    emit_to_source(tx.session, after, case, EvidenceAnswerRefused, SYSTEM, **why)


def errors_text(errors: Iterable[Fault], fields: Collection[str]) -> str:
    """Return errors as text such as `/valid_until:future /fields/full_name:required`.

    The text has no values, and only field names that are in `fields`. Any other name comes from the source and may
    contain personal data.
    """
    joined = " ".join(f"{_safe_pointer(error['pointer'], fields)}:{error['rule']}" for error in errors)
    return textwrap.shorten(joined, MAX_TEXT, placeholder=" ...") or "-"


def _safe_pointer(pointer: str, fields: Collection[str]) -> str:
    _, where, *names = pointer.split("/")
    return f"/{where}/{names[0]}" if names and names[0] in fields else f"/{where}"

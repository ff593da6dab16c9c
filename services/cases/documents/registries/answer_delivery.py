"""Saves a register's answer to a request for evidence, in the same way as an answer from the owner's own API client."""

from __future__ import annotations

from datetime import datetime

from chassis.messaging import successor_routing
from onehall.contracts.errors import ActionNotAllowed, NotFound, NotPermitted
from services.cases.catalogue import handovers
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence import commands as evidence_commands
from services.cases.documents.evidence import domain, listed_documents
from services.cases.documents.evidence import store as evidence_store
from services.cases.documents.evidence.source_requests_and_history import lock_owner
from services.cases.documents.evidence_sources.domain import ClaimedQuestion
from services.cases.documents.registries.adapter import Answer
from services.cases.rules.case_number import filing_day


def deliver(tx: Transaction, claimed: ClaimedQuestion, answer: Answer) -> bool:
    """Save the answer. Return False if nobody waits for it any more.

    The request may have been withdrawn, answered in another way, or repeated with other keys.
    """
    found = evidence_store.load(tx.session, tx.ciphers.evidence, claimed.evidence)
    if found is not None:
        lock_owner(tx, found[0])
        found = evidence_store.load(tx.session, tx.ciphers.evidence, claimed.evidence)
    if found is None or found[0].asks != claimed.asks or found[0].status not in domain.WAITING:
        return False
    if found[0].source != claimed.registry.owner:
        return False
    if answer.listed:
        return _deliver_list(tx, *found, answer)
    # the worker has no copy of the city, from which the service's transactions know who has inherited a case
    successor_routing.route_to_successors(tx.session, handovers.load(tx.session).successors)
    try:
        evidence_commands.take_answer(tx, claimed.evidence, _given(answer, tx.now))
    except ActionNotAllowed, NotPermitted, NotFound:
        # the consent has ended
        return False
    return True


def _deliver_list(tx: Transaction, evidence: domain.Evidence, content: domain.Content, answer: Answer) -> bool:
    if not content.is_from_list or evidence.awaits_pick or not domain.is_consented(evidence, tx.now):
        return False
    today = filing_day(tx.now)
    valid = [document for document in answer.listed if document.valid_until is None or document.valid_until >= today]
    if valid:
        listed_documents.save_list(tx, evidence, content, valid)
    else:
        evidence_commands.take_answer(tx, evidence.id, domain.Answer(domain.NEEDS_CITIZEN))
    return True


def _given(answer: Answer, now: datetime) -> domain.Answer:
    # expired evidence proves nothing
    if answer.valid_until is not None and answer.valid_until < filing_day(now):
        return domain.Answer(domain.NEEDS_CITIZEN)
    return domain.Answer(str(answer.result), dict(answer.fields), answer.valid_until, holders=answer.holders)

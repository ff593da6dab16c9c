"""Releases requests that are no longer covered by an agreement, so that the applicant can hand in the document."""

from __future__ import annotations

from typing import Final

from sqlalchemy import DateTime, bindparam, text

from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import ActionNotAllowed, NotFound, NotPermitted
from services.cases.core.transaction import TransactionFactory
from services.cases.documents.evidence import commands, domain
from services.cases.documents.evidence_sources import commands as source_commands

BATCH: Final = 50

_UNCOVERED = text(
    """
    SELECT CAST(id AS text) FROM evidence
    WHERE source_kind = 'organisation' AND status IN ('asked', 'overdue') AND consented_until > :now
        AND NOT EXISTS (
            SELECT FROM source_agreements
            WHERE source_agreements.source = evidence.source AND ended_at IS NULL
                AND starts_at <= :now AND ends_at > :now
                AND documents ? evidence.paper AND items && ARRAY['*', evidence.item]
        )
    LIMIT :most
    """
).bindparams(bindparam("now", type_=DateTime(timezone=True)))


def release_uncovered(transaction: TransactionFactory) -> int:
    """Release all requests that no agreement covers any more, and return their number.

    Each request is released in its own transaction, because each one locks its case.
    """
    with transaction() as tx:
        uncovered = list(tx.session.execute(_UNCOVERED, {"now": tx.now, "most": BATCH}).scalars())
    for evidence in uncovered:
        with transaction() as tx:
            try:
                commands.take_answer(tx.acting_as(SYSTEM), evidence, domain.Answer(domain.NEEDS_CITIZEN))
            except ActionNotAllowed, NotPermitted, NotFound:
                # the request was answered or withdrawn in the meantime
                continue
            source_commands.withdraw(tx.session, evidence, tx.now)
    return len(uncovered)

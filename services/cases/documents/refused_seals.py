"""Seals that the seal service refuses: who is notified, and "Try now" for when the cause is fixed.

Operators can have the cause fixed. It often concerns all seals, so they get one notification for a series of refusals.
The officer of a result gets one, too, because its holder may need a stamped copy.
"""

from __future__ import annotations

import uuid
from typing import Final

from sqlalchemy import text

from chassis.messaging import outbox
from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import NotPermitted
from onehall.contracts.events import WorkSealRefused, WorkSealsRefused
from services.cases.core import store as cases
from services.cases.core.transaction import Transaction
from services.cases.documents.results.access import require_result
from services.cases.documents.results.official_seal_store import REFUSED_BACKOFF, WITHDRAWING
from services.cases.rules.workflow import roles

# refusals arrive side by side, and only the first one may find no other
_LOCK: Final = text("SELECT pg_advisory_xact_lock(hashtext('refused_seals'))")
_IS_IN_SERIES: Final = text(
    "SELECT EXISTS (SELECT FROM result_seals WHERE refused_since > :since)"
    " OR EXISTS (SELECT FROM proof_seals WHERE refused_since > :since)"
)
_MARK_RESULT: Final = text(
    """
    UPDATE result_seals AS seal SET refused_since = :now FROM results
    WHERE seal.id = CAST(:id AS uuid) AND refused_since IS NULL AND results.id = seal.result
    RETURNING results.number, seal.valid_until IS DISTINCT FROM :withdrawing AS is_awaited
    """
)
_MARK_QUEUED: Final = text(
    "UPDATE proof_seals SET refused_since = :now"
    " WHERE id = CAST(:id AS uuid) AND refused_since IS NULL AND sha256 IS NULL RETURNING id"
)
# without its reason the seal reads as awaited, and a second press changes nothing until the service has responded
_RETRY_RESULT: Final = text(
    "UPDATE result_seals SET next_at = :now, fault = NULL WHERE result = CAST(:result AS uuid) AND fault IS NOT NULL"
)
_RETRY_ALL: Final = (
    text("UPDATE result_seals SET next_at = :now, fault = NULL WHERE fault IS NOT NULL"),
    text("UPDATE proof_seals SET next_at = :now, fault = NULL WHERE fault IS NOT NULL"),
)


def record_refusal(tx: Transaction, seal_id: str) -> None:
    """Save the time of a seal's first refusal, and notify of it. Further refusals notify nobody."""
    tx.session.execute(_LOCK)
    is_in_series = tx.session.execute(_IS_IN_SERIES, {"since": tx.now - REFUSED_BACKOFF}).scalar_one()
    values = {"id": seal_id, "now": tx.now, "withdrawing": WITHDRAWING}
    result = tx.session.execute(_MARK_RESULT, values).one_or_none()
    if result is None and tx.session.execute(_MARK_QUEUED, values).one_or_none() is None:
        return
    if result is not None and result.is_awaited:
        _notify_officer(tx, result.number)
    if not is_in_series:
        outbox.add(tx.session, WorkSealsRefused(str(uuid.uuid4())), sequence=1, actor=SYSTEM)


def _notify_officer(tx: Transaction, number: str) -> None:
    case = cases.load_case(tx.session, number)
    if case is None:
        return
    account = "-"
    # only the department that has decided reads the reason
    if case.officer and case.handled_by == case.department:
        account = case.officer
    notice = WorkSealRefused(str(uuid.uuid4()), case.number, case.item, case.department, case.region, account)
    outbox.add(tx.session, notice, sequence=1, actor=SYSTEM)


def retry_seal(tx: Transaction, number: str) -> None:
    """Request the refused seal of a case's result at once."""
    case, result, _ = require_result(tx, number)
    if not roles.is_competent(tx.actor, case):
        raise NotPermitted("retry_seal")
    tx.session.execute(_RETRY_RESULT, {"result": result.id, "now": tx.now})


def retry_refused_seals(tx: Transaction) -> None:
    """Request all refused seals and withdrawals at once, also those of proofs and notices."""
    if not tx.actor.is_operator:
        raise NotPermitted("operator")
    for statement in _RETRY_ALL:
        tx.session.execute(statement, {"now": tx.now})

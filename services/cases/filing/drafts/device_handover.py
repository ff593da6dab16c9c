"""Device handover: continues a draft on another device. A QR code with a short-lived one-time token opens it there. It
does not replace signing in.

The other device must be signed in as the owner of the draft, so a stranger who photographs the code gains nothing. The
code is stored as a hash, so somebody who reads the database gains nothing either.
"""

from __future__ import annotations

import hashlib
import secrets
from datetime import datetime, timedelta
from typing import Any, Final

from sqlalchemy import text

from chassis.domain.responses.drafts import HandedDraft, HandoverCode, HandoverPreview
from chassis.util.timestamps import time_view
from onehall.contracts.actors import Actor
from onehall.contracts.authorization import may_file
from onehall.contracts.errors import NotFound
from services.cases.core.transaction import Transaction
from services.cases.filing.drafts.queries import load_draft
from services.cases.rules.workflow import roles

TTL: Final = timedelta(minutes=10)
_MAX_CHARACTERS = 100

# each draft has one code, and a new code replaces the old one
_OFFER = text(
    """
    INSERT INTO draft_handovers (draft, applicant, token_hash, expires_at)
    VALUES (CAST(:draft AS uuid), :applicant, :token_hash, :expires_at)
    ON CONFLICT (draft) DO UPDATE SET token_hash = excluded.token_hash, expires_at = excluded.expires_at
    """
)
_PEEK = text(
    """
    SELECT d.item FROM draft_handovers h JOIN drafts d ON d.id = h.draft
    WHERE h.token_hash = :token_hash AND h.applicant = :applicant AND h.expires_at > :now
    """
)
_TAKE = text(
    """
    DELETE FROM draft_handovers WHERE token_hash = :token_hash AND applicant = :applicant AND expires_at > :now
    RETURNING CAST(draft AS text) AS draft
    """
)


def offer(tx: Transaction, draft_id: str) -> HandoverCode:
    """Return a code that opens the draft on the person's other device.

    The code cannot be read again later.
    """
    draft = load_draft(tx, draft_id)
    token = secrets.token_urlsafe(32)
    values = {"draft": draft.id, "applicant": draft.applicant, "token_hash": _hash(token)}
    tx.session.execute(_OFFER, values | {"expires_at": tx.now + TTL})
    return {"token": token, "expires_at": time_view(tx.now + TTL)}


def peek(tx: Transaction, token: str) -> HandoverPreview:
    """Return the service item of the draft that the code opens.

    This does not use up the code, because a browser may load a link before anybody clicks it.
    """
    item = tx.session.execute(_PEEK, _params(tx.actor, token, tx.now)).scalar_one_or_none()
    if item is None or not may_file(tx.actor, item):
        raise NotFound("handover")
    return {"item": item}


def take(tx: Transaction, token: str) -> HandedDraft:
    """Use up the code, and return the id of the draft that it opens.

    A used, expired or foreign code always gives the same `NotFound`.
    """
    draft = tx.session.execute(_TAKE, _params(tx.actor, token, tx.now)).scalar_one_or_none()
    if draft is None:
        raise NotFound("handover")
    return {"draft": load_draft(tx, draft).id}


def _params(actor: Actor, token: str, now: datetime) -> dict[str, Any]:
    return {"token_hash": _hash(token), "applicant": roles.applicant_of(actor).subject, "now": now}


def _hash(token: object) -> bytes:
    return hashlib.sha256(str(token)[:_MAX_CHARACTERS].encode("utf-8", "surrogatepass")).digest()

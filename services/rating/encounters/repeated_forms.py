"""Recognises the rating of a venue that is sent twice, by a double click or a reload.

Many people may share one browser, so the browser does not tell a repetition from the next person. The form's random id
and the content do. The rating's code is derived from both, so nothing more is stored, and the repetition gets the code
that its author may not have seen yet.
"""

from __future__ import annotations

import hmac
import json
from dataclasses import asdict
from datetime import timedelta
from typing import Any, Final

from sqlalchemy import text

from chassis.util import readable_codes
from onehall.contracts.errors import CaseAlreadyRated
from services.rating.encounters import anonymous_store, burst_detection, pending_anonymous_ratings
from services.rating.encounters.domain import CHANGEABLE
from services.rating.encounters.rating_content import RatingContent
from services.rating.encounters.views import anonymous_view
from services.rating.transaction import Transaction

REPEATABLE: Final = timedelta(minutes=10)
"""How long a repetition gets the code. Later, somebody else may be using the browser."""

_LOCK = text("SELECT pg_advisory_xact_lock(hashtextextended('rating code ' || :code_hash, 0))")


def make_code(tx: Transaction, venue: str, form: str | None, content: RatingContent) -> str:
    if not form:
        return readable_codes.new()
    secret = tx.settings.rpc_secret.get_secret_value()
    message = json.dumps(["code of a visit", venue, form, asdict(content)])
    return readable_codes.from_digest(hmac.digest(secret.encode(), message.encode(), "sha256"))


def find_first(tx: Transaction, venue: str, code: str) -> dict[str, Any] | None:
    """Return the response to the form's first sending, or None if this is the first. Raise `CaseAlreadyRated` if that
    was longer ago than `REPEATABLE`."""
    code_hash = anonymous_store.hash_of(code)
    tx.session.execute(_LOCK, {"code_hash": code_hash})
    first = pending_anonymous_ratings.find(tx, code_hash)
    if first is not None and tx.now < first.until - CHANGEABLE + REPEATABLE:
        return anonymous_view(first.rating) | {"code": code, "held": burst_detection.state_of(tx.session, code_hash)}
    if first is not None or anonymous_store.find(tx, code_hash) is not None:
        raise CaseAlreadyRated(venue)
    return None

"""Idempotency keys for actions on a case: recognises an action that a client retries because it got no response."""

from __future__ import annotations

import json
from datetime import timedelta
from typing import Final

from chassis.db import cooldown_keys
from chassis.domain.responses.cases import CaseView
from onehall.contracts.errors import IdempotencyKeyReused
from services.cases.core import store
from services.cases.core.handling import assignable_officers
from services.cases.core.locking_and_history import require_case
from services.cases.core.transaction import Transaction
from services.cases.core.views import case_view
from services.cases.rules.workflow import roles

KEY_TTL: Final = timedelta(days=30)
"""How long a key is remembered. A department's system may have been down for weeks before it sends its last actions
again."""


def is_repeated(tx: Transaction, key: str | None, *request: object) -> bool:
    """Return whether the actor has sent this same request with this key before, and it was done. Raise
    `IdempotencyKeyReused` if the key belongs to another request.

    If the first request is still running, this call waits for it. If the first request fails, its key is free again.
    """
    if key is None:
        return False
    payload = json.dumps(request, ensure_ascii=False, sort_keys=True)
    any_with_key = cooldown_keys.key_of("once", tx.actor.client, tx.actor.hand, key)
    unkeyed = cooldown_keys.key_of("the same", tx.actor.client, tx.actor.hand, key, payload)
    # a request may contain a form, and an unkeyed digest would confirm a guess
    keyed = [bytes.fromhex(digest) for digest in tx.ciphers.answers.hashes(f"action {unkeyed.hex()}")]
    this_with_key = keyed[0]
    free = cooldown_keys.claim(tx.session, (any_with_key, this_with_key), KEY_TTL, tx.now)
    if any_with_key in free:
        return False
    # the first request may be older than the current key, and its stored claim may be the unkeyed digest
    if this_with_key in free and not cooldown_keys.is_any_taken(tx.session, {unkeyed, *keyed} - free, tx.now):
        raise IdempotencyKeyReused(key)
    # the lock makes this commit wait until the standby has the first request (`services.cases.filing.idempotency`)
    cooldown_keys.lock(tx.session, any_with_key)
    return True


def current_view(tx: Transaction, number: str) -> CaseView:
    """Return the case as it is now, as the response to a repeated action.

    The action may have passed the case to another department. Staff and systems still get the case, because otherwise
    they would think that the action was refused.
    """
    case = require_case(store.load_case(tx.session, number), number)
    if not (tx.actor.is_case_system or roles.is_staff(tx.actor) or roles.has_filed(tx.actor, case)):
        roles.require_visible(tx.actor, case)
    return {**case_view(tx, case), **assignable_officers.assignment_for_system(case, tx.actor)}

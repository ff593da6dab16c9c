"""A rate limit against account enumeration: how many unknown ID numbers one clerk can enter or read, for all purposes
together. Without this, a clerk could find out which numbers have an account."""

from __future__ import annotations

from onehall.contracts.actors import Actor
from onehall.contracts.errors import TooManyAttempts
from services.identity.authentication.counter_presence.domain import MAX_UNKNOWN
from services.identity.authentication.device_flow import store
from services.identity.authentication.device_flow.domain import ATTEMPTS_WINDOW
from services.identity.core.transaction import Transaction


def count_unknown(tx: Transaction) -> None:
    """Count an ID number as unknown before it is looked up. Raise `TooManyAttempts` if the clerk has entered too many.

    The count stays locked until the transaction ends, so that several numbers at the same time are counted one after
    the other. The caller must also commit if the number has no account.
    """
    if store.count_wrong(tx.session, _key(tx.actor), tx.now) > MAX_UNKNOWN:
        raise TooManyAttempts(int(ATTEMPTS_WINDOW.total_seconds()))


def refund_unknown(tx: Transaction) -> None:
    """Count one unknown ID number less for this clerk. `count_unknown` was called before the number was looked up, and
    the number has an account."""
    store.refund_wrong(tx.session, _key(tx.actor))


def _key(clerk: Actor) -> str:
    return f"presence:{clerk.subject}"

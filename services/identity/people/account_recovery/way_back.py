"""Predicts how the owner gets back into an account that the answer "this was not me" locks, so that the page can say it
before they answer."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import timedelta
from enum import StrEnum

from services.identity.authentication.auth_factors import store as factor_store
from services.identity.authentication.auth_factors.domain import PASSKEY, TOTP, Factors
from services.identity.authentication.otp.domain import CHANNEL_OF
from services.identity.authentication.security_notices import store as notice_store
from services.identity.authentication.security_notices.disputes import get_dispute
from services.identity.core import store as identity_store
from services.identity.core.identifiers.store import list_confirmed
from services.identity.core.transaction import Transaction
from services.identity.people.account_recovery.domain import Waits, wait_for


class Route(StrEnum):
    """With what a recovery can begin. People who can use `CODES` can also go to a counter."""

    CODES = "codes"
    COUNTER = "counter"
    OPERATOR = "operator"


@dataclass(frozen=True, slots=True)
class WayBack:
    """`wait` is the waiting time of somebody who enters a code from each address, and has no other proof."""

    route: Route
    wait: timedelta = timedelta(0)


def predict_way_back(tx: Transaction, subject: str, *, restores_address: bool) -> WayBack:
    account = identity_store.get_account(tx.session, subject)
    if account is not None and account.roles:
        return WayBack(Route.OPERATOR)
    dispute = get_dispute(tx.session, subject, tx.now)
    confirmed = list_confirmed(tx.session, subject)
    proofs = [channel for kind, channel in CHANNEL_OF.items() if kind in confirmed]
    if dispute.needs_card or not (proofs or restores_address):
        return WayBack(Route.COUNTER)
    added = notice_store.list_added_factors(tx.session, subject, tx.now)
    wait = wait_for(
        proofs,
        _without(factor_store.get_factors(tx.session, subject), added),
        Waits(*tx.configuration.recovery_waits),
        has_refused_factor=dispute.has_refused_factor or bool(added),
        has_moved_address=dispute.has_moved_address or restores_address,
    )
    return WayBack(Route.CODES, wait)


def _without(factors: Factors, added: list[str]) -> Factors:
    return replace(
        factors,
        has_totp=factors.has_totp and TOTP not in added,
        passkeys=max(0, factors.passkeys - added.count(PASSKEY)),
        codes=tuple(kind for kind in factors.codes if kind not in added),
    )

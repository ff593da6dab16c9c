"""The RPC methods for account recovery (password reset), and for the owner's answer "this was not me" to a security
notice."""

from __future__ import annotations

from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.runtime.timer import on_due
from services.identity.core.base import IdentityBase, rpc_in_transaction, rpc_with_call
from services.identity.people.account_recovery import (
    assisted,
    dispute_change,
    ownership_proof,
    password_reset,
    waiting_period,
)


class RecoveryEntrypoints(IdentityBase):
    begin_recovery = rpc_in_transaction(ownership_proof.begin)
    prove_recovery = rpc_with_call(ownership_proof.prove)
    get_recovery = rpc_in_transaction(ownership_proof.show)
    send_other_recovery_code = rpc_in_transaction(ownership_proof.send_other)
    prove_recovery_further = rpc_with_call(ownership_proof.prove_further)
    wait_for_recovery = rpc_in_transaction(ownership_proof.wait)
    finish_recovery = rpc_with_call(password_reset.finish_attempt)
    get_recovery_link = rpc_with_call(password_reset.open_link)
    finish_recovery_by_link = rpc_with_call(password_reset.finish_link)
    recover_at_counter = rpc_with_call(assisted.begin_at_counter)
    get_security_notice = rpc_with_call(dispute_change.get_notice)
    refuse_change = rpc_with_call(dispute_change.refuse)
    get_own_security_notice = rpc_in_transaction(dispute_change.get_own_notice)
    refuse_own_change = rpc_in_transaction(dispute_change.refuse_own)

    @on_due(waiting_period.READY)
    def on_recovery_ready(self, session: Session, due: Due) -> None:
        waiting_period.on_ready(self._call().within(session), due)

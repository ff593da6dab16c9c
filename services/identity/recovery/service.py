"""The remote calls to recover an account, and for the owner's answer "this was not me" to a security notice."""

from __future__ import annotations

from chassis.db.database import Session
from chassis.db.scheduled_events import Due
from chassis.runtime.timer import on_due
from services.identity.base import IdentityBase, rpc_in_transaction, rpc_with_call
from services.identity.recovery import assisted, attempts, finishing, refusing, waiting


class RecoveryEntrypoints(IdentityBase):
    begin_recovery = rpc_in_transaction(attempts.begin)
    prove_recovery = rpc_with_call(attempts.prove)
    get_recovery = rpc_in_transaction(attempts.show)
    send_other_recovery_code = rpc_in_transaction(attempts.send_other)
    prove_recovery_further = rpc_with_call(attempts.prove_further)
    wait_for_recovery = rpc_in_transaction(attempts.wait)
    finish_recovery = rpc_with_call(finishing.finish_attempt)
    get_recovery_link = rpc_with_call(finishing.open_link)
    finish_recovery_by_link = rpc_with_call(finishing.finish_link)
    recover_at_counter = rpc_with_call(assisted.begin_at_counter)
    get_security_notice = rpc_with_call(refusing.get_notice)
    refuse_change = rpc_with_call(refusing.refuse)
    get_own_security_notice = rpc_in_transaction(refusing.get_own_notice)
    refuse_own_change = rpc_in_transaction(refusing.refuse_own)

    @on_due(waiting.READY)
    def on_recovery_ready(self, session: Session, due: Due) -> None:
        waiting.on_ready(self._call().within(session), due)

"""The RPC methods with which a person changes their second factors (2FA)."""

from __future__ import annotations

from chassis.runtime.rpc import rpc
from services.identity.authentication.auth_factors import enrolment, passkeys
from services.identity.authentication.auth_factors.passkeys import NewPasskey
from services.identity.core.base import IdentityBase, rpc_in_transaction, rpc_with_call


class FactorEntrypoints(IdentityBase):
    begin_totp = rpc_in_transaction(enrolment.begin_totp)
    finish_totp = rpc_in_transaction(enrolment.finish_totp)
    begin_code_factor = rpc_in_transaction(enrolment.begin_code_factor)
    finish_code_factor = rpc_with_call(enrolment.finish_code_factor)
    begin_passkey = rpc_in_transaction(passkeys.begin_registration)

    @rpc
    def finish_passkey(self, session: str, ceremony: str, credential: str, name: str) -> list[str]:
        return passkeys.finish_registration(self._call(), session, NewPasskey(ceremony, credential, name))

    remove_factor = rpc_in_transaction(enrolment.remove_factor)
    renew_recovery_codes = rpc_in_transaction(enrolment.renew_recovery_codes)

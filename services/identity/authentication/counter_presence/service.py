"""The RPC methods with which a clerk proves that a certain citizen stands at the counter."""

from __future__ import annotations

from services.identity.authentication.counter_presence import commands as presence
from services.identity.core.base import IdentityBase, rpc_in_transaction, rpc_with_call


class PresenceEntrypoints(IdentityBase):
    send_presence_code = rpc_in_transaction(presence.send_code)
    prove_presence_by_code = rpc_with_call(presence.prove_by_code)

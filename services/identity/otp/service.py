"""The RPC methods for the client that sends one-time codes (OTP)."""

from __future__ import annotations

from services.identity.base import IdentityBase, rpc_in_transaction
from services.identity.otp import commands, queries


class CodeEntrypoints(IdentityBase):
    get_codes = rpc_in_transaction(queries.get_codes)
    get_announced = rpc_in_transaction(queries.list_announced)
    confirm_codes_sent = rpc_in_transaction(commands.confirm_sent)

"""The RPC methods for the client that sends one-time codes (OTP)."""

from __future__ import annotations

from services.identity.authentication.otp import commands, queries
from services.identity.core.base import IdentityBase, rpc_in_transaction


class CodeEntrypoints(IdentityBase):
    get_codes = rpc_in_transaction(queries.get_codes)
    get_announced = rpc_in_transaction(queries.list_announced)
    confirm_codes_sent = rpc_in_transaction(commands.confirm_sent)

"""The RPC methods for the page of the first operator, and for the operators' checklist."""

from __future__ import annotations

from services.identity.core.base import IdentityBase, rpc_in_transaction, rpc_with_call
from services.identity.people.initial_setup import commands, queries


class NewPlatformEntrypoints(IdentityBase):
    get_first_operator_link = rpc_in_transaction(commands.require_link)
    create_first_operator = rpc_with_call(commands.create_operator)
    get_staff_readiness = rpc_in_transaction(queries.get_readiness)

"""The RPC methods to make, answer, list and confirm mandate requests (requests to act for another person)."""

from __future__ import annotations

from services.identity.core.base import IdentityBase, rpc_in_transaction
from services.identity.delegation.mandate_requests import commands, queries


class MandateRequestEntrypoints(IdentityBase):
    list_made_requests = rpc_in_transaction(queries.list_made)
    list_asked_requests = rpc_in_transaction(queries.list_asked)
    ask_for_mandate = rpc_in_transaction(commands.ask)
    agree_to_mandate = rpc_in_transaction(commands.agree)
    end_mandate_request = rpc_in_transaction(commands.end)
    confirm_mandate_request = rpc_in_transaction(commands.confirm)

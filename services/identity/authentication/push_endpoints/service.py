"""The RPC methods to list and remove push endpoints, the browsers and chats in which a person gets notifications."""

from __future__ import annotations

from services.identity.authentication.push_endpoints import commands
from services.identity.core.base import IdentityBase, rpc_in_transaction


class EndpointEntrypoints(IdentityBase):
    remove_endpoint = rpc_in_transaction(commands.remove_endpoint)
    list_endpoints = rpc_in_transaction(commands.list_endpoints)
    remove_gone_endpoints = rpc_in_transaction(commands.remove_gone_endpoints)

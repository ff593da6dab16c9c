"""The RPC methods to read and change postal addresses."""

from __future__ import annotations

from typing import Any

from chassis.runtime.rpc import rpc
from services.identity.core.base import IdentityBase, rpc_in_transaction
from services.identity.delegation.postal_addresses import commands


class PostalEntrypoints(IdentityBase):
    get_postal_address = rpc_in_transaction(commands.get_address)
    set_postal_address = rpc_in_transaction(commands.set_address)
    remove_postal_address = rpc_in_transaction(commands.remove_address)

    @rpc
    def list_postal_addresses(self, subjects: list[str], printer: dict[str, Any]) -> dict[str, dict[str, Any]]:
        with self._transaction() as tx:
            return commands.list_for_letters(tx, subjects, commands.Printer(**printer))

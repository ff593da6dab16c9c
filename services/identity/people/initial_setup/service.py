"""The RPC methods for the page of the first operator, and for the operators' checklist."""

from __future__ import annotations

from chassis.domain.responses.launch_readiness import StaffReadiness
from chassis.runtime.rpc import rpc
from services.identity.authentication.upstreams import verifying_logins
from services.identity.core.base import IdentityBase, rpc_in_transaction, rpc_with_call
from services.identity.people.initial_setup import commands, queries


class NewPlatformEntrypoints(IdentityBase):
    get_first_operator_link = rpc_in_transaction(commands.require_link)
    create_first_operator = rpc_with_call(commands.create_operator)

    @rpc
    def get_staff_readiness(self) -> StaffReadiness:
        with self._transaction() as tx:
            readiness = queries.get_readiness(tx)
            has_registry = self.settings.registry_url is not None
            readiness["verifies_online"] = has_registry or bool(verifying_logins.list_labels(tx))
            return readiness

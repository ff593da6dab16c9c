"""The RPC methods for permissions to act for another person (mandates) and guardianships."""

from __future__ import annotations

from typing import Any

from chassis.runtime.rpc import rpc
from services.identity.core.base import IdentityBase, rpc_in_transaction, rpc_with_call
from services.identity.delegation.mandates import commands as mandate_commands
from services.identity.delegation.mandates import counter_guardianships, granted_via_apps, guardianships
from services.identity.delegation.mandates import queries as mandate_queries


class MandateEntrypoints(IdentityBase):
    list_mandates = rpc_in_transaction(mandate_queries.list_mandates)
    grant_mandate = rpc_in_transaction(mandate_commands.grant)
    accept_mandate = rpc_in_transaction(mandate_commands.accept)
    end_mandate = rpc_in_transaction(mandate_commands.end)
    get_app = rpc_in_transaction(granted_via_apps.get_app)
    end_app_and_mandates = rpc_in_transaction(granted_via_apps.end_app)
    list_guardianships = rpc_in_transaction(counter_guardianships.list_guardianships)
    record_guardianship = rpc_with_call(counter_guardianships.record_guardianship)
    end_guardianship = rpc_in_transaction(counter_guardianships.end_guardianship)

    @rpc
    def confirm_guardianship(
        self,
        ward_id_number: str,
        guardian_id_number: str,
        ward_name: str | None = None,
        until: str | None = None,
        ward_birth_date: str | None = None,
        guardian_birth_date: str | None = None,
    ) -> dict[str, Any]:
        seen = guardianships.Guardianship(
            ward_id_number, ward_name, guardian_id_number, until, ward_birth_date, guardian_birth_date
        )
        with self._transaction() as tx:
            return guardianships.confirm_guardianship(tx, seen)

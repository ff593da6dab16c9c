"""The RPC methods for permissions to act for another person (mandates) and guardianships."""

from __future__ import annotations

from services.identity.core.base import IdentityBase, rpc_in_transaction, rpc_with_call
from services.identity.delegation.mandates import commands as mandate_commands
from services.identity.delegation.mandates import counter_guardianships, granted_via_apps, waiting_guardianships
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
    record_guardianship_by_card = rpc_with_call(counter_guardianships.record_guardianship_by_card)
    end_guardianship_without_visit = rpc_in_transaction(counter_guardianships.end_guardianship_without_visit)
    list_waiting_guardianships = rpc_in_transaction(waiting_guardianships.list_waiting_guardianships)
    get_waiting_guardianship = rpc_in_transaction(waiting_guardianships.get_waiting_guardianship)
    countersign_guardianship = rpc_with_call(waiting_guardianships.countersign_guardianship)

"""The entrypoints of the overview."""

from __future__ import annotations

from services.cases.core.base import CasesBase, rpc_in_transaction
from services.cases.lists.my_cases import at_counter, commands, queries, todos


class OverviewEntrypoints(CasesBase):
    get_overview = rpc_in_transaction(queries.get_overview)
    list_by_state = rpc_in_transaction(queries.list_by_state)
    get_task_counts = rpc_in_transaction(todos.get_task_counts)
    get_counter = rpc_in_transaction(at_counter.get_counter)
    set_offer = rpc_in_transaction(commands.set_offer)
    list_declined_offers = rpc_in_transaction(commands.list_declined_offers)

"""The entrypoints of actions that need two officers (four-eyes principle)."""

from __future__ import annotations

from chassis.domain.responses.casework import NewSecondOfficerRequest
from chassis.runtime.rpc import rpc
from services.cases.casework.second_officer_confirmation import commands, queries
from services.cases.core.base import CasesBase, rpc_in_transaction
from services.cases.core.handling import assignable_officers


class SecondOfficerEntrypoints(CasesBase):
    list_second_officer_requests = rpc_in_transaction(queries.list_waiting)

    @rpc
    def ask_second_officer(
        self,
        number: str,
        act: str,
        reason: str | None = None,
        note: str | None = None,
        versions: list[int] | str | None = None,
        name: str | None = None,
    ) -> NewSecondOfficerRequest:
        """Ask a colleague to confirm an action (`second_officer.domain.ACTIONS`). Return the `id` of the request.

        `name` is the officer's, because the colleague reads who asks.
        """
        with self.transaction() as tx:
            assignable_officers.remember(tx)
            assignable_officers.save_name(tx, name)
            return {"id": commands.ask(tx, number, act, reason=reason, note=note, versions=versions)}

    confirm_for_colleague = rpc_in_transaction(commands.confirm)
    end_second_officer_request = rpc_in_transaction(commands.end)

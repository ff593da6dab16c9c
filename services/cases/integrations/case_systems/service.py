"""The entrypoints for departments' own case systems."""

from __future__ import annotations

from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.runtime.timer import on_due
from services.cases.core.base import CasesBase, rpc_in_transaction
from services.cases.integrations.case_systems import commands, queries


class SystemEntrypoints(CasesBase):
    get_systems = rpc_in_transaction(queries.get_systems)
    choose_system = rpc_in_transaction(commands.choose_system)
    take_back_cases = rpc_in_transaction(commands.take_back_cases)

    @on_due(commands.MOVE)
    def on_move(self, session: Session, due: Due) -> None:
        commands.continue_moving(self.within(session), due)

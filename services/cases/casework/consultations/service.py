"""The entrypoints of consultations (opinions)."""

from __future__ import annotations

from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.runtime.timer import on_due
from services.cases.casework.consultations import commands, queries
from services.cases.core.base import CasesBase, rpc_in_transaction


class ConsultationEntrypoints(CasesBase):
    get_asking_for_opinion = rpc_in_transaction(queries.get_request_form)
    ask_for_opinion = rpc_in_transaction(commands.ask)
    give_opinion = rpc_in_transaction(commands.give)
    end_opinion = rpc_in_transaction(commands.end)

    @on_due(commands.DEADLINE_EVENT)
    def on_opinion_day(self, session: Session, due: Due) -> None:
        commands.expire(self.within(session), due)

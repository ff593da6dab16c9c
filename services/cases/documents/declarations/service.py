"""The entrypoints of declarations. Declarations that are part of a filing come with its options."""

from __future__ import annotations

from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.runtime.timer import on_due
from services.cases.core.base import CasesBase, rpc_in_transaction
from services.cases.documents.declarations import commands, verification


class DeclarationEntrypoints(CasesBase):
    declare_documents = rpc_in_transaction(commands.declare)
    record_declaration_check = rpc_in_transaction(verification.record)

    @on_due(verification.DEADLINE_EVENT)
    def on_declaration_check_due(self, session: Session, due: Due) -> None:
        verification.mark_overdue(self.within(session), due)

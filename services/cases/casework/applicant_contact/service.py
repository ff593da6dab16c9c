"""The entrypoints for contacting the applicant of a case."""

from __future__ import annotations

from chassis.runtime.rpc import rpc
from services.cases.casework.applicant_contact import commands, queries
from services.cases.core.base import CasesBase, rpc_in_transaction


class ApplicantContactEntrypoints(CasesBase):
    record_call = rpc_in_transaction(commands.record_call)
    name_missing = rpc_in_transaction(commands.name_missing)
    list_postal_addresses = rpc_in_transaction(queries.list_postal_addresses)

    @rpc
    def report_reached(self, reached: dict[str, bool | None]) -> None:
        """Save for each case whether a message with its latest request has reached the applicant, or still waits
        (None)."""
        with self.transaction() as tx:
            affected = commands.list_affected(tx, reached)
        # one transaction for each, so that this never holds a case while it waits for another
        for number in affected:
            with self.transaction() as tx:
                commands.record_delivery(tx, number, is_reached=reached[number])

    @rpc
    def report_call_tasks(self, about: str, reached: dict[str, bool | None]) -> None:
        """Save for each case whether its `question`, `step` or `decision` (`about`) has reached the applicant."""
        with self.transaction() as tx:
            numbers = commands.list_reported(tx, reached)
        for number in numbers:
            with self.transaction() as tx:
                commands.update_call_task(tx, number, about, is_needed=reached[number] is False)

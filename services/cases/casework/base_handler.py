"""What `case_actions` asks the handler of an action, in the order of a request."""

from __future__ import annotations

from dataclasses import dataclass

from onehall.contracts.errors import Fault
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import store
from services.cases.core.transaction import Transaction
from services.cases.documents.requirements import outstanding_requests
from services.cases.rules.workflow.action_context import Details
from services.cases.rules.workflow.base_action import Action
from services.cases.rules.workflow.case import Case, Change
from services.cases.rules.workflow.procedure import Procedure


@dataclass
class Handler:
    """Handles one request. `case` is the locked case before the action."""

    tx: Transaction
    item: ServiceItem
    case: Case
    rule: Action
    details: Details
    note: str | None
    next_decision: str | None
    """The decision that follows an acceptance in the same transaction."""

    @staticmethod
    def is_offered(tx: Transaction, case: Case) -> bool:
        """Return whether to list the action as possible. Every page of a case may ask this."""
        return True

    def adapt_procedure(self, procedure: Procedure) -> Procedure:
        """Return the procedure by which the action's rule decides."""
        return procedure

    def require_possible(self, change: Change) -> None:
        """Check the action against data outside the case, before anything is written."""

    def prepare(self, change: Change) -> Change:
        """Return the change that is to be saved, or raise an error about the input."""
        return change

    def select_history_note(self) -> str | None:
        """Return the note that every reader of the case may see. Call `prepare` first."""
        return self.note

    def list_missing_errors(self, form: object) -> list[Fault]:
        """If the action brings a form, return an error for everything that staff have asked for in vain."""
        seen = self.details.seen or ()
        return outstanding_requests.answer_errors(self.tx, self.case, self.item, form, seen)

    def follow(self, change: Change) -> None:
        """Apply the side effects of the saved change."""

    def with_result(self, case: Case) -> Case:
        """Return the case with what `follow` has issued."""
        return case

    def load_locked(self) -> store.LoadedCase:
        found = store.load_to_show(self.tx, self.case.number)
        assert found is not None  # noqa: S101
        return found

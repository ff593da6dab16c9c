"""The steps of single actions that need the database. `case_actions` calls them after the action's rule has agreed."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Final

from chassis.db import feature_gates
from chassis.domain.responses.cases import CaseView
from chassis.domain.withholding import OF_REFUSAL, is_reply
from onehall.contracts.collection import ANSWER
from onehall.contracts.errors import ActionNotAllowed, Fault, InvalidInput
from services.cases.casework import earlier_payments
from services.cases.casework.approval_warnings import require_confirmed
from services.cases.casework.erasure.approval import require_nothing_erased
from services.cases.casework.renewal_warnings import require_refusal_confirmed
from services.cases.casework.result_entries import store as result_entries
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.city.cross_region import counter_filing_check as cross_region
from services.cases.core import store
from services.cases.core.grounds.domain import Grounds
from services.cases.core.handling import assignable_officers, staff_departure, staff_notifications
from services.cases.core.information_requests import require_withholding
from services.cases.core.joint_parts.domain import lost_basis
from services.cases.core.joint_parts.store import load_parts
from services.cases.core.partners import withdrawal
from services.cases.core.remedies import add_remedy
from services.cases.core.second_officer.domain import REOPEN
from services.cases.core.second_officer.requirement import end_request, needs_second_officer, require_second_officer
from services.cases.core.transaction import Transaction
from services.cases.documents.declarations import verification
from services.cases.documents.evidence.balance import require_confirmed_excess
from services.cases.documents.notices import seals as notice_seals
from services.cases.documents.requirements import outstanding_requests
from services.cases.documents.results import issuance, succession
from services.cases.documents.results import store as result_store
from services.cases.documents.results.client import Client, identify_client
from services.cases.documents.results.collection import add_collection, end_with
from services.cases.documents.results.composition import Entries, compose, load_basis
from services.cases.documents.results.domain import REVOKED
from services.cases.documents.results.drafts.answer import require_answer, settle_withholding
from services.cases.documents.results.drafts.completion import complete
from services.cases.documents.results.edits import Edits, read_edits
from services.cases.documents.results.holder_check import fit_to_holder
from services.cases.documents.results.licences.approval import Approval, require_approval
from services.cases.documents.results.plan import ResultPlan
from services.cases.rules.workflow import actions, deadlines, states, step_rules
from services.cases.rules.workflow.action_context import Details, Missing
from services.cases.rules.workflow.action_rules import ACTIONS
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

    @cached_property
    def client(self) -> Client:
        return identify_client(self.tx.actor, self.details, is_automatic=self.tx.automatic_grounds is not None)

    @staticmethod
    def is_offered(tx: Transaction, case: Case) -> bool:
        """Return whether to list the action as possible. Every page of a case may ask this."""
        return True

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

    def add_to_response(self, response: CaseView) -> None:
        """Add what only the sender of this action learns."""


class Accept(Handler):
    def prepare(self, change: Change) -> Change:
        outstanding_requests.require_seen(self.tx, self.case, self.details)
        return change


class RequestCorrection(Handler):
    def prepare(self, change: Change) -> Change:
        outstanding_requests.require_reason(self.tx, self.case, self.details.missing, self.note)
        return change


class Supply(Handler):
    def list_missing_errors(self, form: object) -> list[Fault]:
        # API clients at a counter have always supplied paper documents without naming them, and that must keep working
        if self.tx.actor.channel == states.COUNTER and self.details.seen is None:
            return []
        return super().list_missing_errors(form)


class Approve(Handler):
    @staticmethod
    def is_offered(tx: Transaction, case: Case) -> bool:
        """A part of a joint case cannot be approved if a part that it needs is no longer approved."""
        return case.joint is None or not lost_basis(load_parts(tx.session, case.joint), case.number)

    def require_possible(self, change: Change) -> None:
        if not self.is_offered(self.tx, self.case):
            raise ActionNotAllowed(self.rule.name, self.case.status)

    def prepare(self, change: Change) -> Change:
        tx = self.tx
        case = self.case
        sent = self.details
        person = read_edits(sent.result or {}, Edits()).concerned
        earlier_payments.lock_for_approval(tx, case, person=person)
        found = _load_locked(tx, case)
        approval = require_approval(tx, self.item, case, sent.granted or {}, self.client)
        approval = fit_to_holder(tx, approval, found)
        succession.lock(tx, approval.plan, case)
        self._draft = complete(tx, load_basis(tx, found, approval), sent, self.client, self.note)
        require_confirmed_excess(tx, self._draft, self.client)
        withholding = settle_withholding(tx, self._draft, sent.withholding)
        self._is_answer = is_reply(withholding) or self._draft.basis.is_answer
        if self._is_answer:
            require_answer(tx, self._draft)
        require_nothing_erased(tx, self._draft)
        earlier_payments.index_approval(tx, self._draft)
        change, self._grounds = require_confirmed(tx, change, self._draft, sent, self.client)
        if is_reply(withholding):
            return add_remedy(tx, end_with(change, ANSWER), withholding)
        return add_collection(self.item, self._draft, change)

    def select_history_note(self) -> str | None:
        """The note of an answer is printed in it, and has the same few readers."""
        if self._is_answer:
            return None
        return self.note

    def follow(self, change: Change) -> None:
        issuance.save(self.tx, change, self._draft, self._grounds)
        if self.details.is_dry_run:
            # The last question is raised while the result is saved. The error rolls everything back.
            raise InvalidInput([Fault(pointer="/dry_run", rule="dryRun", value=True)])
        if self._draft.basis.found.result_entries:
            result_entries.delete(self.tx.session, self.case.number)
        verification.begin_check(self.tx, self.item, change.case)
        staff_notifications.warn_of_unconfirmed(self.tx, change.case, self._grounds.unconfirmed)

    def add_to_response(self, response: CaseView) -> None:
        # the response to an automatic approval goes to the applicant
        if self._grounds.unconfirmed and self.tx.automatic_grounds is None:
            response["unconfirmed"] = list(self._grounds.unconfirmed)


class NotAccept(Handler):
    def require_possible(self, change: Change) -> None:
        require_refusal_confirmed(self.tx, self.case, self.details, self.client)

    def prepare(self, change: Change) -> Change:
        return add_remedy(self.tx, change)


class Refuse(Handler):
    def require_possible(self, change: Change) -> None:
        self._grounds = Grounds(warnings=require_refusal_confirmed(self.tx, self.case, self.details, self.client))

    def prepare(self, change: Change) -> Change:
        withholding = require_withholding(self.tx, self.case, self.details.withholding, OF_REFUSAL)
        return add_remedy(self.tx, change, withholding)

    def follow(self, change: Change) -> None:
        basis = load_basis(self.tx, _load_locked(self.tx, self.case), Approval(ResultPlan.of(self.item)), "refused")
        issuance.save(self.tx, change, compose(self.tx, basis, Entries(note=self.note)), self._grounds)


def _load_locked(tx: Transaction, case: Case) -> store.LoadedCase:
    found = store.load_to_show(tx, case.number)
    assert found is not None  # noqa: S101
    return found


class Claim(Handler):
    def require_possible(self, change: Change) -> None:
        staff_departure.require_at_work(self.tx)


class Assign(Handler):
    def prepare(self, change: Change) -> Change:
        return assignable_officers.assigned_to_colleague(self.tx, change)


class HandOutResult(Handler):
    @staticmethod
    def is_offered(tx: Transaction, case: Case) -> bool:
        return not result_store.is_revoked(tx.session, case.number)

    def require_possible(self, change: Change) -> None:
        if not self.is_offered(self.tx, self.case):
            raise ActionNotAllowed(self.rule.name, REVOKED)


class ExtendLimit(Handler):
    @staticmethod
    def is_offered(tx: Transaction, case: Case) -> bool:
        # Version skew with 0.9: it cannot show a case with this notice, and a reopening there loses the days.
        return deadlines.is_in_time(case, tx.now) and feature_gates.is_finished(tx.session, "1.0.0")

    def require_possible(self, change: Change) -> None:
        if not self.is_offered(self.tx, self.case):
            raise ActionNotAllowed(self.rule.name, self.case.status)


class Transfer(Handler):
    def require_possible(self, change: Change) -> None:
        cross_region.require_office(change.case, self.tx.places)


class Withdraw(Handler):
    def require_possible(self, change: Change) -> None:
        withdrawal.require_untouched(self.tx, change.case)


class Reopen(Handler):
    @staticmethod
    def is_offered(tx: Transaction, case: Case) -> bool:
        return not needs_second_officer(tx, case, REOPEN, is_mistake=True)

    def prepare(self, change: Change) -> Change:
        require_second_officer(self.tx, self.case, REOPEN, is_mistake=True)
        return issuance.reopen(self.tx, self.item, change)

    def follow(self, change: Change) -> None:
        end_request(self.tx, self.case)
        if self.case.status == states.NOT_ACCEPTED:
            notice_seals.withdraw_non_acceptance(self.tx, self.case.number)
        if self.case.decision == "approved":
            staff_notifications.notify_lost_basis(self.tx, change.case)
        verification.cancel_check(self.tx, change.case)


HANDLERS: Final[Mapping[str, type[Handler]]] = {
    "accept": Accept,
    "accept_provisionally": Accept,
    "request_correction": RequestCorrection,
    "supply": Supply,
    "approve": Approve,
    "refuse": Refuse,
    "not_accept": NotAccept,
    "claim": Claim,
    "assign": Assign,
    states.ANNOUNCE: HandOutResult,
    "deliver": HandOutResult,
    states.EXTEND_LIMIT: ExtendLimit,
    "transfer": Transfer,
    "withdraw": Withdraw,
    REOPEN: Reopen,
}


def list_offered_actions(tx: Transaction, case: Case, procedure: Procedure, named: Sequence[Missing]) -> list[str]:
    """Return the actions on the case that the actor may do now, alone."""
    names = actions.allowed_actions(tx.actor, case, procedure, named)
    if step_rules.is_too_early(case, tx.now):
        names = [name for name in names if not ACTIONS[name].completes_step]
    # actions that share a handler share its statement
    handlers = dict.fromkeys(HANDLERS[name] for name in names if name in HANDLERS)
    refusing = [handler for handler in handlers if not handler.is_offered(tx, case)]
    return [name for name in names if HANDLERS.get(name) not in refusing]

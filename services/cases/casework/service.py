"""The entrypoints that read a filed case and act on it, with those of each area of casework."""

from __future__ import annotations

from typing import Any

from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.domain import deadline_recalculation
from chassis.domain.calendars import published
from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.cases import CaseDetail, CaseView
from chassis.runtime.event_handlers import on_event
from chassis.runtime.rpc import rpc
from chassis.runtime.timer import on_due, timer
from onehall.contracts.envelope import Envelope
from onehall.contracts.events.rectifications import HISTORY_OF
from services.cases.casework import (
    case_file,
    external_case_file,
    one_step_decision,
    rating_event_handler,
    rectification_event_handler,
)
from services.cases.casework.applicant_contact import commands as contact_commands
from services.cases.casework.applicant_contact.service import ApplicantContactEntrypoints
from services.cases.casework.applicant_questions import commands as applicant_questions
from services.cases.casework.appointments.service import AppointmentEntrypoints
from services.cases.casework.consultations import commands as consultations
from services.cases.casework.consultations.service import ConsultationEntrypoints
from services.cases.casework.erasure.service import ErasureEntrypoints
from services.cases.casework.progress.service import ProgressEntrypoints
from services.cases.casework.reminders.service import ReminderEntrypoints
from services.cases.casework.result_entries.commands import save_entries
from services.cases.casework.second_officer_confirmation.service import SecondOfficerEntrypoints
from services.cases.casework.signing.service import SigningEntrypoints
from services.cases.casework.signing_rules.service import SigningRuleEntrypoints
from services.cases.casework.standard_texts.service import StandardTextEntrypoints
from services.cases.casework.step_records.commands import save_step_record
from services.cases.casework.undo_entry.service import UndoEntrypoints
from services.cases.core.base import rpc_in_transaction
from services.cases.core.handling import deadline_timers, notes
from services.cases.core.partners.views import hide_ratings
from services.cases.documents.declarations import verification as declaration_checks
from services.cases.documents.evidence import commands as evidence_commands
from services.cases.documents.evidence.source_requests_and_history import LIMIT as EVIDENCE_LIMIT
from services.cases.documents.prefilling import licence_correction

DEADLINE_EVENTS = (deadline_timers.CLOCK, declaration_checks.DEADLINE_EVENT, EVIDENCE_LIMIT)
"""The scheduled events of deadlines that are counted in working days."""


class CaseworkEntrypoints(
    ApplicantContactEntrypoints,
    AppointmentEntrypoints,
    ConsultationEntrypoints,
    ErasureEntrypoints,
    ProgressEntrypoints,
    ReminderEntrypoints,
    SecondOfficerEntrypoints,
    SigningEntrypoints,
    SigningRuleEntrypoints,
    StandardTextEntrypoints,
    UndoEntrypoints,
):
    @rpc
    def get_case(self, number: str, purpose: str | None = None) -> CaseDetail:
        with self.transaction() as tx:
            return case_file.get_case(tx, number, purpose, self._progress_keys())

    get_history = rpc_in_transaction(case_file.get_history)
    get_external_case_file = rpc_in_transaction(external_case_file.get_file)
    get_version = rpc_in_transaction(case_file.get_version)

    @rpc
    def get_case_file(
        self, number: str, purpose: str | None = None, language: str | None = None, tells: bool = False
    ) -> CaseFile:
        """Return everything that the page of a case shows.

        `language` is the reader's language, for the texts that officers can choose. If `tells` is true and another
        department has the case, the error says so to officers.
        """
        with self.transaction() as tx:
            return case_file.get_case_file(tx, number, purpose, language, self._progress_keys(), tells=tells)

    @rpc
    def act_on_case(
        self,
        number: str,
        action: str,
        note: str | None = None,
        form: dict[str, Any] | None = None,
        details: dict[str, Any] | None = None,
        versions: list[int] | str | None = None,
        account: dict[str, Any] | None = None,
        idempotency_key: str | None = None,
    ) -> CaseView:
        """Do an action on a case, or all actions that lead to a decision in one step
        (`one_step_decision_path.DECISIONS`).

        `versions` are the versions of the case that the caller has read, as in `If-Match` (RFC 9110, 13.1.1). A
        corrected form is compared with the `account`, the response of `identity.get_known_facts` for the applicant.
        """
        with self.transaction_of_filer(account) as tx:
            kwargs: dict[str, Any] = {"note": note, "form": form, "details": details, "versions": versions}
            return hide_ratings(
                tx, one_step_decision.act_or_decide(tx, number, action, **kwargs, idempotency_key=idempotency_key)
            )

    add_note = rpc_in_transaction(notes.add_note)
    list_notes = rpc_in_transaction(case_file.list_notes)
    get_questions = rpc_in_transaction(case_file.get_questions)
    ask_applicant = rpc_in_transaction(applicant_questions.ask_applicant)
    answer_question = rpc_in_transaction(applicant_questions.answer_question)
    get_result_draft = rpc_in_transaction(case_file.get_result_draft)
    save_result_entries = rpc_in_transaction(save_entries)
    get_answer_changes = rpc_in_transaction(case_file.get_answer_changes)
    get_followed_answers = rpc_in_transaction(licence_correction.get_followed_answers)
    get_step_records = rpc_in_transaction(case_file.get_step_records)
    save_step_record = rpc_in_transaction(save_step_record)

    @timer(interval=deadline_recalculation.INTERVAL_SECONDS)
    def count_limits_anew(self) -> None:
        """Recalculate the deadlines of open cases after the calendar has changed."""
        calendars = published(self.settings.calendar_file)
        if deadline_recalculation.is_in_force(self.database, calendars):
            deadline_recalculation.recalculate_outdated(self.database, calendars, DEADLINE_EVENTS, self._recalculate)

    def _recalculate(self, session: Session, name: str, due: Due) -> None:
        tx = self.within(session)
        if name == declaration_checks.DEADLINE_EVENT:
            declaration_checks.recalculate_deadline(tx, due)
        elif name == EVIDENCE_LIMIT:
            evidence_commands.recalculate_deadline(tx, due)
        else:
            deadline_timers.recalculate_deadlines(tx, due.key)

    @on_due(deadline_timers.CLOCK)
    def on_clock(self, session: Session, due: Due) -> None:
        tx = self.within(session)
        ended = deadline_timers.pass_time(tx, due)
        if ended:
            evidence_commands.follow(tx, ended)
            consultations.follow(tx, ended)
            contact_commands.follow_clock(tx, ended)

    @on_event("rating.given", "rating.changed")
    def on_rating_given(self, session: Session, envelope: Envelope) -> None:
        rating_event_handler.handle_rating(self.within(session), envelope)

    # `at_once` handles each event in a transaction of its own. These events are sorted by their rectification, but the
    # handler locks the case, so several events in one transaction could cause a deadlock.
    @on_event(*(event.type for event in HISTORY_OF), at_once=True)
    def on_rectification(self, session: Session, envelope: Envelope) -> None:
        rectification_event_handler.handle_rectification(self.within(session), envelope)

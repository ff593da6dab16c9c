"""The Nameko service `cases` with its general entrypoints. Those of the other areas are in their own folders."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from chassis.db import cooldown_keys
from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.domain import deadline_recalculation, staff_posts
from chassis.domain.calendars import published
from chassis.domain.case_responses import CaseDetail, CaseFile, CaseView
from chassis.runtime.event_handlers import on_event
from chassis.runtime.rpc import rpc
from chassis.runtime.timer import on_due, timer
from chassis.util import clock
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import InvalidInput, ItemVersionOutdated, LocalRunsOnly
from onehall.contracts.events.rectifications import HISTORY_OF
from onehall.contracts.responses.launch_readiness import CatalogueReadiness
from services.cases import account_merge, personal_data_export
from services.cases.casework import case_file, one_step_decision, rating_event_handler, rectification_event_handler
from services.cases.casework.applicant_contact import commands as contact_commands
from services.cases.casework.applicant_contact.service import ApplicantContactEntrypoints
from services.cases.casework.applicant_questions import commands as applicant_questions
from services.cases.casework.appointments.service import AppointmentEntrypoints
from services.cases.casework.consultations import commands as consultations
from services.cases.casework.consultations.service import ConsultationEntrypoints
from services.cases.casework.progress.service import ProgressEntrypoints
from services.cases.casework.reminders.service import ReminderEntrypoints
from services.cases.casework.second_officer_confirmation.service import SecondOfficerEntrypoints
from services.cases.casework.standard_texts.service import StandardTextEntrypoints
from services.cases.casework.step_records.commands import save_step_record
from services.cases.casework.undo_entry.service import UndoEntrypoints
from services.cases.catalogue import district_selection, home_page, launch_readiness, listing, withdrawal
from services.cases.catalogue.blank_forms import with_blank_forms
from services.cases.catalogue.in_memory import Catalogue, Filter, ServiceItem
from services.cases.catalogue.item_grouping import Folding
from services.cases.city import code_labels
from services.cases.city.cross_region import issuing_authority
from services.cases.city.cross_region.contacts import contacts_of
from services.cases.city_entrypoints import CityEntrypoints
from services.cases.core.base import rpc_in_transaction
from services.cases.core.duplicate_claims.service import DuplicateClaimEntrypoints
from services.cases.core.external_references.commands import add_reference
from services.cases.core.external_references.domain import require_reference
from services.cases.core.handling import assignable_officers, deadline_timers, notes, staff_departure
from services.cases.core.partners.views import hide_ratings
from services.cases.documents.attachments import commands as attachments
from services.cases.documents.attachments.service import AttachmentEntrypoints
from services.cases.documents.declarations import domain as declaration_rules
from services.cases.documents.declarations import verification as declaration_checks
from services.cases.documents.declarations.service import DeclarationEntrypoints
from services.cases.documents.evidence import commands as evidence_commands
from services.cases.documents.evidence import fetchable_documents
from services.cases.documents.evidence.service import EvidenceEntrypoints
from services.cases.documents.evidence.source_requests_and_history import LIMIT as EVIDENCE_LIMIT
from services.cases.documents.evidence_sources import store as sources
from services.cases.documents.prefilling.queries import get_known_answers
from services.cases.documents.prefilling.service import PrefillingEntrypoints
from services.cases.documents.registries.metrics import registry_question_oldest_seconds
from services.cases.documents.requirements import joint as joint_documents
from services.cases.documents.results import account_merge as result_merge
from services.cases.documents.results import official_seal_metrics as result_metrics
from services.cases.documents.results.service import ResultEntrypoints
from services.cases.filing import application_checks, partner_filing, submission
from services.cases.filing.application_payload import Application
from services.cases.filing.drafts import quick_filing, start_page
from services.cases.filing.drafts.service import DraftEntrypoints
from services.cases.filing.joint.service import JointEntrypoints
from services.cases.hall_queue.booking_service import BookingEntrypoints
from services.cases.hall_queue.service import TicketEntrypoints
from services.cases.integrations import sample_events
from services.cases.integrations.case_system_officials.service import OfficialEntrypoints
from services.cases.integrations.case_systems.service import SystemEntrypoints
from services.cases.integrations.webhooks.service import WebhookEntrypoints
from services.cases.item_editing.opening.service import OpeningEntrypoints
from services.cases.item_editing.preview import ItemPreview, get_preview
from services.cases.item_editing.review.service import ItemReviewEntrypoints
from services.cases.item_editing.service import ItemEditingEntrypoints
from services.cases.lists import bulk_assignment, next_case, worklist
from services.cases.lists.my_cases.service import OverviewEntrypoints
from services.cases.lists.service import ListEntrypoints
from services.cases.reports.failed_searches import buffer
from services.cases.reports.failed_searches.service import FailedSearchEntrypoints
from services.cases.reports.fairness.service import FairnessEntrypoints
from services.cases.reports.findings.service import FindingsEntrypoints
from services.cases.reports.statistics.service import StatisticsEntrypoints
from services.cases.rules.workflow import roles

DEADLINE_EVENTS = (deadline_timers.CLOCK, declaration_checks.DEADLINE_EVENT, EVIDENCE_LIMIT)
"""The scheduled events of deadlines that are counted in working days."""


class CasesService(
    AppointmentEntrypoints,
    AttachmentEntrypoints,
    CityEntrypoints,
    DeclarationEntrypoints,
    DraftEntrypoints,
    EvidenceEntrypoints,
    JointEntrypoints,
    PrefillingEntrypoints,
    ListEntrypoints,
    FairnessEntrypoints,
    FindingsEntrypoints,
    OfficialEntrypoints,
    ConsultationEntrypoints,
    OpeningEntrypoints,
    ItemEditingEntrypoints,
    ItemReviewEntrypoints,
    OverviewEntrypoints,
    ProgressEntrypoints,
    ApplicantContactEntrypoints,
    ReminderEntrypoints,
    BookingEntrypoints,
    DuplicateClaimEntrypoints,
    ResultEntrypoints,
    FailedSearchEntrypoints,
    StandardTextEntrypoints,
    StatisticsEntrypoints,
    SystemEntrypoints,
    SecondOfficerEntrypoints,
    TicketEntrypoints,
    UndoEntrypoints,
    WebhookEntrypoints,
):
    name = "cases"

    def measure_waiting(self, session: Session) -> None:
        super().measure_waiting(session)
        _, oldest = sources.measure(session)
        registry_question_oldest_seconds.set((clock.now() - oldest).total_seconds() if oldest else 0)
        if self.settings.seal_url:
            result_metrics.measure(session, clock.now())

    @rpc
    def list_items(
        self,
        q: str | None = None,
        department: str | Sequence[str] | None = None,
        kind: str | Sequence[str] | None = None,
        cursor: str | None = None,
        limit: int | None = None,
        audience: str | None = None,
        online: bool | None = None,
        facets: bool = False,
        theme: str | None = None,
        channel: str | None = None,
        cards: dict[str, Any] | None = None,
    ) -> dict[str, Any]:
        """List every item, or with `cards` (the fields of a `Folding`) one card for each service."""
        folding = Folding(**cards) if cards else None
        filters = Filter(department, kind, audience, online, theme, channel)
        response = listing.list_items(
            self.catalogue, q, filters, cursor, limit, facets, self.city["directory"], folding, self.places.name_of
        )
        # only the search page asks for facets. A message is also compared with the items, and nobody collects its text
        if q and facets and not cursor and filters == Filter():
            buffer.record(q, response)
        return response

    @rpc
    def get_guide(self, district: str | None = None) -> dict[str, Any]:
        """Return what the home page shows everybody (`catalogue.guide`)."""
        guide = home_page.guide(self.catalogue, home_page.POPULAR.current(self.database))
        return district_selection.local_guide(self.catalogue, guide, district or "")

    @rpc
    def get_catalogue_readiness(self) -> CatalogueReadiness:
        with self.transaction() as tx:
            return launch_readiness.get_readiness(tx.session, tx.actor, tx.catalogue)

    @rpc
    def get_offered_at(self, channel: str, district: str | None = None) -> dict[str, Any]:
        """Return the items that can be filed at a channel, the ones filed most often first (`catalogue.guide`)."""
        offered = home_page.offered_at(self.catalogue, home_page.POPULAR.current(self.database), channel)
        return offered | {
            "popular": district_selection.local_links(self.catalogue, offered["popular"], district or "", channel)
        }

    @rpc
    def get_item(self, code: str, version: int | None = None) -> dict[str, Any]:
        """Return an item as published, or in the `version` under which a case was filed.

        `fetched` lists the documents that may be fetched with the applicant's consent, and their sources.
        """
        catalogue = self.catalogue
        if version is None:
            item = catalogue.get(code)
        else:
            with self.transaction() as tx:
                item = tx.item(code, version)
        return self._item_view(catalogue, item) | district_selection.choice_view(
            catalogue, item.code, self.places.name_of
        )

    @rpc
    def get_item_preview(
        self, code: str, view: str, region: str = "", answers: dict[str, Any] | None = None
    ) -> ItemPreview:
        with self.transaction() as tx:
            preview = get_preview(tx, code, view, region, answers)
        if "item" in preview:
            item = ServiceItem(preview["item"])
            preview["item"] = self._item_view(self.catalogue.with_item(item), item)
        return preview

    def _item_view(self, catalogue: Catalogue, item: ServiceItem) -> dict[str, Any]:
        described = with_blank_forms(joint_documents.shown(catalogue, item), catalogue.blank_forms)
        described = fetchable_documents.with_fetched(self.transaction, catalogue, described)
        return declaration_rules.described(described) | {
            **issuing_authority.shown_name(self.places, catalogue, item, item.region),
            "region_name": self.places.name_of(item.region),
            "contacts": contacts_of(self.places, item.department, item.region),
            "part_of": catalogue.bundle_of(item),
            **withdrawal.withdrawal_view(catalogue, item),
        }

    @rpc
    def get_start(
        self, item: str, account: dict[str, Any] | None, answers: dict[str, Any] | None = None, with_known: bool = False
    ) -> dict[str, Any]:
        """Return what the page before a form shows: the `item`, and the conditions that this person does not meet.

        `drafts.starting` describes the rest. `registers` are documents from which registries can fill in the whole
        form, if the item offers that (`drafts.confirming`). `with_known` adds the `known` answers, as
        `get_known_answers` returns them.
        """
        described = self.get_item(item)
        with self.transaction() as tx:
            start = {"item": described} | start_page.get_start(tx, item, account, answers or {})
            start["registers"] = quick_filing.registry_documents_of(tx, self.catalogue.get(item))
            return start | ({"known": get_known_answers(tx, item, account)} if with_known else {})

    @rpc
    def submit_case(
        self,
        item: str,
        form: dict[str, Any],
        idempotency_key: str | None = None,
        item_version: int | None = None,
        needs_documents: bool = False,
        consents: list[str] | None = None,
        documents: list[str] | None = None,
        id_number: str | None = None,
        declarations: list[str] | None = None,
        account: dict[str, Any] | None = None,
        seen: list[str] | None = None,
        revision: int | None = None,
    ) -> CaseView:
        """File a case. `seen` are the documents whose originals the clerk at the counter has seen. `revision` is the
        one of the draft in which the same answers are saved.

        `account` is the response of `identity.get_known_facts` for the applicant. Consents need its ID number, and the
        officer is shown where the form differs from it. Gateways of the previous release send only the `id_number`.
        """
        application = Application(
            item, form, idempotency_key, item_version, documents, consents, declarations, seen=seen or ()
        )
        begun = self._open_item(item, item_version)
        try:
            filing = application_checks.prepare_filing(self.catalogue, self.actor, application, self.places, begun)
        except (InvalidInput, ItemVersionOutdated):
            with self.transaction() as tx:
                before = submission.find_filed(tx, application)
                if before is None:
                    raise
                return self._with_code(tx, before)
        with self.transaction(id_number, account) as tx:
            is_whole = needs_documents or documents is not None
            filed = submission.submit_case(tx, filing, is_whole=is_whole, revision=revision)
            return self._with_code(tx, filed)

    @rpc
    def get_partner_filing(
        self,
        item: str,
        form: dict[str, Any],
        reference: str | None,
        document_number: str | None,
        item_version: int | None = None,
        documents: list[str] | None = None,
        consents: list[str] | None = None,
        declarations: list[str] | None = None,
    ) -> CaseView | None:
        """Return the case that the partner has filed with this application and reference, or None if it may file it.

        Raise what `submit_for_applicant` would raise. The gateway calls this before `identity` compares the applicant's
        name with their `document_number`, so that a refused filing opens no account and reveals nothing about a person.
        """
        roles.require_partner(self.actor)
        known = require_reference(reference, clock.now().date(), [document_number] if document_number else [])
        application = Application(item, form, None, item_version, documents, consents, declarations)
        with self.transaction() as tx:
            before = partner_filing.find_filed_for(tx, application, None, known)
            if before is not None:
                return self._with_link(tx, before)
            name = partner_filing.require_agreed(tx, item)
        begun = self._open_item(item, item_version)
        filing = application_checks.prepare_for_applicant(self.catalogue, self.actor, application, "", name, begun)
        with self.transaction() as tx:
            try:
                attachments.require_uploads(tx.session, filing)
            except InvalidInput:
                # the same request, sent twice at once, may have taken the uploads
                before = partner_filing.find_filed_for(tx, application, None, known)
                if before is None:
                    raise
                return self._with_link(tx, before)
        return None

    @rpc
    def submit_for_applicant(
        self,
        item: str,
        form: dict[str, Any],
        reference: str | None,
        applicant: str,
        account: dict[str, Any],
        item_version: int | None = None,
        documents: list[str] | None = None,
        consents: list[str] | None = None,
        declarations: list[str] | None = None,
    ) -> CaseView:
        """File a case as a partner. `reference` is the partner's own number for it: the same one never files twice.

        `applicant` and `account` are the response of `identity.identify_for_partner`. The result has a `progress_link`.
        """
        roles.require_partner(self.actor)
        known = require_reference(reference, clock.now().date(), [number for _, number in account["documents"]])
        application = Application(item, form, None, item_version, documents, consents, declarations)
        with self.transaction() as tx:
            before = partner_filing.find_filed_for(tx, application, applicant, known)
            if before is not None:
                return self._with_link(tx, before)
            name = partner_filing.require_agreed(tx, item)
        begun = self._open_item(item, item_version)
        filing = application_checks.prepare_for_applicant(
            self.catalogue, self.actor, application, applicant, name, begun
        )
        try:
            with self.transaction(account=account) as tx:
                return self._with_link(tx, partner_filing.submit_for_applicant(tx, filing, known))
        except partner_filing.FiledConcurrently:
            with self.transaction() as tx:
                before = partner_filing.find_filed_for(tx, application, applicant, known)
                if before is None:
                    raise
                return self._with_link(tx, before)

    @rpc
    def submit_draft(
        self,
        id: str,  # noqa: A002 - the name on the wire
        declarations: list[str] | None = None,
        consents: list[str] | None = None,
        revision: int | None = None,
        is_whole: bool = True,
        seen: list[str] | None = None,
        account: dict[str, Any] | None = None,
    ) -> CaseView:
        """File a draft. `account` is the response of `identity.get_known_facts` for the applicant."""
        kwargs: dict[str, Any] = {
            "declarations": declarations,
            "consents": consents,
            "revision": revision,
            "is_whole": is_whole,
        }
        with self.transaction(account=account) as tx:
            return submission.submit_draft(tx, id, **kwargs, seen=seen or ())

    list_own_cases = rpc_in_transaction(personal_data_export.list_own_cases)
    list_own_drafts = rpc_in_transaction(personal_data_export.list_own_drafts)
    get_own_tickets = rpc_in_transaction(personal_data_export.get_own_tickets)
    list_own_waiting = rpc_in_transaction(personal_data_export.list_own_waiting)
    discard_own_drafts = rpc_in_transaction(personal_data_export.discard_own_drafts)

    @rpc
    def get_case(self, number: str, purpose: str | None = None) -> CaseDetail:
        with self.transaction() as tx:
            return self._with_code(tx, case_file.get_case(tx, number, purpose))

    get_history = rpc_in_transaction(case_file.get_history)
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
            file = case_file.get_case_file(tx, number, purpose, language, tells=tells)
            return file | {"case": self._with_code(tx, file["case"])}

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
        """Do an action on a case, or all actions that lead to a decision in one step (`work.deciding.DECISIONS`).

        `versions` are the versions of the case that the caller has read, as in `If-Match` (RFC 9110, 13.1.1). A
        corrected form is compared with the `account`, the response of `identity.get_known_facts` for the applicant.
        """
        with self.transaction_of_filer(account) as tx:
            kwargs: dict[str, Any] = {"note": note, "form": form, "details": details, "versions": versions}
            return hide_ratings(
                tx, one_step_decision.act_or_decide(tx, number, action, **kwargs, idempotency_key=idempotency_key)
            )

    list_work = rpc_in_transaction(worklist.list_work)
    assign_cases = rpc_in_transaction(bulk_assignment.assign_cases)
    get_next_work = rpc_in_transaction(next_case.get_next_work)
    take_next_work = rpc_in_transaction(next_case.take_next_work)

    @rpc
    def list_halls_without(self, region: str) -> list[str]:
        """Return the halls whose officers do not handle cases of this region. Only gateways of previous releases call
        this."""
        return self.places.halls_without(region)

    @rpc
    def list_halls_for(self, region: str) -> list[str]:
        """Return the halls whose officers are competent in this region. Anybody may know where halls are."""
        return [hall.code for hall in self.places.halls_for(region)]

    @rpc
    def get_names(
        self,
        departments: list[str] | None = None,
        regions: list[str] | None = None,
        items: list[str] | None = None,
        halls: list[str] | None = None,
    ) -> dict[str, dict[str, dict[str, str]]]:
        """Return the names of places and service items that other services know by their codes."""
        return code_labels.get_names(self.catalogue, self.places, departments, regions, items, halls)

    @rpc
    def list_places(self, department: str) -> dict[str, dict[str, dict[str, str]]]:
        """Return the regions and halls where a department works. Everybody may know that.

        Officers at a region's hall only get the places in their region.
        """
        return code_labels.list_places(self.places, department, self.actor.region)

    @rpc
    def trigger_event(self, subscription: str, event_type: str) -> dict[str, Any]:
        """Send an event of this type to a subscription, so that developers can test their client. Only for local
        runs."""
        if self.settings.is_production:
            raise LocalRunsOnly
        with self.transaction() as tx:
            return sample_events.trigger_event(tx, subscription, event_type)

    add_note = rpc_in_transaction(notes.add_note)
    list_notes = rpc_in_transaction(case_file.list_notes)
    get_questions = rpc_in_transaction(case_file.get_questions)
    ask_applicant = rpc_in_transaction(applicant_questions.ask_applicant)
    answer_question = rpc_in_transaction(applicant_questions.answer_question)
    get_step_records = rpc_in_transaction(case_file.get_step_records)
    save_step_record = rpc_in_transaction(save_step_record)
    save_own_name = rpc_in_transaction(assignable_officers.save_own_name)
    add_reference = rpc_in_transaction(add_reference)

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

    @on_due(deadline_timers.RECOUNT)
    def on_recount(self, session: Session, due: Due) -> None:
        deadline_timers.recount_from_history(self.within(session), due)

    @timer(interval=600)
    def prune_looks(self) -> None:
        """Prune the deduplication records of data accesses ("looks"), and the rows of `next_case`."""
        with self.transaction() as tx:
            cooldown_keys.prune(tx.session, tx.now)
            next_case.prune(tx.session, tx.now)

    @on_event("staff.appointed", "staff.left", at_once=True)
    def on_staff_changed(self, session: Session, envelope: Envelope) -> None:
        staff_departure.release_cases(self.within(session), staff_posts.take(session, envelope))

    @on_due(staff_posts.GIVE_BACK)
    def on_left(self, session: Session, due: Due) -> None:
        staff_departure.release_cases(self.within(session), due.key)

    @on_event("accounts.joined", at_once=True)
    def on_accounts_joined(self, session: Session, envelope: Envelope) -> None:
        result_merge.reconcile_certificates(self.within(session), account_merge.merge_accounts(session, envelope))

    @on_due(account_merge.RECHECK)
    def on_accounts_joined_again(self, session: Session, due: Due) -> None:
        account_merge.merge_again(session, due)
        result_merge.reconcile_certificates(self.within(session), due.data["account"])

    @on_event("rating.given", "rating.changed")
    def on_rating_given(self, session: Session, envelope: Envelope) -> None:
        rating_event_handler.handle_rating(self.within(session), envelope)

    # `at_once` handles each event in a transaction of its own. These events are sorted by their rectification, but the
    # handler locks the case, so several events in one transaction could cause a deadlock.
    @on_event(*(event.type for event in HISTORY_OF), at_once=True)
    def on_rectification(self, session: Session, envelope: Envelope) -> None:
        rectification_event_handler.handle_rectification(self.within(session), envelope)

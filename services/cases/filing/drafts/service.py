"""The entrypoints of drafts."""

from __future__ import annotations

from typing import Any

from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.domain.responses.documents import DocumentsView
from chassis.domain.responses.drafts import FilledDraft, SavedDraft
from chassis.domain.responses.evidence import EvidenceState
from chassis.runtime.rpc import rpc
from chassis.runtime.timer import on_due
from services.cases.core.base import CasesBase, rpc_in_transaction, rpc_of_filer
from services.cases.documents.results.licences import choices as licence_choices
from services.cases.filing.drafts import (
    absent_documents,
    device_handover,
    earlier_files,
    evidence,
    for_licence,
    for_offer,
    licence_changes,
    objections,
    offer_form,
    offers,
    prefill_invalidation,
    prints,
    quick_filing,
    renewal,
    second_attempt,
)
from services.cases.filing.drafts import commands as draft_commands
from services.cases.filing.drafts import queries as draft_queries


class DraftEntrypoints(CasesBase):
    list_drafts = rpc_of_filer(draft_queries.list_drafts)
    get_draft = rpc_of_filer(draft_queries.get_draft)
    list_documents = rpc_of_filer(draft_queries.list_documents)
    get_draft_print = rpc_of_filer(prints.get_draft_print)
    save_draft = rpc_of_filer(prefill_invalidation.save_draft)

    @rpc
    def list_draft_documents(self, draft: str, account: dict[str, Any] | None) -> DocumentsView:
        """Return the documents as a filing with this `account` would ask for them (`prefilling.id_card_waiver`)."""
        with self.transaction(account=account) as tx:
            return draft_queries.get_draft(tx, draft)["documents"]

    @rpc
    def begin_draft(
        self,
        id: str,  # noqa: A002
        item: str,
        account: dict[str, Any] | None,
        form: dict[str, Any] | None = None,
        save: str | None = None,
        item_version: int | None = None,
    ) -> SavedDraft:
        """Begin a draft that is filled in with what the platform knows (`services.cases.documents.prefilling`)."""
        with self.transaction() as tx:
            asks = tx.actor.is_page
            return draft_commands.begin_draft(
                tx, id, item, account, form, save=save, item_version=item_version, asks_for_whom=asks
            )

    list_earlier_files = rpc_in_transaction(earlier_files.list_earlier_files)
    save_absent_documents = rpc_in_transaction(absent_documents.save_absent_documents)
    join_draft = rpc_in_transaction(draft_commands.join_draft)
    renew_draft = rpc_of_filer(draft_commands.renew_draft)
    delete_draft = rpc_of_filer(draft_commands.delete_draft)

    @rpc
    def consent_for_draft(
        self,
        id: str,  # noqa: A002
        document: str,
        answers: dict[str, Any] | None = None,
        id_number: str | None = None,
    ) -> EvidenceState:
        """Query a registry for a document that can fill in a part of the draft.

        `answers` are saved in the draft first. `id_number` is the applicant's ID number as `identity` has confirmed it.
        """
        with self.transaction(id_number) as tx:
            return evidence.consent(tx, id, document, answers or {})

    @rpc
    def choose_documents(
        self, draft: str, choices: dict[str, str | None], account: dict[str, Any] | None = None
    ) -> list[str]:
        """Record how linked documents are provided (`drafts.offers`). Without `choices`, this only polls."""
        with self.transaction(account=account) as tx:
            return offers.choose(tx, draft, choices)

    decide_for_draft = rpc_in_transaction(evidence.decide)

    @rpc
    def begin_confirmation(
        self,
        id: str,  # noqa: A002
        item: str,
        account: dict[str, Any] | None,
        id_number: str | None,
        typed: dict[str, Any],
    ) -> FilledDraft:
        """Begin a draft, and query all registries that can fill in a part of it (`drafts.quick_filing`).

        `typed` has the answers that the registries need to find the person's documents. `id_number` is the applicant's
        ID number as `identity` has confirmed it.
        """
        with self.transaction(id_number) as tx:
            return quick_filing.begin(tx, id, item, account, typed)

    fill_in_draft = rpc_in_transaction(quick_filing.fill_in)
    list_licence_changes = rpc_in_transaction(licence_changes.list_licence_changes)
    prepare_licence_changes = rpc_in_transaction(licence_changes.prepare_licence_changes)
    renew_certificate = rpc_in_transaction(renewal.renew_certificate)
    get_second_attempt = rpc_in_transaction(second_attempt.get_second_attempt)
    begin_second_attempt = rpc_in_transaction(second_attempt.begin_second_attempt)
    get_licence_choices = rpc_in_transaction(licence_choices.get_licence_choices)
    begin_for_licence = rpc_in_transaction(for_licence.begin_for_licence)
    get_offers = rpc_in_transaction(for_offer.get_offers)
    get_offer_page = rpc_in_transaction(offer_form.get_offer_page)
    begin_for_offer = rpc_in_transaction(for_offer.begin_for_offer)
    hand_over_draft = rpc_in_transaction(device_handover.offer)
    get_handover = rpc_in_transaction(device_handover.peek)
    get_disputable = rpc_in_transaction(objections.get_disputable)
    object_to_evidence = rpc_in_transaction(objections.object_to_evidence)
    take_over_draft = rpc_in_transaction(device_handover.take)

    @on_due(draft_commands.EXPIRY_CHECK)
    def on_draft_due(self, session: Session, due: Due) -> None:
        draft_commands.check_expiry(self.within(session), due)

"""The Nameko service `cases`. It joins the entrypoints of the subdomains, and adds those that need several of them."""

from __future__ import annotations

from chassis.db import cooldown_keys
from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.runtime.dead_letter_entrypoints import DeadLetterEntrypoints
from chassis.runtime.event_handlers import on_event
from chassis.runtime.timer import on_due, timer
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import AccountErased
from services.cases import account_erasure, account_merge, personal_data_export
from services.cases.archive.service import ArchiveEntrypoints
from services.cases.casework.service import CaseworkEntrypoints
from services.cases.catalogue_entrypoints import CatalogueEntrypoints
from services.cases.city_entrypoints import CityEntrypoints
from services.cases.core.base import rpc_in_transaction
from services.cases.core.service import CoreEntrypoints
from services.cases.diagnostics.service import DiagnosticEntrypoints
from services.cases.documents.applicant_identity import closed_accounts
from services.cases.documents.results import account_merge as result_merge
from services.cases.documents.service import DocumentEntrypoints
from services.cases.filing.service import FilingEntrypoints
from services.cases.hall_queue.service import HallQueueEntrypoints
from services.cases.integrations.service import IntegrationEntrypoints
from services.cases.item_editing.service import ItemEditingEntrypoints
from services.cases.lists import next_case
from services.cases.lists.service import ListEntrypoints
from services.cases.reports.service import ReportEntrypoints


class CasesService(
    DiagnosticEntrypoints,
    IntegrationEntrypoints,
    ListEntrypoints,
    ReportEntrypoints,
    ArchiveEntrypoints,
    HallQueueEntrypoints,
    ItemEditingEntrypoints,
    FilingEntrypoints,
    CaseworkEntrypoints,
    DocumentEntrypoints,
    CoreEntrypoints,
    CityEntrypoints,
    CatalogueEntrypoints,
    DeadLetterEntrypoints,
):
    name = "cases"

    list_own_cases = rpc_in_transaction(personal_data_export.list_own_cases)
    list_own_external_cases = rpc_in_transaction(personal_data_export.list_own_external_cases)
    list_own_drafts = rpc_in_transaction(personal_data_export.list_own_drafts)
    get_own_tickets = rpc_in_transaction(personal_data_export.get_own_tickets)
    list_own_waiting = rpc_in_transaction(personal_data_export.list_own_waiting)
    get_own_reminders = rpc_in_transaction(personal_data_export.get_own_reminders)
    list_own_proofs = rpc_in_transaction(personal_data_export.list_own_proofs)
    get_own_offers = rpc_in_transaction(personal_data_export.get_own_offers)

    @timer(interval=600)
    def prune_looks(self) -> None:
        """Prune the deduplication records of data accesses ("looks"), and the rows of `next_case`."""
        with self.transaction() as tx:
            cooldown_keys.prune(tx.session, tx.now)
            next_case.prune(tx.session, tx.now)

    @on_event("account.erased", at_once=True)
    def on_account_erased(self, session: Session, envelope: Envelope) -> None:
        assert isinstance(envelope.data, AccountErased)  # noqa: S101 - on_event selects by type
        account_erasure.erase_account(session, envelope.data.account)
        closed_accounts.mark_closed(self.within(session), envelope.data.account)

    @on_event("accounts.joined", at_once=True)
    def on_accounts_joined(self, session: Session, envelope: Envelope) -> None:
        result_merge.reconcile_certificates(self.within(session), account_merge.merge_accounts(session, envelope))

    @on_due(account_merge.RECHECK)
    def on_accounts_joined_again(self, session: Session, due: Due) -> None:
        account_merge.merge_again(session, due)
        result_merge.reconcile_certificates(self.within(session), due.data["account"])

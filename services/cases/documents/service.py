"""The entrypoints of all that is handed in, fetched and issued."""

from __future__ import annotations

from chassis.db.database import Session
from chassis.domain.responses.results import NoticeVerification, Verification
from chassis.runtime.rpc import rpc
from chassis.util import clock
from onehall.contracts.errors import ServiceError
from services.cases.core.base import rpc_in_transaction
from services.cases.documents import files_key, refused_seals, seal_tasks, verification
from services.cases.documents.attachments.service import AttachmentEntrypoints
from services.cases.documents.declarations.service import DeclarationEntrypoints
from services.cases.documents.evidence.service import EvidenceEntrypoints
from services.cases.documents.evidence_sources import store as sources
from services.cases.documents.notices import queries as notices
from services.cases.documents.page_jobs import commands as page_jobs
from services.cases.documents.prefilling.service import PrefillingEntrypoints
from services.cases.documents.records.service import RecordEntrypoints
from services.cases.documents.registries.metrics import registry_question_oldest_seconds
from services.cases.documents.requirements.service import ConfirmationEntrypoints
from services.cases.documents.results import official_seal_metrics as result_metrics
from services.cases.documents.results.service import ResultEntrypoints


class DocumentEntrypoints(
    AttachmentEntrypoints,
    ConfirmationEntrypoints,
    DeclarationEntrypoints,
    EvidenceEntrypoints,
    PrefillingEntrypoints,
    RecordEntrypoints,
    ResultEntrypoints,
):
    claim_files_key = rpc_in_transaction(files_key.claim_files_key)
    get_notice = rpc_in_transaction(notices.get_notice)

    begin_page_job = rpc_in_transaction(page_jobs.begin_page_job)
    withdraw_page_job = rpc_in_transaction(page_jobs.withdraw_page_job)
    report_page_job = rpc_in_transaction(page_jobs.report_page_job)
    discard_page_job = rpc_in_transaction(page_jobs.discard_page_job)
    get_page_job = rpc_in_transaction(page_jobs.get_page_job)
    list_page_jobs = rpc_in_transaction(page_jobs.list_page_jobs)

    plan_seals = rpc_in_transaction(seal_tasks.plan_seals)
    take_due_seals = rpc_in_transaction(seal_tasks.take_due_seals)
    save_sealed = rpc_in_transaction(seal_tasks.save_sealed)
    put_off_seal = rpc_in_transaction(seal_tasks.put_off_seal)
    retry_seal = rpc_in_transaction(refused_seals.retry_seal)
    retry_refused_seals = rpc_in_transaction(refused_seals.retry_refused_seals)
    save_withdrawn_seal = rpc_in_transaction(seal_tasks.save_withdrawn_seal)

    @rpc
    def get_verification(self, code: str, with_notices: bool = False) -> Verification | NoticeVerification:
        with self.transaction() as tx:
            found = verification.verify(tx, self._result_keys(), code, with_notices)
        if isinstance(found, ServiceError):
            raise found
        return found

    def measure_waiting(self, session: Session) -> None:
        super().measure_waiting(session)
        _, oldest = sources.measure(session)
        registry_question_oldest_seconds.set((clock.now() - oldest).total_seconds() if oldest else 0)
        if self.settings.seal_url:
            result_metrics.measure(session, clock.now())

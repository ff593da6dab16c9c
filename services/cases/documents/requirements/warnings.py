"""Warns of documents that an approval cannot rest on: their source has not given them, or the applicant disputes
them. An officer may have seen them on paper, or have asked the source, so neither forbids an approval."""

from __future__ import annotations

from onehall.contracts.approval_warnings import DISPUTED, DOCUMENT_MISSING
from services.cases.core.store import LoadedCase
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments.domain import DEPARTMENT
from services.cases.documents.evidence import store as evidence_store
from services.cases.documents.requirements import loaders
from services.cases.documents.requirements.checklist import Checklist
from services.cases.rules.workflow.case import Case


def list_unobtained(checklist: Checklist, case: Case) -> list[str]:
    """In a joint case, a document that cannot be searched for is the result of an earlier part."""
    lines = checklist.unobtained
    return [line.code for line in lines if line.ways or line.document.keys or not case.joint]


def list_document_warnings(tx: Transaction, found: LoadedCase) -> list[str]:
    """Most cases have no such document, and cost no statement."""
    case = found.case
    warnings = []
    documents = tx.item(case.item, case.item_version).documents
    needs_source = any(document.is_required and document.source == DEPARTMENT for document in documents)
    if needs_source or found.has_open_evidence:
        unobtained = list_unobtained(loaders.load_for_case(tx, case), case)
        warnings += [f"{DOCUMENT_MISSING}:{code}" for code in unobtained]
    if found.has_objection:
        for evidence, content in evidence_store.list_of_case(tx.session, tx.ciphers.evidence, case.number):
            if content.objection:
                warnings.append(f"{DISPUTED}:{evidence.document}")
    return warnings

"""Adds the draft of its result to the page of a case."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from chassis.domain.responses.case_file import CaseFile
from services.cases.casework.approval_checks import list_case_notes
from services.cases.casework.result_entries.queries import find_entries
from services.cases.catalogue.result_titles import INFORMATION_REPLY_TITLE
from services.cases.core.store import LoadedCase
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments.domain import Attachment
from services.cases.documents.evidence.balance import add_balance
from services.cases.documents.results.composition import load_basis
from services.cases.documents.results.drafts import reopened
from services.cases.documents.results.drafts.proposal import add_photo, propose
from services.cases.documents.results.drafts.view import describe_draft
from services.cases.documents.results.holder_check import fit_to_holder
from services.cases.documents.results.licences.approval import Approval
from services.cases.documents.results.photos import find_draft_photo


def add_draft(
    tx: Transaction, file: CaseFile, found: LoadedCase, planned: Approval, attached: Sequence[Attachment]
) -> None:
    """Only a reader who can approve the case now gets one."""
    if "approve" not in file["actions"] and "accept_and_approve" not in file["decisions"]:
        return
    if "licence" in file and file["licence"]["obstacle"]:
        return
    planned = replace(planned, is_deemed_granted="renewal" in file and file["renewal"]["is_deemed_granted"])
    basis = load_basis(tx, found, fit_to_holder(tx, planned, found))
    draft = propose(tx, basis)
    file["result_draft"] = describe_draft(tx, draft)
    file["result_draft"]["notes"] += list_case_notes(tx, draft)
    add_balance(tx, draft, file["result_draft"])
    if "asks_withholding" in file:
        file["result_draft"]["name"] = INFORMATION_REPLY_TITLE
    if photo := find_draft_photo(attached, draft.result, basis.item):
        file["result_draft"]["photo"] = photo
        file["result_draft"]["digest"] = add_photo(file["result_draft"]["digest"], photo)
    if entries := find_entries(tx, found, file["history"]):
        file["result_entries"] = entries
    if found.case.reopened_at:
        file["granted_before"] = {**planned.kept, **reopened.list_granted(tx, draft)}

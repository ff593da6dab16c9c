"""Adds the draft of its result to the page of a case."""

from __future__ import annotations

from dataclasses import replace

from chassis.domain.responses.case_file import CaseFile
from services.cases.core.store import LoadedCase
from services.cases.core.transaction import Transaction
from services.cases.documents.results.composition import load_basis
from services.cases.documents.results.drafts import reopened
from services.cases.documents.results.drafts.proposal import propose
from services.cases.documents.results.drafts.view import describe_draft
from services.cases.documents.results.holder_check import fit_to_holder
from services.cases.documents.results.licences.approval import Approval


def add_draft(tx: Transaction, file: CaseFile, found: LoadedCase, planned: Approval) -> None:
    """Only a reader who can approve the case now gets one."""
    if "approve" not in file["actions"] and "accept_and_approve" not in file["decisions"]:
        return
    if "licence" in file and file["licence"]["obstacle"]:
        return
    planned = replace(planned, is_deemed_granted="renewal" in file and file["renewal"]["is_deemed_granted"])
    basis = load_basis(tx, found, fit_to_holder(tx, planned, found))
    file["result_draft"] = describe_draft(tx, propose(tx, basis))
    if found.case.reopened_at:
        file["granted_before"] = {**planned.kept, **reopened.list_granted(tx, basis)}

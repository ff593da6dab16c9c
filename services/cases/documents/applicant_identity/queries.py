"""Tells the departments of a case who has filed it, and which answers were compared with the account."""

from __future__ import annotations

from onehall.contracts.identity_verification import Comparison, FiledBy, Filer
from services.cases.core.store import LoadedCase
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity import store
from services.cases.documents.applicant_identity.account_comparison import list_comparable
from services.cases.documents.applicant_identity.applicant_label import label_answers, label_filer
from services.cases.documents.applicant_identity.filer import unknown_filer


def get_filed_by(tx: Transaction, found: LoadedCase) -> FiledBy:
    """The caller checks the reader. Imported cases, and those of releases up to 0.5, have no record."""
    case = found.case
    record = store.decrypt(tx, case.joint or case.number, found.filer)
    matches = record["matches"] if record else []
    schema = tx.item(case.item, case.item_version).description.get("form", {})
    comparisons: dict[str, Comparison] = {}
    for field, fact, answer in list_comparable(schema, found.form):
        comparisons[field] = "same" if [fact, answer] in matches else "not-compared"
    for field in found.differing:
        comparisons[field] = "differs"
    filer = record["filer"] if record else unknown_filer()
    return {**filer, "comparisons": comparisons}


def get_applicant_label(tx: Transaction, found: LoadedCase, filer: Filer) -> str | None:
    """Return the label that the case has in the worklist."""
    case = found.case
    if found.filer is not None:
        return label_filer(filer)
    return label_answers(case.applicant, tx.item(case.item, case.item_version).description.get("form", {}), found.form)

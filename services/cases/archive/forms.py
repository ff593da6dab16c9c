"""The prints of a case's forms: one for each confirmation, with the answers that it was given for."""

from __future__ import annotations

from chassis.domain.case_record import CaseRecord
from chassis.domain.responses.form_prints import FormPrint
from chassis.util.timestamps import time_view
from services.cases.archive.inventory import Inventory
from services.cases.core.transaction import Transaction
from services.cases.documents.confirmations import store
from services.cases.documents.confirmations.prints import describe_case_print
from services.cases.documents.confirmations.record import hash_answers
from services.cases.rules.workflow.case import Case


def collect_forms(tx: Transaction, case: Case, record: CaseRecord, inventory: Inventory) -> dict[str, FormPrint]:
    """Return the prints by their paths."""
    versions = [record["answers"]]
    for correction in record["corrections"]:
        versions += filter(None, [correction["before"], correction["after"]])
    by_digest = {hash_answers(case, answers): answers for answers in versions}
    prints = {}
    for index, confirmation in enumerate(store.list_for_case(tx, case), 1):
        answers = by_digest.get(confirmation.digest)
        if answers is None:
            inventory.add_gap("answers-not-kept", time_view(confirmation.at))
        else:
            prints[f"forms/{index:03}.pdf"] = describe_case_print(
                tx, case, confirmation.document, answers, confirmation
            )
    return prints

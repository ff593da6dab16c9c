"""Replaces the answers of a case, and keeps the previous ones."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from chassis.domain.responses.for_whom import ForWhomView
from services.cases.core import origins
from services.cases.core import store as cases
from services.cases.core.duplicate_claims.commands import index_answers
from services.cases.core.form_versions import store
from services.cases.core.holdings.index import index_holder
from services.cases.core.offers.matching import release_if_corrected
from services.cases.core.parties import stated_company
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow import answer_changes
from services.cases.rules.workflow.case import Case


def save_corrected(tx: Transaction, case: Case, answers: dict[str, Any], requested: Collection[str]) -> dict[str, Any]:
    """Save the corrected answers of a locked case, and return the details for the correction's entry, which must be the
    next one in its history. `requested` are the keys of the answers that staff have asked for."""
    before = cases.load_form(tx, case.number)
    if answers != before:
        forms = store.Forms(before, answers)
        store.add_for_case(tx.session, tx.ciphers.form_versions, case.number, case.sequence + 1, forms)
        cases.save_form(tx, case.number, answers)
        index_answers(tx, case, answers)
        index_holder(tx, case, answers)
        release_if_corrected(tx, case, before, answers)
        stated_company.follow_correction(tx, case, before, answers)
    form = tx.item(case.item, case.item_version).form
    changed = answer_changes.list_changed(form, before, answers)
    origins.mark_changed(tx.session, case.number, changed, answers)
    details = {answer_changes.CHANGED: changed}
    if unrequested := answer_changes.list_unrequested(form, changed, requested):
        details[answer_changes.UNREQUESTED] = unrequested
    return details


def keep_for_whom(
    tx: Transaction, case: Case, answers: dict[str, Any], before: ForWhomView, after: ForWhomView
) -> None:
    """Add the person and the account to the version of the same correction. `answers` are the corrected ones."""
    sequence = case.sequence + 1
    saved = store.load_for_cases(tx.session, tx.ciphers.form_versions, [case.number])
    forms = saved.get((case.number, sequence)) or store.Forms(answers, answers)
    forms = forms._replace(for_whom_before=dict(before), for_whom_after=dict(after))
    store.add_for_case(tx.session, tx.ciphers.form_versions, case.number, sequence, forms)

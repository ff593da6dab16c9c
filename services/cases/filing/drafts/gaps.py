"""Says what several drafts still lack, with a fixed number of statements."""

from __future__ import annotations

from collections.abc import Sequence

from services.cases.core.transaction import Transaction
from services.cases.filing.drafts.documents import load_checklists
from services.cases.filing.drafts.domain import Draft
from services.cases.rules import validation


def list_gaps(tx: Transaction, drafts: Sequence[Draft]) -> dict[str, list[dict[str, str]]]:
    """Return the titles of each draft's open questions and missing documents, by its id."""
    if not drafts:
        return {}
    checklists = load_checklists(tx, drafts)
    gaps = {}
    for draft in drafts:
        item = tx.item(draft.item, draft.item_version)
        answers = validation.only_asked(draft.form, item.validator)
        checklist = checklists[draft.id]
        pointers = (fault["pointer"] for fault in validation.errors_in(answers, item.validator))
        faulty = {pointer.removeprefix("/form/").partition("/")[0] for pointer in pointers}
        missing = set(checklist.missing).difference(checklist.confirmable)
        gaps[draft.id] = [
            *(dict(question.title) for name, question in item.form.questions.items() if name in faulty),
            *(line.document.name for line in checklist.lines if line.code in missing),
        ]
    return gaps

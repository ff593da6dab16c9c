"""The colleagues and the standard texts that staff choose from on the page of a case. One round trip reads both."""

from __future__ import annotations

from collections.abc import Collection
from typing import Final, NamedTuple

from chassis.db.prepared_statements import CombinedQuery
from chassis.domain.responses.casework import NamedOfficer, OfferedText
from services.cases.casework.standard_texts.domain import uses_now
from services.cases.casework.standard_texts.queries import localize
from services.cases.casework.standard_texts.store import FITTING
from services.cases.core.handling.assignable_officers import COLLEAGUES, bind_case
from services.cases.core.handling.staff_names import in_order
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case

_OPTIONS: Final = CombinedQuery("action_options", colleagues=COLLEAGUES, texts=FITTING)


class ActionOptions(NamedTuple):
    colleagues: list[NamedOfficer]
    """The officers to whom the case can be assigned."""
    viewers: set[str]
    """The accounts of those to whom "next case" has just shown it, except the reader's."""
    texts: list[OfferedText]


def load_options(tx: Transaction, case: Case, actions: Collection[str], language: str | None) -> ActionOptions:
    """Return only what these actions need. `language` is the reader's."""
    uses = list(uses_now(actions))
    if not uses and "assign" not in actions:
        return ActionOptions([], set(), [])
    values = bind_case(tx, case) | {"sequence": case.sequence, "now": tx.now, "item": case.item, "uses": uses}
    found = _OPTIONS.execute(tx.session, values)
    return ActionOptions(
        in_order(found["colleagues"]) if "assign" in actions else [],
        {row["subject"] for row in found["colleagues"] if row["is_looking"]} - {tx.actor.subject},
        localize(found["texts"], language, case.language) if uses else [],
    )

"""Finds changes of a licence that rest on a guess. Only an officer can tell whether two titles mean the same."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from services.cases.catalogue.applicant_facts import MARK, SOMEBODY_ELSE
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.item_result import GIVES_DOCUMENT
from services.cases.core.transaction import Transaction
from services.cases.documents.results.licences import choices, values
from services.cases.documents.results.licences.approval import load_stated
from services.cases.documents.results.licences.changes import list_changed_tables
from services.cases.rules.workflow.case import Case


def is_changed_by_title(tx: Transaction, item: ServiceItem, case: Case, answers: Mapping[str, Any]) -> bool:
    """Return whether an answer replaces a stated value, although nobody has marked both as the same fact."""
    if choices.find_effect(item, answers) not in GIVES_DOCUMENT:
        return False
    licence = choices.load_chosen(tx, item, case.applicant, answers)
    if licence is None:
        return False
    stated = load_stated(tx, licence)
    asked = {name: field for name, field in values.list_fields(item).items() if name in answers}
    unchanged = values.carry(stated, asked)
    for new, old in values.match(stated.schemas, asked).items():
        fact = asked[new].get(MARK)
        is_same_fact = fact not in (None, SOMEBODY_ELSE) and fact == stated.schemas[old].get(MARK)
        if not is_same_fact and answers[new] != unchanged.get(new):
            return True
    return bool(list_changed_tables(item, licence, answers))

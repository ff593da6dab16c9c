"""The answers that a newer form has not taken over, with the questions to which they were given."""

from __future__ import annotations

from typing import Any, Final

from chassis.domain.responses.drafts import EarlierAnswer
from onehall.contracts.questions.form import Row
from services.cases.catalogue import store as catalogue_store
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.question_meaning import carry_answer, keeps_rows
from services.cases.core import handler_id_masking
from services.cases.core.transaction import Transaction
from services.cases.filing.drafts.domain import Draft

_MAX_SEARCHED_VERSIONS: Final = 20


def list_earlier_answers(tx: Transaction, draft: Draft) -> list[EarlierAnswer]:
    answers = []
    positions = _number_rows(draft)
    for key, item in _find_versions(tx, draft).items():
        question = item.form.question(key)
        if question is None:
            continue
        value = handler_id_masking.mask(handler_id_masking.masked_fields(tx, item), {key: draft.left_over[key]})[key]
        field = dict(question.schema)
        if "-" in key:
            group, row_id, _ = key.split("-")
            row = Row(item.form.questions[group], row_id, positions[group].index(row_id))
            field["x-title"] = row.label(question.title)
        answers.append(EarlierAnswer(key=key, field=field, value=value))
    return answers


def mask_left_over(tx: Transaction, draft: Draft) -> dict[str, Any]:
    masked = list_earlier_answers(tx, draft) if tx.actor.is_company else []
    return {**draft.left_over, **{answer["key"]: answer["value"] for answer in masked}}


def _number_rows(draft: Draft) -> dict[str, list[str]]:
    """Return the row ids of each group: those that the form shows, and then those that are gone."""
    rows: dict[str, list[str]] = {}
    for group, row_id, _ in (key.split("-") for key in draft.left_over if "-" in key):
        if group not in rows:
            rows[group] = draft.row_ids(group)
        if row_id not in rows[group]:
            rows[group].append(row_id)
    return rows


def _find_versions(tx: Transaction, draft: Draft) -> dict[str, ServiceItem]:
    """If no version is stored, it is the last one that could have this answer, which is lost now."""
    found = {key: tx.item(draft.item, version) for key, version in draft.left_over_versions.items()}
    unknown = {key: value for key, value in draft.left_over.items() if key not in found}
    if not unknown:
        return found
    form = tx.item(draft.item, draft.item_version).form
    versions = [(draft.item, draft.item_version - back) for back in range(1, _MAX_SEARCHED_VERSIONS + 1)]
    earlier = map(ServiceItem, catalogue_store.load_versions(tx.session, versions))
    for item in sorted(earlier, key=lambda item: item.version):
        for key, value in unknown.items():
            old = item.form.question(key)
            has_place = "-" not in key or keeps_rows(key.partition("-")[0], item.form, form)
            new = form.question(key) if has_place else None
            if carry_answer(value, old, old) == value and carry_answer(value, old, new) != value:
                found[key] = item
    return found

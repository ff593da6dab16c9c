"""The draft of a reopened case begins with its last approval. Only what the applicant has corrected replaces that."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from onehall.contracts.events import CaseApproved
from services.cases.catalogue.licence_change import HELD_NUMBER
from services.cases.catalogue.result_fields import VALID_UNTIL
from services.cases.core import store as cases
from services.cases.core.form_versions import queries as form_versions
from services.cases.core.transaction import Transaction
from services.cases.documents.results.composition import Basis, Draft, find_default_edits
from services.cases.documents.results.domain import Content, Licence, Result
from services.cases.documents.results.drafts import stated_values
from services.cases.documents.results.edits import Edits
from services.cases.documents.results.licences import choices, values
from services.cases.documents.results.licences.on_paper import ENDED_NUMBER
from services.cases.rules.workflow.answer_changes import FOR_WHOM_CHANGED


@dataclass(frozen=True, slots=True)
class Corrections:
    """What the applicant has changed since the last approval."""

    answers: frozenset[str]
    is_for_whom_changed: bool
    previous_licence: Licence | None
    """The licence on which that approval has acted."""
    is_purpose_changed: bool
    """The case now acts on another licence, or does something else with it."""


def repeat_edits(tx: Transaction, draft: Draft) -> Edits | None:
    """Correcting a clerical error must not lose the other entries, or give the result further days."""
    basis = draft.basis
    if basis.last_approval is None:
        return None
    result, content = basis.last_approval
    if content.is_lost:
        return None
    corrections = _load_corrections(tx, basis)
    edits = replace(
        find_default_edits(basis),
        values=_repeat_values(tx, draft, content, corrections),
    )
    # A last day among the granted fields is repeated there (`list_granted`).
    if "until" not in basis.plan.granted_days:
        edits = replace(edits, valid_until=_repeat_last_day(draft, result, corrections))
    last = content.particulars
    if last is None:
        return edits
    concerned = last.concerned
    if corrections.is_for_whom_changed:
        # A new person clears the officer's, and a new account does not.
        concerned = basis.for_whom.officers_person or edits.concerned
    line = _repeat_line(basis, last.granted_line, corrections)
    return replace(edits, granted_line=line, payment=last.payment, concerned=concerned)


def find_last_day(tx: Transaction, shown: Draft) -> date | None:
    """Return the last day that an approval keeps if it names none. Unlike the entries, it survives a lost key."""
    basis = shown.basis
    if basis.last_approval is None:
        return None
    if shown.entries.edits and shown.entries.edits.valid_until:
        return shown.entries.edits.valid_until
    result, _ = basis.last_approval
    return _repeat_last_day(shown, result, _load_corrections(tx, basis))


def list_granted(tx: Transaction, draft: Draft) -> dict[str, Any]:
    """Return what the office has granted, so that nobody types it again. None is a kept value that it has removed."""
    basis = draft.basis
    if basis.last_approval is None:
        return {}
    result, content = basis.last_approval
    granted = dict(content.fields)
    if content.line:
        # A successor's rows have the names of its predecessor's.
        carried = values.carry(values.Stated.of(content, basis.item), values.list_granted(basis.plan))
        granted = dict.fromkeys(basis.approval.kept) | carried
    if result.valid_until:
        granted[VALID_UNTIL] = result.valid_until.isoformat()
    repeated = basis.plan.granted.keys() - _list_replaced_granted(draft, _load_corrections(tx, basis))
    return {name: value for name, value in granted.items() if name in repeated}


def _load_corrections(tx: Transaction, basis: Basis) -> Corrections:
    history = cases.load_history(tx, basis.case.number)
    approved_in = max((entry.sequence for entry in history if entry.event == CaseApproved.type), default=0)
    is_for_whom_changed = False
    for entry in history:
        if entry.sequence > approved_in and (entry.details or {}).get(FOR_WHOM_CHANGED):
            is_for_whom_changed = True

    item = basis.item
    form = basis.found.form
    approved_form: Mapping[str, Any] | None = form
    for change in form_versions.list_for_case(tx, basis.case, history):
        if (change["sequence"] or 0) > approved_in:
            approved_form = change["before"]
            break
    licence = basis.approval.licence
    if approved_form is None:
        # Without the earlier form, any answer may have changed.
        return Corrections(frozenset(item.form.questions), is_for_whom_changed, licence, is_purpose_changed=False)

    changed = frozenset(name for name in item.form.questions if form.get(name) != approved_form.get(name))
    is_purpose_changed = choices.find_effect(item, approved_form) != choices.find_effect(item, form)
    if choices.find_number(item, approved_form) != choices.find_number(item, form):
        is_purpose_changed = True
        licence = choices.load_chosen(tx, item, basis.case.applicant, approved_form)
    return Corrections(changed, is_for_whom_changed, licence, is_purpose_changed)


def _list_corrected_rows(draft: Draft, corrections: Corrections) -> set[str]:
    """An answer that was emptied counts, too."""
    answered = stated_values.match_answers(draft)
    rows = set()
    for name, field in values.list_planned(draft.basis.plan).items():
        if name not in corrections.answers:
            continue
        if name in answered:
            rows.add(answered[name])
        elif name not in draft.basis.answers:
            rows.update(stated_values.match_rows(draft, {name: field}).values())
    return rows


def _repeat_values(tx: Transaction, draft: Draft, issued: Content, corrections: Corrections) -> dict[str, Any]:
    unchanged = stated_values.keep_unchanged(tx, draft)
    if corrections.is_purpose_changed:
        return unchanged
    corrected = _list_corrected_rows(draft, corrections)
    repeated = {}
    for name in stated_values.list_editable(tx, draft):
        if name in corrected:
            if name in unchanged:
                repeated[name] = unchanged[name]
        elif issued.fields.get(name) != draft.content.fields[name]:
            repeated[name] = issued.fields.get(name)
    return repeated


def _repeat_last_day(draft: Draft, issued: Result, corrections: Corrections) -> date | None:
    plan = draft.basis.plan
    last_day = issued.valid_until
    if last_day is None or plan.validity.get("until") in corrections.answers:
        return None
    takes_last_day = draft.basis.approval.effect not in ("ends", "pays")
    if corrections.is_purpose_changed:
        previous = corrections.previous_licence
        was_inherited = previous is not None and previous.result.valid_until == last_day
        if was_inherited or plan.valid_months or not takes_last_day:
            return None
    today = draft.result.issued_on
    if last_day >= max(today, draft.result.valid_from or today):
        return last_day
    # A day that has passed gives way to the service's own period, but must not make the result unlimited.
    if takes_last_day and draft.result.valid_until is None:
        return last_day
    return None


def _repeat_line(basis: Basis, line: str | None, corrections: Corrections) -> str | None:
    """If the applicant has chosen another licence, the officer's own line joins that licence's."""
    if not corrections.is_purpose_changed:
        return line
    inherited = find_default_edits(basis).granted_line
    if line is None or basis.approval.effect == "ends":
        return inherited
    previous = corrections.previous_licence
    if previous and previous.content.particulars and previous.content.particulars.granted_line == line:
        return inherited
    if inherited is None or inherited in line:
        return line
    return f"{inherited}；{line}"


def _list_replaced_granted(draft: Draft, corrections: Corrections) -> set[str]:
    if corrections.is_purpose_changed:
        return set(draft.basis.approval.kept)
    corrected = _list_corrected_rows(draft, corrections)
    replaced = {name for name, row in stated_values.match_granted(draft).items() if row in corrected}
    if HELD_NUMBER in corrections.answers:
        replaced.add(ENDED_NUMBER)
    return replaced

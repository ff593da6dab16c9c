"""The corrections of cases with their forms, shaped for the reader. The caller checks and logs the access."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from chassis.domain.responses.form_versions import AnswerChange
from chassis.util.timestamps import time_view
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import handler_id_masking
from services.cases.core.form_versions import store
from services.cases.core.joint_parts.domain import CORRECTED
from services.cases.core.protected_answers import withhold
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow import answer_changes, states
from services.cases.rules.workflow.case import Case


def list_for_case(tx: Transaction, case: Case, history: Sequence[Any]) -> list[AnswerChange]:
    return list_for_cases(tx, [case], {case.number: history})[case.number]


def list_for_cases(
    tx: Transaction, cases: Sequence[Case], histories: Mapping[str, Sequence[Any]]
) -> dict[str, list[AnswerChange]]:
    """Return the changes by case number, the oldest first. This costs no statement unless one of the cases was
    corrected, or has waited for another part of its joint case."""
    entries = {case.number: answer_changes.list_corrections(histories[case.number]) for case in cases}
    corrected = [number for number in entries if entries[number]]
    # the platform files the parts that have waited
    joints = {case.joint for case in cases if case.joint and histories[case.number][0].actor == states.SYSTEM}
    saved = store.load_for_cases(tx.session, tx.ciphers.form_versions, corrected)
    while_waiting = store.load_for_parts(tx.session, tx.ciphers.form_versions, joints)
    changes: dict[str, list[AnswerChange]] = {case.number: [] for case in cases}
    for case in cases:
        earlier = while_waiting.get((case.joint or "", case.item), [])
        if not earlier and not entries[case.number]:
            continue
        item = tx.item(case.item, case.item_version)
        changes[case.number] = describe_for_part(tx, item, earlier)
        for entry in entries[case.number]:
            key = (case.number, entry.sequence)
            change = _describe_entry(tx, item, entry, saved.get(key))
            # there may be no saved version if only `for_whom` had changed
            if key in saved or change["changed"] != []:
                changes[case.number].append(change)
    return changes


def describe_for_part(
    tx: Transaction, item: ServiceItem, corrections: Sequence[store.PartCorrection]
) -> list[AnswerChange]:
    """Return the changes of a waiting part. Staff cannot request any, because it is no case yet."""
    changes = []
    for correction in corrections:
        change = _describe(tx, item, CORRECTED, time_view(correction.at), correction.forms)
        if correction.forms:
            changed = answer_changes.list_changed(item.form, correction.forms.before, correction.forms.after)
            change["changed"] = changed
            change["unrequested"] = answer_changes.list_unrequested(item.form, changed, ())
        if change["changed"] != []:
            changes.append(change)
    return changes


def _describe_entry(tx: Transaction, item: ServiceItem, entry: Any, forms: store.Forms | None) -> AnswerChange:
    change = _describe(tx, item, entry.event, time_view(entry.at), forms)
    change["sequence"] = entry.sequence
    if answer_changes.CHANGED in (entry.details or {}):
        change["changed"] = entry.details[answer_changes.CHANGED]
        change["unrequested"] = entry.details.get(answer_changes.UNREQUESTED, [])
    if forms and forms.for_whom_before is not None and forms.for_whom_after is not None:
        change["for_whom_before"] = _mask_person(tx, forms.for_whom_before)
        change["for_whom_after"] = _mask_person(tx, forms.for_whom_after)
    return change


def _mask_person(tx: Transaction, for_whom: dict[str, Any]) -> dict[str, Any]:
    if tx.actor.is_silent:
        for_whom = {name: part for name, part in for_whom.items() if name != "account"}
    person = for_whom.get("person", {})
    if "id_number" not in person:
        return for_whom
    return for_whom | {"person": person | {"id_number": handler_id_masking.mask_id_number(tx, person["id_number"])}}


def _describe(tx: Transaction, item: ServiceItem, event: str, at: str, forms: store.Forms | None) -> AnswerChange:
    masked = handler_id_masking.masked_fields(tx, item)
    return {
        "sequence": None,
        "at": at,
        "event": event,
        "changed": None,
        "unrequested": None,
        "before": handler_id_masking.mask(masked, withhold(tx, item, forms.before)) if forms else None,
        "after": handler_id_masking.mask(masked, withhold(tx, item, forms.after)) if forms else None,
    }

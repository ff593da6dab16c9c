"""The records of a case's steps, shaped for the reader."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from chassis.domain.responses.case_file import StepRecordView
from chassis.util.timestamps import time_view
from services.cases.casework.step_records import store
from services.cases.core.handling import assignable_officers, notes
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import step_files
from services.cases.documents.attachments.domain import HANDED_IN, UPLOADING, Attachment
from services.cases.documents.attachments.views import attachment_view
from services.cases.rules.workflow import answer_changes, states, step_rules
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.procedure import Procedure


def records_for(
    tx: Transaction, case: Case, procedure: Procedure, attached: Sequence[Attachment], history: Sequence[Any]
) -> list[StepRecordView]:
    """Return the records that a reader of the case may see, the oldest first. Those that are open are there even if
    they are empty."""
    reads_forms = notes.may_read(tx.actor, case) and any(step.form for step in procedure.steps.values())
    saved = store.load(tx.session, tx.ciphers.steps, case.number) if reads_forms else {}
    names = assignable_officers.names_of(tx, (each.author for each in saved.values()))
    files: dict[step_files.Key, list[Attachment]] = {}
    for each in attached:
        if each.is_of_step and each.status != UPLOADING:
            files.setdefault(step_files.key_of(each), []).append(each)
    code = procedure.step(case.step, case.status).code
    current = {step_files.key_for(case, code)} if case.status in states.OPEN else set()
    changeable = {
        step_files.key_for(case, each)
        for each in (code, *(step for _, step in files))
        if not step_files.error_of_change(tx.actor, case, procedure, each)
    }

    def view(key: step_files.Key, own: Sequence[Attachment], record: store.Record | None) -> StepRecordView:
        step = procedure.steps[key[1]]
        lacks_files = step.needs_files and not any(each.status in HANDED_IN for each in own)
        made_at = record.saved_at if record else max((file.created_at for file in own), default=None)
        return {
            "step": step.code,
            "form": record.answers if record else None,
            "revision": record.revision if record else 0,
            "saved_at": time_view(record.saved_at) if record else None,
            "author_name": names.get(record.author) if record else None,
            "files": [attachment_view(each) for each in own],
            "removable": [each.id for each in own if key in changeable and step_files.may_remove(tx.actor, step, each)],
            "answers_since": answer_changes.compare_since(history, made_at) if made_at else None,
            "has_passed": step_rules.has_passed(step, record.answers if record else None),
            "may_change": key in changeable,
            "is_incomplete": key in current and (lacks_files or bool(step.form and not record)),
        }

    return [
        view(key, files.get(key, ()), saved.get(key))
        for key in sorted({*saved, *files, *current, *changeable})
        if (step := procedure.steps[key[1]]).has_record and step_files.may_read(tx.actor, case, step)
    ]


def list_not_passed(tx: Transaction, case: Case, procedure: Procedure) -> list[str]:
    """Return the steps whose latest record says "not passed", or cannot be read. A step counts even if corrected
    answers no longer call for it, so that no correction hides a finding."""
    tests = [step for step in procedure.steps.values() if step.not_passed_if]
    if not tests:
        return []
    saved = store.load(tx.session, tx.ciphers.steps, case.number)
    latest = {code: record.answers for (_, code), record in sorted(saved.items())}
    return [step.code for step in tests if step.code in latest and not step_rules.has_passed(step, latest[step.code])]

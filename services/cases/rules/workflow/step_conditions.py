"""Steps that depend on answers. Only a procedure without branches has them, and they never decide a case."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any, Final

from onehall.contracts.events import CaseStepFinished
from onehall.contracts.questions import Form
from services.cases.rules.workflow.procedure import Procedure, Step

SKIPPED: Final = "skipped"
"""The detail that names the steps which a case has left out because of its answers."""


def resolve(procedure: Procedure, form: Form, answers: Mapping[str, Any]) -> Procedure:
    """Return the procedure of a case with these answers. A step stays if it depends on a required answer that is
    unknown, as in a case from a legacy system."""
    if not procedure.has_conditions:
        return procedure
    asked = [answer for answer in form.walk(answers) if answer.is_asked]
    values = {answer.key: answer.value for answer in asked}
    unknown = {answer.key for answer in asked if answer.value is None and (answer.is_required or answer.gap)}
    skipped = frozenset(
        step.code
        for step in procedure.steps.values()
        if step.needed_if and unknown.isdisjoint(step.needed_if.names) and not step.needed_if.is_met(values)
    )
    return replace(procedure, skipped=skipped)


def list_skipped(procedure: Procedure, start: Step, end: Step) -> list[str]:
    """Return the steps that a case leaves out between these two, including the start."""
    line = [procedure.acceptance, *procedure.line]
    if start not in line or end not in line:
        return []
    return [step.code for step in line[line.index(start) : line.index(end)] if step.code in procedure.skipped]


def find_due_step(procedure: Procedure, current: Step, history: Sequence[Any]) -> Step:
    """Return where a case belongs after a correction: in the first step that it has skipped and now needs, or else in
    the next one that it needs."""
    missed: set[str] = set()
    finished: set[str] = set()
    for entry in history:
        details = entry.details or {}
        missed.update(details.get(SKIPPED, ()))
        if entry.event == CaseStepFinished.type and "step" in details:
            missed.discard(details["step"])
            finished.add(details["step"])
    line = procedure.line
    for step in line[: line.index(current)]:
        is_done_by_applicant = procedure.waits(step) and step.code in finished
        if step.code in missed - procedure.skipped and not is_done_by_applicant:
            return step
    if current.code not in procedure.skipped:
        return current
    ahead = [step for step in line[line.index(current) :] if step.code not in procedure.skipped]
    return next((step for step in ahead if not (procedure.waits(step) and step.code in finished)), ahead[-1])

"""Reads the tasks of a case, of a bundle's part, or of a progress."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from onehall.contracts.responses.tasks import CORRECT, STEP, Task


def read_tasks(case: Mapping[str, Any]) -> list[Task]:
    if "tasks" in case:
        return list(case["tasks"])
    # Version skew with 0.5: its `cases` sends no tasks. This module exists only for that.
    if case["answer_by"]:
        return [Task(kind=CORRECT, due_on=case["answer_by"])]
    if case.get("awaits_applicant") or case.get("awaited") == "applicant":
        return [Task(kind=STEP, due_on=None)]
    return []

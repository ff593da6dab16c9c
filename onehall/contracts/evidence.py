"""Says which clients may answer when a department is asked for evidence. The broker lets only these write, and `cases`
accepts only their answers."""

from __future__ import annotations

from collections.abc import Collection
from typing import Final

from onehall.contracts.actors import WORK_SCOPE

ANSWER_SCOPE: Final = "evidence:answer"


def may_answer_evidence(scopes: Collection[str], *, is_department: bool) -> bool:
    """Whether a client may answer requests for evidence in the name of its department or organisation. A client of a
    department that may see its cases needs no other scope."""
    return ANSWER_SCOPE in scopes or (is_department and ("cases" in scopes or WORK_SCOPE in scopes))

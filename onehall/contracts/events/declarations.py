"""Events about declarations that an applicant makes instead of handing in a document. They are checked afterwards."""

from __future__ import annotations

from dataclasses import dataclass

from onehall.contracts.events.cases import CaseEvent


@dataclass(frozen=True, slots=True)
class CaseDeclared(CaseEvent):
    """The applicant made a declaration instead of handing in the `document` that would prove it."""

    type = "case.declared"

    document: str


@dataclass(frozen=True, slots=True)
class CaseDeclarationChecked(CaseEvent):
    """A declaration was checked after the decision: `confirmed` or `untrue`. If it is untrue, the result is revoked."""

    type = "case.declaration-checked"

    outcome: str


@dataclass(frozen=True, slots=True)
class CaseDeclarationOverdue(CaseEvent):
    """A declaration is still not checked, although the last day for the check was `due_on`."""

    type = "case.declaration-overdue"

    due_on: str

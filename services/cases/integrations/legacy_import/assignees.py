"""Assigns a case to the officer who had it in the legacy system."""

from __future__ import annotations

from dataclasses import replace

from services.cases.core.handling import assignable_officers
from services.cases.core.transaction import Transaction
from services.cases.integrations.legacy_import import value_parsers
from services.cases.integrations.legacy_import.conversion import ImportedCase


class Assignees:
    """Finds officers by name or user name, with one statement for each department and region."""

    def __init__(self, tx: Transaction) -> None:
        self._tx = tx
        self._officers: dict[tuple[str, str], list[assignable_officers.Officer]] = {}

    def assign(self, imported: ImportedCase) -> ImportedCase:
        """Return the case with its assignee, if exactly one officer who may work on it has this name."""
        name, office = imported.legacy.assignee, (imported.case.handled_by, imported.case.region)
        if name is None:
            return imported
        if office not in self._officers:
            self._officers[office] = assignable_officers.list_officers(self._tx, *office)
        found = [
            each for each in self._officers[office] if name in (value_parsers.name(each.name or ""), each.username)
        ]
        return (
            replace(imported, case=replace(imported.case, assignee=found[0].subject)) if len(found) == 1 else imported
        )

"""The list that an import names, and which services are its own."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final

from chassis.db import feature_gates
from chassis.db.database import Session
from onehall.contracts import typed
from onehall.contracts.errors import InvalidInput
from services.cases.catalogue.listed_item_store import UNNAMED
from services.cases.rules.validation import field_error

MAX_NAME: Final = 64


@dataclass(frozen=True, slots=True)
class NamedList:
    """`lists` has the names of the lists that had each service before this import, by its code."""

    name: str
    lists: Mapping[str, set[str]]

    def has(self, code: str) -> bool:
        return self.name in self.lists.get(code, {UNNAMED})

    def is_in_another(self, code: str) -> bool:
        """A service that no named list has had is in no other list: whoever names it may speak for it."""
        return any(name != self.name for name in self.lists.get(code, ()))

    @property
    def foreign_codes(self) -> set[str]:
        return {code for code in self.lists if not self.has(code)}

    @property
    def known_names(self) -> list[str]:
        return sorted({name for names in self.lists.values() for name in names} - {UNNAMED})


def require_list_name(session: Session, entered: str) -> str:
    """Return a list's name as it is stored, so that blanks and capitals make no second list. Raise `InvalidInput`."""
    name = " ".join(typed.text(entered).split()).casefold()
    if len(name) > MAX_NAME:
        raise InvalidInput([field_error("/list", "maxLength", MAX_NAME)])
    if not name.isprintable():
        raise InvalidInput([field_error("/list", "characters", "text")])
    # Version skew with 0.6: its imports know no lists, and would withdraw the services of all of them.
    if name and not feature_gates.is_finished(session, "0.7"):
        raise InvalidInput([field_error("/list", "listAfterUpgrade", True)])
    return name

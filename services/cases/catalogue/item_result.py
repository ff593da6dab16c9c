"""The typed model of what a service issues. It is a read-only view of `result` in an item's description."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Literal


@dataclass(frozen=True, slots=True)
class ItemResult:
    code: str
    """Its document type, which other items name in their `proofs`."""
    name: dict[str, str]
    form: Literal["certificate", "decision", "record", "payment"]
    is_electronic: bool
    fields: tuple[str, ...]
    """The answers that it states."""

    @classmethod
    def of(cls, described: Mapping[str, Any]) -> ItemResult:
        return cls(
            code=described["code"],
            name=described["name"],
            form=described["form"],
            is_electronic=described["electronic"],
            fields=tuple(described.get("fields", ())),
        )

"""What a document of an item says about the register's record that stands for it (its key `record`)."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Any, Final

from onehall.contracts.records.record_type import RecordType

TYPE_PREFIX: Final = "cn-record-"
"""With a record type's code, this is the code of the document type to which materials are linked."""


@dataclass(frozen=True, slots=True)
class RecordRule:
    type: str
    fields: list[str]
    months: int = 0
    """How many months of rows are stored, up to the current one."""
    fills: dict[str, str] = field(default_factory=dict)
    """Maps questions to the fields that prefill them."""
    balance: str = ""
    """The field above which a payment needs the officer's confirmation."""

    def narrow(self, record_type: RecordType) -> RecordType:
        """Return the type with only what this rule names. Whatever else a register sends is dropped unread."""
        fields = tuple(entry for entry in record_type.fields if entry.name in self.fields)
        names = {entry.name for entry in fields}
        has_rows = self.months > 0 or record_type.period_column is None
        return replace(
            record_type,
            fields=fields,
            key_field=record_type.key_field if record_type.key_field in names else None,
            status_field=record_type.status_field if record_type.status_field in names else None,
            columns=record_type.columns if has_rows else (),
        )


def find_rule(document: Mapping[str, Any]) -> RecordRule | None:
    return RecordRule(**document["record"]) if "record" in document else None


def list_rules(item: Mapping[str, Any]) -> dict[str, RecordRule]:
    """Return the rules of an item's description by the codes of their documents."""
    rules = {}
    for document in item.get("documents", ()):
        if rule := find_rule(document):
            rules[document["code"]] = rule
    return rules

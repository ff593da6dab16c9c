"""A register's record as a document of an application: the terms of the consent, and the stored copy."""

from __future__ import annotations

from dataclasses import dataclass

from chassis.domain.responses.evidence import EvidenceView, RecordTerms
from chassis.domain.responses.records import Record
from gateway.i18n import Catalogue
from gateway.questions.record_text import RecordText, describe_record


@dataclass(frozen=True, slots=True)
class ShownRecord:
    """`record` and `text` are None for a reader who learns only that it was provided."""

    record: Record | None
    text: RecordText | None


def describe_terms(terms: RecordTerms, document: str, source: str, translate: Catalogue) -> str:
    parts = [translate.pick(title) for title in terms["fields"]]
    if terms["rows"]:
        rows = translate.pick(terms["rows"])
        parts.append(translate("record-copy.months", rows=rows, months=terms["months"]) if terms["months"] else rows)
    return translate("record-copy.terms", document=document, source=source, parts=translate("list.comma").join(parts))


def describe_copy(evidence: EvidenceView, translate: Catalogue) -> ShownRecord | None:
    """Return None unless the evidence is a record that has arrived."""
    if "record" in evidence:
        return ShownRecord(evidence["record"], describe_record(evidence["record"], translate))
    return ShownRecord(None, None) if evidence.get("is_withheld") else None

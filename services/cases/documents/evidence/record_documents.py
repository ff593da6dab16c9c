"""The documents of an item for which a register's record stands, and how their evidence is shown.

They are not among `sources_of`. So nothing that reuses, shares or compares evidence ever sees them: a record serves one
case. It is fetched for a draft (`drafts.record_offers`), where the person can read it before they file.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from chassis.domain.responses.evidence import CaseEvidence, EvidenceView, FieldLabel
from onehall.contracts import access
from onehall.contracts.questions import Document, conditional_documents
from services.cases.catalogue.record_rules import TYPE_PREFIX, RecordRule, find_rule, list_rules
from services.cases.core import access_log
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence import domain, reading, store, views
from services.cases.documents.evidence.domain import Content, Evidence, Source
from services.cases.documents.evidence.source_lookup import find_holder_fields
from services.cases.documents.records.views import mask_number
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case


@dataclass(frozen=True, slots=True)
class RecordDocument:
    """`source` says whom the form is about. `is_extra` says that the record replaces no upload."""

    rule: RecordRule
    source: Source
    is_extra: bool


def list_record_documents(item: Mapping[str, Any], form: Mapping[str, Any] | None = None) -> dict[str, RecordDocument]:
    """Without a `form`, those of all situations count."""
    if not list_rules(item):
        return {}
    if form is not None:
        item = conditional_documents.resolve(dict(item), form)
    found = {}
    for document in map(Document.of, item["documents"]):
        rule = find_rule(document.described)
        if rule is None or document.holder != "applicant":
            continue
        paper = TYPE_PREFIX + rule.type
        if paper not in document.proofs:
            paper = document.proofs[0]
        source = Source(
            document=document.code,
            paper=paper,
            kind=domain.DEPARTMENT,
            code="",
            keys={},
            types=(paper,),
            holder_fields=find_holder_fields(item),
            own_in=document.own_in,
        )
        found[document.code] = RecordDocument(rule, source, is_extra=document.source != "applicant")
    return found


def describe(tx: Transaction, evidence: Evidence, content: Content, case: Case | None = None) -> EvidenceView:
    """Describe a record's evidence to the actor. `case` is None in a draft."""
    view = views.evidence_view(evidence, Content(is_lost=content.is_lost), tx.catalogue, [], is_shown=True)
    view["source_name"] = tx.catalogue.department_name(evidence.source) or view["source_name"]
    view["is_record"] = True
    if content.record is None:
        objection = content.objection
        if objection and reading.open_copy(tx, evidence, Content(record_type=objection.record_type), case):
            view["objection"] = views.objection_view(objection)
        return view
    if not reading.open_copy(tx, evidence, content, case):
        view["is_withheld"] = True
        return view
    if content.objection:
        view["objection"] = views.objection_view(content.objection)
    record = content.record
    if tx.actor.subject == evidence.applicant:
        record = mask_number(record)
    view["record"] = record
    view["labels"] = {}
    for entry in record["fields"]:
        if entry["value"] is not None:
            view["fields"][entry["name"]] = entry["value"]
            view["labels"][entry["name"]] = FieldLabel(title=entry["title"], values=entry["labels"])
    return view


def list_of_case(tx: Transaction, case: Case, form: Mapping[str, Any], purpose: str | None) -> list[CaseEvidence]:
    """Staff also get an extra record that the case lacks, so that they know it was not checked. Items without records
    need no query."""
    item = tx.item(case.item, case.item_version).description
    if not list_rules(item):
        return []
    is_staff = states.CITIZEN not in roles.roles_of(tx.actor, case)
    stored = {found[0].document: found for found in store.list_of_case(tx.session, tx.ciphers.evidence, case.number)}
    asked = list_record_documents(item, form)
    shown: list[CaseEvidence] = []
    for code, document in list_record_documents(item).items():
        described = describe(tx, *stored[code], case) if code in stored else None
        if described is not None and (described["status"] == domain.USED or "objection" in described):
            record = described
        elif is_staff and document.is_extra and code in asked:
            record = views.offered_view(document.source, tx.catalogue, [])
        else:
            continue
        shown.append({**views.as_unchecked(record, []), "is_record": True, "is_from_register": True, "choices": []})
    if is_staff and any("record" in view or "objection" in view for view in shown):
        access_log.log_access(tx, case, access.EVIDENCE, purpose)
    return shown

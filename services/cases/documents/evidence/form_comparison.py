"""Compares a case's evidence with its form. The result is shown with the evidence and saved as a row.

A row has the outcome for each field but no values, because these are in the form and in the evidence. The applicant's
explanation of differences is saved with it, encrypted.
"""

from __future__ import annotations

import uuid
from collections.abc import Iterable, Mapping
from datetime import datetime
from typing import Any, Final

from sqlalchemy import Column, DateTime, LargeBinary, MetaData, Table, Uuid, insert, select
from sqlalchemy.dialects.postgresql import JSONB

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Session
from chassis.domain.responses.evidence import ComparedField, EvidenceCheck
from chassis.util.chinese_scripts import to_simplified
from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.evidence_kinds import all_kinds, names_holders
from services.cases.catalogue.in_memory import Catalogue
from services.cases.catalogue.result_fields import known_in
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence.domain import CERTIFICATE, Content, Evidence
from services.cases.documents.evidence.stated_facts import get_holder_key, list_holder_facts, list_stated_facts
from services.cases.rules.evidence_comparison import DocumentComparison, FieldComparison, Method, compare, differences

MAX_REASON: Final = 500

# results of comparing a case's form with its evidence, and the applicant's explanation of differences
evidence_checks = Table(
    "evidence_checks",
    MetaData(),
    Column("id", Uuid(as_uuid=False), primary_key=True),
    Column("evidence", Uuid(as_uuid=False), nullable=False),
    Column("compared_at", DateTime(timezone=True), nullable=False),
    Column("outcomes", JSONB, nullable=False),
    Column("reason", LargeBinary),  # encrypted
)

_FORMATS: Final = {"date": Method.DATE}
_METHODS: Final = dict.fromkeys(
    (facts.NAME, facts.ID_NUMBER, facts.COMPANY_NAME, facts.CREDIT_CODE, "representative"), Method.NAME
)


def compare_document(
    item: Mapping[str, Any], form: Mapping[str, Any], evidence: Evidence, content: Content, catalogue: Catalogue
) -> DocumentComparison:
    """Compare the holder, each known fact that both have, and the fields that the item names for this document.

    A document that does not name its holder is compared by the number for which its source has given it.
    """
    if not content.fields:
        return DocumentComparison()
    described: Mapping[str, Any] = next(
        (document for document in item.get("documents", ()) if document["code"] == evidence.document), {}
    )
    values = dict(content.fields)
    stated = list_stated_facts(evidence, content, catalogue)
    holder = {field for field, fact in stated.items() if fact in list_holder_facts(evidence)}
    pairs = {}
    # a certificate of ours was found by its account, and the keys are only what the form says
    is_from_source = evidence.origin != CERTIFICATE
    key = get_holder_key(evidence)
    is_by_key = not holder and is_from_source and key in content.keys
    if is_by_key:
        holder = {key}
        values[key] = content.keys[key]
        stated[key] = list_holder_facts(evidence)[1]
        if question := described.get("keys", {}).get(key):
            pairs[question] = key
    by_fact = _pair_by_fact(item, form, stated)
    if is_by_key and key not in by_fact.values():
        # the number equals only the answer by which it was searched, and that may be anybody's
        holder = set()
    pairs |= by_fact | described.get("compare", {})
    # sort the fields as in the form, because the database does not keep the order of JSON members
    order = [field for section in item["layout"] for field in section["fields"] if field in pairs]
    methods = {field: _METHODS[fact] for field, fact in stated.items() if fact in _METHODS}
    methods = {**_methods(evidence.paper, catalogue), **methods}
    fields = compare({field: pairs[field] for field in order}, form, values, methods, to_simplified)
    # the answer of a source is refused unless the applicant is one of the holders that it names
    is_checked = is_from_source and names_holders(evidence.paper)
    if is_by_key and any(compared.evidence_field == key for compared in differences(fields)):
        # it was found by somebody else's number, such as a child's, with which the form must not be corrected
        return DocumentComparison(tuple(compared for compared in fields if compared.evidence_field != key))
    return DocumentComparison(fields, is_checked or any(compared.evidence_field in holder for compared in fields))


def _pair_by_fact(item: Mapping[str, Any], form: Mapping[str, Any], stated: Mapping[str, str]) -> dict[str, str]:
    """Map each answered question about a fact to the field of the document that states it."""
    fields = {fact: field for field, fact in stated.items()}
    marks = {name: question.get(facts.MARK) for name, question in item["form"]["properties"].items()}
    return {name: fields[fact] for name, fact in marks.items() if fact in fields and form.get(name)}


def save_check(
    tx: Transaction,
    item: Mapping[str, Any],
    form: Mapping[str, Any],
    evidence: Evidence,
    content: Content,
    reason: str | None,
) -> None:
    """Save how the form compares with the evidence, and the applicant's explanation."""
    compared = compare_document(item, form, evidence, content, tx.catalogue).fields
    save_comparison(tx.session, tx.ciphers.evidence, evidence.id, compared, reason, tx.now)


def save_comparison(
    session: Session,
    cipher: DataCipher,
    evidence: str,
    compared: tuple[FieldComparison, ...],
    reason: str | None,
    now: datetime,
) -> None:
    """Save the result of a comparison, if anything was compared."""
    if compared:
        check = str(uuid.uuid4())
        encrypted = cipher.encrypt(reason.encode(), check.encode()) if reason else None
        outcomes = {each.field: str(each.outcome) for each in compared}
        row = {"id": check, "evidence": evidence, "compared_at": now, "outcomes": outcomes, "reason": encrypted}
        session.execute(insert(evidence_checks).values(row))


def reasons_of(session: Session, cipher: DataCipher, evidence: Iterable[Evidence]) -> dict[str, str]:
    """Map each piece of evidence to the applicant's last explanation. It is empty if it can no longer be decrypted.

    An explanation for an earlier document does not count for the current one.
    """
    since, row = {each.id: each.answered_at for each in evidence if each.answered_at}, evidence_checks.c
    query = select(row.id, row.evidence, row.reason, row.compared_at)
    explained = query.where(row.evidence.in_(list(since)), row.reason.is_not(None))
    rows = session.execute(explained.order_by(row.compared_at, row.id))
    return {
        found.evidence: (cipher.decrypt_or_none(bytes(found.reason), found.id.encode()) or b"").decode()
        for found in rows
        if found.compared_at >= since[found.evidence]
    }


def view(compared: tuple[FieldComparison, ...], item: Mapping[str, Any], reason: str | None) -> EvidenceCheck:
    """Return the comparison as plain JSON.

    Each field has its `title` from the form, and in `values` the form's names for its choices.
    """
    properties = item["form"]["properties"]
    fields: list[ComparedField] = [
        {
            "field": each.field,
            "title": properties[each.field]["x-title"],
            "values": properties[each.field].get("x-labels", {}),
            "outcome": str(each.outcome),
            "said": each.said,
            "found": each.found,
        }
        for each in compared
    ]
    return {"fields": fields, "differs": bool(differences(compared)), "reason": reason}


def _methods(document_kind: str, catalogue: Catalogue) -> Mapping[str, Method]:
    """Return how each field of a document is compared.

    If the document is a kind of evidence, the description of this kind says it. If the document is the result of an
    item, it follows from the types in the item's form.
    """
    issuer = catalogue.issuer_of(document_kind)
    if issuer is None:
        return all_kinds()[document_kind].methods if document_kind in all_kinds() else {}
    fields = known_in(issuer.description)
    return {name: _FORMATS.get(field.get("format", ""), Method.TEXT) for name, field in fields.items()}

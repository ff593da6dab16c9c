"""Stores what an applicant says is wrong in a fetched document or record (校验核对).

An objection has no values of the document. It outlives the copy, so that neither an upload nor fetching the same data
again hides it from the officer. The gateway sends the message to the source, because `cases` knows no messages.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from chassis.domain.responses.evidence import Disputable, EvidenceView
from chassis.domain.responses.objections import MAX_NOTE, ROWS, DisputedField, OwnObjection
from chassis.domain.silent_sign_in import require_usual_sign_in
from chassis.util.timestamps import time_view
from onehall.contracts.actors import is_company
from onehall.contracts.errors import ActionNotAllowed, Fault, InvalidInput, NotPermitted
from onehall.contracts.records.documents import NUMBER
from services.cases.catalogue.evidence_kinds import ID_NUMBER
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence import domain, listed_documents, reading, record_documents, store, views
from services.cases.documents.evidence.domain import Content, Evidence, Objection
from services.cases.documents.evidence.source_requests_and_history import not_one_of
from services.cases.rules import validation
from services.cases.rules.workflow import roles

OBJECT: Final = "object"
_MAX_EXPORTED: Final = 1_000


def describe(tx: Transaction, evidence: Evidence, content: Content) -> Disputable:
    """The caller has checked that the actor is the applicant or acts for them. Only a reader can object."""
    if content.is_for_one_case and not reading.can_fetch_list(tx.actor, evidence.applicant):
        raise NotPermitted(OBJECT)
    view = _describe_copy(tx, evidence, content)
    if view.get("is_withheld"):
        raise NotPermitted(OBJECT)
    if not domain.can_dispute(evidence, content):
        raise ActionNotAllowed(OBJECT, evidence.status)
    source = evidence.source if evidence.source_kind == domain.DEPARTMENT else ""
    return Disputable(
        evidence=view,
        name=views.document_kind_name(evidence.paper, tx.catalogue),
        number=_find_number(evidence, content, view),
        fields=_list_fields(view),
        is_restricted=content.is_for_one_case and not is_company(evidence.applicant),
        source_department=_find_current(tx, source),
        front_office=_find_current(tx, tx.front_office),
    )


def _find_current(tx: Transaction, department: str) -> str | None:
    return tx.places.successors.current(department, None) if department else None


def save(tx: Transaction, evidence: Evidence, content: Content, fields: object, note: object) -> Disputable:
    """Replace any earlier objection. The draft or the case must be locked."""
    disputable = describe(tx, evidence, content)
    text = validation.require_text(note, "/note", MAX_NOTE) or ""
    names = [entry["name"] for entry in disputable["fields"]]
    if not isinstance(fields, list) or any(name not in names for name in fields):
        raise not_one_of("/fields", names)
    if not fields and not text:
        raise InvalidInput([Fault(pointer="/fields", rule="required", value=True)])
    disputed = [entry for entry in disputable["fields"] if entry["name"] in fields]
    objection = Objection(disputed, text, time_view(tx.now), content.record_type, bool(content.is_from_list))
    store.save_objection(tx.session, tx.ciphers.evidence, evidence.id, objection)
    disputable["evidence"]["objection"] = views.objection_view(objection)
    return disputable


def share(tx: Transaction, joint: str, evidence_id: str) -> None:
    """Give the objection to the other parts of a joint case that have a copy of the same response."""
    copies = store.list_of_joint(tx.session, tx.ciphers.evidence, joint)
    disputed, content = next(found for found in copies if found[0].id == evidence_id)
    for other, its_content in copies:
        # parts that name a document differently fetch it separately
        is_equal = bool(content.fields) and (other.paper, its_content.fields) == (disputed.paper, content.fields)
        is_copy = is_equal or domain.root_of(other) == domain.root_of(disputed)
        if content.objection and is_copy and other.id != evidence_id:
            store.save_objection(tx.session, tx.ciphers.evidence, other.id, content.objection)


def list_own(tx: Transaction) -> list[OwnObjection]:
    """Return the objections for the export of one's own data, the newest first."""
    applicant = tx.actor.subject
    if not applicant or roles.is_api_client(tx.actor) or tx.actor.is_for_another:
        raise NotPermitted("list_own_objections")
    require_usual_sign_in(tx.actor)
    own = []
    for evidence, content in store.list_disputed(tx.session, tx.ciphers.evidence, applicant, _MAX_EXPORTED):
        objection = content.objection
        if objection and (not objection.is_restricted or reading.can_fetch_list(tx.actor, applicant)):
            view = views.objection_view(objection)
            own.append(OwnObjection(**view, number=evidence.number, item=evidence.item, document=evidence.document))
    return own


def _describe_copy(tx: Transaction, evidence: Evidence, content: Content) -> EvidenceView:
    if content.record_type:
        return record_documents.describe(tx, evidence, content)
    opened = listed_documents.open_content(tx, evidence, content)
    return listed_documents.describe_opened(tx, evidence, opened)


def _list_fields(view: Mapping[str, Any]) -> list[DisputedField]:
    if record := view.get("record"):
        fields = [DisputedField(name=entry["name"], title=entry["title"]) for entry in record["fields"]]
        if record["columns"]:
            fields.append(DisputedField(name=ROWS, title=record["rows_title"]))
        return fields
    labels = view["labels"]
    fields = [DisputedField(name=name, title=labels[name]["title"]) for name in labels if name in view["fields"]]
    return fields + [DisputedField(name=name, title={"zh-Hans": name}) for name in view["fields"] if name not in labels]


def _find_number(evidence: Evidence, content: Content, view: Mapping[str, Any]) -> str:
    """A document without a number of its own is named by the end of its holder's. A whole ID number is never sent."""
    if evidence.origin == domain.CERTIFICATE:
        return evidence.origin_id or ""
    holder = content.keys.get(ID_NUMBER) or content.asked_by or ""
    fields = view["fields"]
    others = [name for name in fields if name.endswith(("_number", "account")) and not name.endswith(ID_NUMBER)]
    # the document's own number comes before a fact, such as a number plate
    for name in (NUMBER, *others):
        if fields.get(name) and fields[name] != holder:
            return str(fields[name])
    if "record" in view:
        return str(view["record"]["document_number"])
    return holder[-4:].rjust(len(holder), "*")

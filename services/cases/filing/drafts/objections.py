"""Finds the evidence to which an applicant objects, in a draft or in its case, and carries objections over."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from chassis.domain.responses.evidence import Disputable
from onehall.contracts import access
from onehall.contracts.errors import ActionNotAllowed, NotFound, NotPermitted
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import access_log
from services.cases.core.locking_and_history import require_own
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence import joint_sharing, objections, store
from services.cases.documents.evidence.domain import Content, Evidence
from services.cases.documents.evidence.linked_documents import list_linked
from services.cases.documents.evidence_sources import commands as source_commands
from services.cases.filing.drafts import commands as drafts
from services.cases.filing.drafts import record_offers
from services.cases.filing.drafts.evidence import sources_for
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case


def get_disputable(tx: Transaction, owner: Mapping[str, str], document: str) -> Disputable:
    """`owner` has the id of a `draft` or the `number` of a case."""
    _, evidence, content = _require_evidence(tx, owner, document)
    return objections.describe(tx, evidence, content)


def object_to_evidence(
    tx: Transaction, owner: Mapping[str, str], document: str, fields: object, note: object = None
) -> Disputable:
    case, evidence, content = _require_evidence(tx, owner, document)
    disputed = objections.save(tx, evidence, content, fields, note)
    if case and case.joint and joint_sharing.acts_for_all(tx.session, tx.actor, case):
        objections.share(tx, case.joint, evidence.id)
    return disputed


def move_to_cases(
    tx: Transaction, draft: str | None, item: ServiceItem, answers: Mapping[str, Any], filed: Mapping[str, Case]
) -> None:
    """Move the objections to copies that the cases have not taken, for example because of an upload. If nothing can be
    fetched for the item, this needs no query."""
    if draft is None:
        return
    asked = record_offers.list_documents(tx.catalogue, item, answers)
    for code, linked in list_linked(tx.catalogue, item, answers).items():
        asked[code] = (linked.item.code, linked.source.document)
    for code, lookup in sources_for(tx, item).items():
        asked[code] = (lookup.item["code"], lookup.source.document)
    if not asked:
        return
    applicant = next(iter(filed.values())).applicant
    for evidence, content in store.list_of_filed_draft(tx.session, tx.ciphers.evidence, draft, applicant, item.code):
        part, document = asked.get(evidence.document, ("", ""))
        if content.objection and part in filed:
            store.hand_over_declined(tx.session, evidence.id, filed[part].number, document)
            store.end_consent(tx.session, evidence.id, store.DRAFT_ENDED, tx.now)
            source_commands.withdraw(tx.session, evidence.id, tx.now)


def _require_evidence(
    tx: Transaction, owner: Mapping[str, str], document: str
) -> tuple[Case | None, Evidence, Content]:
    case = None
    if "draft" in owner:
        draft = drafts.require_draft(tx, owner["draft"])
        stored = store.list_of_draft(tx.session, tx.ciphers.evidence, draft.id)
        access_log.log_personal_data_access(tx, draft.applicant, access.EVIDENCE)
    else:
        case, _ = require_own(tx, owner["number"])
        if case.status not in states.OPEN:
            raise ActionNotAllowed(objections.OBJECT, case.status)
        stored = store.list_of_case(tx.session, tx.ciphers.evidence, case.number)
        access_log.log_access(tx, case, access.EVIDENCE)
    if roles.is_partner(tx.actor):
        raise NotPermitted(objections.OBJECT)
    for evidence, content in stored:
        if evidence.document == document:
            return case, evidence, content
    raise NotFound("evidence", str(document)[:64])

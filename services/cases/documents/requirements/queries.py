"""Queries about the documents of a case or a joint case."""

from __future__ import annotations

from chassis.domain.responses.documents import DocumentsView
from onehall.contracts import access as access_terms
from onehall.contracts.errors import InvalidInput, NotFound
from onehall.contracts.files import ANSWER_PHOTO_RULES
from services.cases.catalogue.record_rules import list_rules
from services.cases.core import access_log
from services.cases.core import store as cases
from services.cases.core.joint_parts import store as joint_parts
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import access
from services.cases.documents.attachments import store as attachments
from services.cases.documents.evidence.source_lookup import sources_of
from services.cases.documents.requirements import joint, loaders
from services.cases.documents.requirements.checklist import Checklist, build
from services.cases.documents.requirements.views import documents_view
from services.cases.documents.requirements.ways import Facts
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import roles


def list_documents(tx: Transaction, target: dict[str, str], purpose: str | None = None) -> DocumentsView:
    """Return the documents of a case or a joint case, or the photos for an answer. Drafts are in a higher layer."""
    if "number" in target:
        return documents_view(get_checklist(tx, target["number"], purpose), tx.actor.member)
    upload_target = access.require_target(tx, target)
    if upload_target.is_answer_photo:
        files = attachments.list_of_case(tx.session, tx.ciphers.files, target["answer"])
        return documents_view(build({"documents": [ANSWER_PHOTO_RULES]}, {}, Facts(files=files)))
    if upload_target.joint is None:
        raise InvalidInput([{"pointer": "/target", "rule": "type", "value": "object"}])
    access_log.log_personal_data_access(tx, upload_target.applicant, access_terms.CASE)
    parts = joint_parts.load_parts(tx.session, upload_target.joint)
    shown, _ = joint.list_documents(tx, upload_target.joint, parts)
    return shown


def get_checklist(tx: Transaction, number: object, purpose: str | None = None) -> Checklist:
    """Return the checklist of a case that the actor may see. This is logged as reading the case."""
    found = cases.load_to_show(tx, number) if isinstance(number, str) and is_case_number(number) else None
    if found is None:
        raise NotFound("case", str(number)[:64])
    case = found.case
    roles.require_visible(tx.actor, case)
    access_log.log_access(tx, case, access_terms.CASE, purpose)
    item = tx.item(case.item, case.item_version).description
    return loaders.load_for_page(
        tx,
        found,
        item,
        history=cases.load_history(tx, case.number),
        files=attachments.list_of_case(tx.session, tx.ciphers.files, case.number) if found.has_files else [],
        evidence=loaders.load_evidence(tx, case.number) if sources_of(item, tx.catalogue) or list_rules(item) else {},
    )

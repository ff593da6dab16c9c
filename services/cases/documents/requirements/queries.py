"""Queries about the documents of a draft, a case or a joint case."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from chassis.domain.responses.documents import DocumentsView
from onehall.contracts import access as access_terms
from onehall.contracts.errors import NotFound
from onehall.contracts.files import ANSWER_PHOTO_RULES
from onehall.contracts.questions import conditional_documents
from services.cases.core import access_log
from services.cases.core import store as cases
from services.cases.core.joint_parts import store as joint_parts
from services.cases.core.transaction import Transaction
from services.cases.documents.absences import store as absences
from services.cases.documents.attachments import access, joint_documents
from services.cases.documents.attachments import store as attachments
from services.cases.documents.attachments.waivers import list_waived
from services.cases.documents.declarations import store as declarations
from services.cases.documents.evidence.linked_documents import list_linked
from services.cases.documents.requirements import from_registries, joint
from services.cases.documents.requirements.views import documents_view, resolve_for_case
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case


def list_documents(
    tx: Transaction,
    target: dict[str, str],
    purpose: str | None = None,
    answers_of: Callable[[str], Mapping[str, Any]] = lambda _: {},
    add_offers: Callable[[str, DocumentsView], DocumentsView] = lambda _, documents: documents,
) -> DocumentsView:
    """Return the documents of the actor's own draft, or of a case that they may see.

    Reading a case's documents is logged as reading the case. `answers_of` and `add_offers` read a draft, which is in a
    higher layer.
    """
    if "number" in target:
        case = _require_case(tx, target["number"])
        access_log.log_access(tx, case, access_terms.CASE, purpose)
        item = tx.item(case.item, case.item_version).description
        declared_and_demanded = (
            declarations.list_of_case(tx.session, case.number),
            declarations.list_demanded(tx.session, case.number),
        )
        seen = cases.list_seen(tx.session, case.number)
        files = attachments.list_of_case(tx.session, tx.ciphers.files, case.number)
        files = [each for each in files if access.is_visible(tx, each)]
        fetched_codes = from_registries.of_case(tx.session, case.number, item["documents"])
        if conditional_documents.has_conditions(item):
            form, history = cases.load_form(tx.session, case.number), cases.load_history(tx.session, case.number)
            item = resolve_for_case(item, form, files, history, fetched_codes)
        waived = list_waived(item, case.applicant, is_identified=case.is_identified)
        absent = absences.load_of_case(tx, case.number, item)
        return documents_view(
            item,
            files,
            *declared_and_demanded,
            seen,
            fetched_codes,
            waived=waived,
            absent=absent,
            member=tx.actor.member,
        )
    upload_target = access.require_target(tx, target)
    if upload_target.is_answer_photo:
        files = attachments.list_of_case(tx.session, tx.ciphers.files, target["answer"])
        return documents_view({"documents": [ANSWER_PHOTO_RULES]}, files)
    if upload_target.joint is not None:
        access_log.log_personal_data_access(tx, upload_target.applicant, access_terms.CASE)
        parts = joint_parts.load_parts(tx.session, upload_target.joint)
        shown: DocumentsView = joint.list_documents(tx, upload_target.joint, parts)["documents"]
        return shown
    access_log.log_personal_data_access(tx, upload_target.applicant, access_terms.DRAFT)
    described = tx.item(upload_target.item, upload_target.item_version)
    files = attachments.list_of_draft(tx.session, tx.ciphers.files, upload_target.draft or "", tx.actor.member)
    item = joint_documents.described(tx.catalogue, described)
    if described.is_joint and joint_documents.has_conditions(tx.catalogue, described):
        item = joint_documents.described(tx.catalogue, described, answers_of(upload_target.draft or ""))
    elif conditional_documents.has_conditions(item):
        item = conditional_documents.resolve(item, answers_of(upload_target.draft or ""))
    absent = absences.load_of_draft(tx, upload_target.draft or "", item)
    documents = documents_view(item, files, waived=list_waived(item, upload_target.applicant), absent=absent)
    if list_linked(tx.catalogue, described):
        return add_offers(upload_target.draft or "", documents)
    return documents


def _require_case(tx: Transaction, number: object) -> Case:
    case = cases.load_case(tx.session, number) if isinstance(number, str) and is_case_number(number) else None
    if case is None:
        raise NotFound("case", str(number)[:64])
    roles.require_visible(tx.actor, case)
    return case

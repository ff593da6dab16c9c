"""Members share a company's files, except their own ID documents and signed prints. Staff read all of them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from chassis.domain.document_name_detection import has_agent_id
from onehall.contracts.actors import Actor
from services.cases.catalogue.applicant_facts import MARK, OF_AGENT
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.joint_parts import joint_code
from services.cases.core.store import load_form
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments.access import UploadTarget
from services.cases.documents.attachments.domain import Attachment
from services.cases.rules.online_forms import is_left_blank, may_confirm


def is_private_document(tx: Transaction, target: UploadTarget, code: object) -> bool:
    """Return whether this document of an item or a bundle shows the agent's identity document or personal answers."""
    item = tx.item(target.item, target.item_version)
    if not item.is_joint:
        return code in _list_private_documents(item.description) or _is_personal_print(tx, target, item, code)
    return any(
        code == joint_code(part.documents, document)
        for part in item.parts
        if part.item in tx.catalogue
        for document in _list_private_documents(tx.catalogue.get(part.item).description)
    )


def may_reuse(actor: Actor, file: Attachment) -> bool:
    """Any file may show something of its uploader. If that person was not recorded, no member of a company may."""
    return not actor.is_company or (file.uploaded_by is not None and file.uploaded_by == actor.member)


def _is_personal_print(tx: Transaction, target: UploadTarget, item: ServiceItem, code: object) -> bool:
    """Each member has their own answers about the agent, so a colleague's print is not what they would file."""
    form = next((form for form in item.online_forms if form.code == code), None)
    if form is None or not any(question.schema.get(MARK) in OF_AGENT for question in item.form.questions.values()):
        return False
    if tx.actor.is_page:
        return True
    if target.number:
        return not is_left_blank(form, item.form, load_form(tx, target.number))
    # a client that could have confirmed the draft's form uploads the office's blank
    return form.is_signed_on_paper or not may_confirm(tx.actor, tx.confirmation_assurance)


def _list_private_documents(item: Mapping[str, Any]) -> list[str]:
    """A file under the code of a compound material shows all its parts."""
    codes = []
    for document in item.get("documents", ()):
        if document.get("is_own_id") or document.get("holder") == "agent" or has_agent_id(document["name"]["zh-Hans"]):
            codes.append(document["code"])
            if "part_of" in document:
                codes.append(document["part_of"])
    return codes

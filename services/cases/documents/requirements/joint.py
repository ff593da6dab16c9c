"""The documents of a joint item or a joint case, as applicants and staff see them."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import Any

from chassis.domain.responses.documents import DocumentsView
from chassis.domain.responses.open_data import ItemDescription
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.joint_parts import joint_code
from services.cases.core.joint_parts import domain, store
from services.cases.core.joint_parts.domain import Part
from services.cases.core.transaction import Transaction
from services.cases.documents.absences import store as absences
from services.cases.documents.attachments import store as attachments
from services.cases.documents.attachments.access import is_visible
from services.cases.documents.attachments.joint_documents import described, merged_of, of_case
from services.cases.documents.declarations import domain as declaration_rules
from services.cases.documents.declarations import joint as joint_declarations
from services.cases.documents.declarations.store import list_demands
from services.cases.documents.prefilling.card_waivers import CardWaivers
from services.cases.documents.requirements import loaders
from services.cases.documents.requirements.store import JOINT_CASES
from services.cases.documents.requirements.views import documents_view
from services.cases.documents.requirements.ways import Facts, always


def shown(catalogue: Catalogue, item: ServiceItem) -> dict[str, Any]:
    """Return the item's description for applicants. For a joint item, it has the documents and the declaration for all
    its parts."""
    if not item.is_joint:
        return item.description
    description = declaration_rules.described(described(catalogue, item))
    return item.description | {name: description[name] for name in ("documents", "declaration") if name in description}


def list_documents(tx: Transaction, joint: str, parts: Sequence[Part]) -> tuple[DocumentsView, list[ItemDescription]]:
    """Return the documents of a joint case as a single case has them, and their descriptions."""
    files = [each for each in attachments.list_of_joint(tx.session, tx.ciphers.files, joint) if is_visible(tx, each)]
    item = _for_reader(tx, joint, parts, {file.document for file in files})
    open_parts = [each.part for each in domain.progress(parts) if each.is_open]
    applicant = next((part.case.applicant for part in parts if part.case), "")
    absent = absences.load_of_joint(tx, joint, item)
    codes = {part.case.number: part.documents for part in parts if part.case}
    demands = list_demands(tx.session, list(codes)) if absent else ()
    waivers = CardWaivers.of_parts(parts)
    facts = Facts(
        is_identified=waivers.is_identified,
        is_by_representative=waivers.is_by_representative,
        is_for_applicant=tx.actor.subject == applicant,
        files=files,
        seen=always(store.list_seen(tx.session, joint)),
        declarations=joint_declarations.list_active(tx, joint, open_parts),
        evidence=loaders.load_evidence_of_joint(tx, joint, item),
        absent=absent,
        # a reason no longer stands once any part has requested the document
        demanded={joint_code(codes[number], document) for number, document in demands},
    )
    checklist = loaders.complete(tx, JOINT_CASES, loaders.Application(joint, applicant, item, {}, facts))
    return documents_view(checklist, tx.actor.member), item["documents"]


def _for_reader(tx: Transaction, joint: str, parts: Sequence[Part], handed_in: Collection[str]) -> dict[str, Any]:
    """Return the descriptions of the documents that open parts of the joint case still ask for.

    They are followed by documents that were handed in (`handed_in`) for parts that have ended.
    """
    description = of_case(tx, joint, parts, handed_in)
    known = {each["code"] for each in description["documents"]}
    past = [
        each | {"required": False, "is_past": True}
        for each in merged_of(tx, joint, parts, handed_in)
        if each["code"] in set(handed_in) - known
    ]
    return description | {"documents": description["documents"] + past}

"""The checklist of a draft. `documents` cannot import drafts, so they pass in their answers, evidence and offers."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from chassis.domain.responses.documents import DocumentsView
from chassis.domain.responses.evidence import OfferView
from services.cases.core.holdings.subject import Subject
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import joint_documents
from services.cases.documents.confirmations.record import find_capacity, make_check_code
from services.cases.documents.evidence import store as evidence_store
from services.cases.documents.prefilling.card_waivers import find_waivers
from services.cases.documents.requirements import loaders
from services.cases.documents.requirements.checklist import Checklist, State, build
from services.cases.documents.requirements.views import documents_view
from services.cases.documents.requirements.ways import Facts, Visit
from services.cases.filing.drafts import for_whom, offers, record_offers
from services.cases.filing.drafts.domain import Draft
from services.cases.filing.drafts.evidence import sources_for
from services.cases.rules import validation


@dataclass(frozen=True, slots=True)
class DraftDocuments:
    checklist: Checklist
    offers: list[OfferView]

    def view(self) -> DocumentsView:
        view = documents_view(self.checklist)
        if self.offers:
            view["offers"] = self.offers
        return view


def load_documents(tx: Transaction, draft: Draft, evidence: Mapping[str, str] | None = None) -> DraftDocuments:
    """`evidence` has the statuses of what registers give for the draft, if the caller has loaded them."""
    if evidence is None:
        keyed = sources_for(tx, tx.item(draft.item, draft.item_version))
        stored = evidence_store.list_states_of_drafts(tx.session, [draft.id]) if keyed else []
        evidence = {found.document: found.status for found in stored if found.document in keyed}
    application = _describe(tx, draft, evidence)
    checklist = loaders.load_for_draft(tx, application)
    needed = [line.code for line in checklist.lines if not line.ways or line.state is State.STATED_ABSENT]
    offered = offers.list_offers(tx, draft, needed) + record_offers.list_offers(tx, draft, needed)
    if offered:
        statuses = dict(checklist.facts.evidence)
        for offer in offered:
            if offer["evidence"] and offer["is_settled"]:
                statuses[offer["document"]] = offer["evidence"]["status"]
        obtainable = [offer["document"] for offer in offered if not offer["evidence"]]
        facts = replace(checklist.facts, evidence=statuses, obtainable=obtainable)
        checklist = build(application.item, application.answers, facts)
    return DraftDocuments(checklist, offered)


def load_checklists(tx: Transaction, drafts: Sequence[Draft]) -> dict[str, Checklist]:
    """Return the checklists by the drafts' ids. Only a single draft checks whether a chosen offer still holds."""
    stored = evidence_store.list_states_of_drafts(tx.session, [draft.id for draft in drafts])
    applications = []
    for draft in drafts:
        keyed = sources_for(tx, tx.item(draft.item, draft.item_version))
        evidence = {
            found.document: found.status
            for found in stored
            if found.draft == draft.id and (found.document in keyed or offers.is_settled(found))
        }
        applications.append(_describe(tx, draft, evidence))
    return loaders.load_for_drafts(tx, applications)


def _describe(tx: Transaction, draft: Draft, evidence: Mapping[str, str]) -> loaders.Application:
    item = tx.item(draft.item, draft.item_version)
    answers = validation.only_asked(draft.form, item.validator)
    subject = Subject(item, answers, for_whom.read(tx, item, draft))
    waivers = find_waivers(tx, subject, draft.sources, draft.members.representative if draft.members else None)
    facts = Facts(
        is_identified=waivers.is_identified,
        is_by_representative=waivers.is_by_representative,
        evidence=evidence,
        fillable=[document.code for document in item.online_forms],
        may_confirm=find_capacity(tx.actor, tx.confirmation_assurance) is not None,
        is_filed=False,
    )
    if item.online_forms:
        facts = replace(facts, check_code=make_check_code(item, draft.applicant, answers))
    parts = [tx.catalogue.get(part.item) for part in item.parts if part.item in tx.catalogue]
    if any(part.handling == "visit" for part in parts):
        facts = replace(facts, visit=Visit.DUE)
    description = joint_documents.described(tx.catalogue, item, answers)
    return loaders.Application(draft.id, draft.applicant, description, answers, facts)

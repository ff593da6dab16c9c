"""Queries about drafts."""

from __future__ import annotations

from chassis.domain.responses.documents import DocumentsView
from chassis.domain.responses.drafts import DraftFile, DraftList, DraftRow
from onehall.contracts import access
from onehall.contracts.authorization import may_file
from onehall.contracts.errors import NotFound
from onehall.contracts.questions import conditional_documents
from onehall.contracts.regions import is_within
from services.cases.casework.second_attempts import describe_begun_from
from services.cases.catalogue import district_selection
from services.cases.catalogue.blank_forms import with_blank_forms
from services.cases.catalogue.fees import costs_of
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import access_log, draft_access
from services.cases.core.duplicate_claims.queries import list_typed
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity.requirement import is_required
from services.cases.documents.attachments import joint_documents
from services.cases.documents.declarations.domain import described
from services.cases.documents.evidence import domain, fetchable_documents
from services.cases.documents.requirements import queries as document_queries
from services.cases.documents.requirements.views import waivers_view
from services.cases.documents.results.licences import choices as licence_choices
from services.cases.documents.results.licences import renewal_views
from services.cases.filing.automatic.promise import is_instant_for_actor
from services.cases.filing.drafts import (
    bank_accounts,
    evidence,
    for_whom,
    member_answers,
    prefills,
    silent_sessions,
    store,
)
from services.cases.filing.drafts.already_filed import not_found
from services.cases.filing.drafts.documents import DraftDocuments, load_documents
from services.cases.filing.drafts.domain import MAX_DRAFTS, Draft
from services.cases.filing.drafts.existing_applications import list_existing
from services.cases.filing.drafts.for_offer import add_offer
from services.cases.filing.drafts.left_over import list_earlier_answers
from services.cases.filing.drafts.views import draft_view, listed_view, named_in
from services.cases.filing.eligibility.views import unmet_conditions_in
from services.cases.rules import validation
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.action_rules import ACTIONS
from services.cases.rules.workflow.states import CLERK, COUNTER, SUBMITTED


def list_drafts(tx: Transaction, item: str | None = None) -> DraftList:
    """List all drafts, the last changed first. There is no pagination, because there are at most `MAX_DRAFTS`."""
    applicant = roles.applicant_of(tx.actor)
    limit = MAX_DRAFTS * draft_access.quota_factor_of(applicant.subject)
    rows = store.list_of(tx.session, applicant.subject, item, tx.now, limit)
    mine: list[DraftRow] = [
        {**listed_view(row, tx), "named": named_in(tx, row.id, row.item, bytes(row.content))}
        for row in rows
        if may_file(tx.actor, row.item)
    ]
    return {"items": mine, "next": None}


def get_draft(tx: Transaction, draft_id: str) -> DraftFile:
    """Return the draft with the version of its item with which it was begun, and the validation errors (`faults`) of
    its answers.

    The access is logged if the reader is not the applicant.
    """
    draft = load_draft(tx, draft_id)
    access_log.log_personal_data_access(tx, draft.applicant, access.DRAFT)
    item = tx.item(draft.item, draft.item_version)
    answers = validation.only_asked(draft.form, item.validator)
    description = with_blank_forms(joint_documents.described(tx.catalogue, item, answers), tx.catalogue.blank_forms)
    description = conditional_documents.resolve(description, answers)
    description = licence_choices.offer(tx, description, draft.applicant, answers)
    description = description | renewal_views.describe_draft(tx, item, draft.applicant, answers)
    offered = fetchable_documents.described(tx, description, answers)
    registry_documents = evidence.list_of_draft(tx, draft, item, offered)
    settled = {each["document"] for each in registry_documents if domain.CONSENT not in each["may"]}
    fetched = [each for each in offered if each["document"] not in settled]
    documents = load_documents(tx, draft, {shown["document"]: shown["status"] for shown in registry_documents})
    where = {
        "region_name": tx.places.name_of(item.region),
        **district_selection.choice_view(tx.catalogue, item.code, tx.places.name_of),
    }
    description = add_offer(tx, description)
    foreign_accounts = []
    if "list_offer" in description:
        foreign_accounts = bank_accounts.list_foreign(tx, item, answers, draft.sources, draft)
    begun_from = None
    if draft.begun_from and tx.actor.is_page:
        begun_from = describe_begun_from(tx, draft.begun_from)
    return {
        "draft": draft_view(draft, tx),
        "begun_from": begun_from,
        "for_whom": for_whom.describe(tx, item, draft, has_offer="list_offer" in description),
        "is_new_to_member": member_answers.needs_prefill(tx, draft),
        "earlier_answers": list_earlier_answers(tx, draft),
        "item": described(description | where | ({"fetched": fetched} if fetched else {})),
        "is_instant": is_instant_for_actor(tx, item.code),
        "foreign_accounts": foreign_accounts,
        "documents": documents.view(),
        "waivers": waivers_view(documents.checklist),
        "faults": [
            *validation.errors_in(answers, item.validator),
            *licence_choices.list_faults(tx, item, draft.applicant, answers),
        ],
        "registers": registry_documents,
        "hindrances": unmet_conditions_in(tx, item, answers),
        "costs": costs_of(tx.catalogue, item, answers),
        "existing": list_existing(tx, item) if tx.actor.channel == COUNTER else [],
        "repeats": list_typed(tx, item.code, answers, draft.id) if roles.is_clerk_at_counter(tx.actor) else [],
        "may_accept": roles.is_clerk_at_counter(tx.actor) and _can_accept_at_counter(tx, item),
        "needs_verified_identity": item.code in tx.catalogue
        and is_required(tx.catalogue, item.code, tx.verified_identity),
    }


def list_documents(tx: Transaction, target: dict[str, str], purpose: str | None = None) -> DocumentsView:
    """Return the documents that the answers of a draft, a case or a joint case ask for."""
    if target.keys() == {"draft"}:
        return get_documents(tx, target["draft"]).view()
    return document_queries.list_documents(tx, target, purpose)


def get_documents(tx: Transaction, draft_id: str) -> DraftDocuments:
    draft = load_draft(tx, draft_id)
    access_log.log_personal_data_access(tx, draft.applicant, access.DRAFT)
    return load_documents(tx, draft)


def _can_accept_at_counter(tx: Transaction, item: ServiceItem) -> bool:
    """Return whether the hall is in the region that decides, and a new case begins in a step in which clerks accept.

    This only decides what the form offers. `workflow.permissions` checks the action itself.
    """
    region, procedure = tx.places.region_of(tx.actor.counter), item.procedure
    is_local = region is None or is_within(region, item.region)
    return is_local and ACTIONS["accept"].is_allowed_in(procedure.first, procedure, SUBMITTED, CLERK)


def load_draft(tx: Transaction, draft_id: str) -> Draft:
    applicant, known = roles.applicant_of(tx.actor), draft_access.require_id(draft_id)
    draft = store.load(tx.session, tx.ciphers.drafts, known, applicant.subject)
    if draft is None:
        raise not_found(tx, known)
    if not may_file(tx.actor, draft.item):
        raise NotFound("draft", draft_id)
    return silent_sessions.require_open(tx, prefills.drop_rejected(tx, member_answers.switch_to_actor(tx, draft)))

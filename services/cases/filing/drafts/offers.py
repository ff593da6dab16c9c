"""Offers the linked documents of a draft before it asks for them, and gives the case what the applicant has chosen.

A register's document counts only once it has arrived. Until then it is missing and can be uploaded, and a filing drops
the question. The applicant reads the response beside the document, so filing the draft is the decision to use it.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import timedelta
from functools import partial
from typing import Any

from chassis.domain.responses.documents import BY_UPLOAD, OfferView
from chassis.domain.working_days import day_of
from onehall.contracts import access
from onehall.contracts.errors import Fault, InvalidInput
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import access_log
from services.cases.core.draft_access import quota_factor_of
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import store as attachments
from services.cases.documents.evidence import domain, joint_sharing, linked_consent, store, views
from services.cases.documents.evidence.choices import Choice, ChoiceFinder, describe_choices
from services.cases.documents.evidence.domain import Content, Evidence
from services.cases.documents.evidence.invalidation_on_form_change import fits
from services.cases.documents.evidence.linked_documents import LinkedDocument, list_linked
from services.cases.documents.evidence.source_requests_and_history import (
    ask_register,
    ask_source,
    due_at,
    enter_fetched,
    new_from,
    not_one_of,
)
from services.cases.filing.drafts import commands as drafts
from services.cases.filing.drafts import record_offers
from services.cases.filing.drafts.domain import Draft
from services.cases.filing.drafts.evidence import MAX_REQUESTS_PER_DAY, end_consent, evidence_of
from services.cases.filing.drafts.for_whom import is_about_other
from services.cases.rules import validation
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case


def list_offers(tx: Transaction, draft: Draft, needed: Collection[str]) -> list[OfferView]:
    """Return the offers for these documents. If none is linked, this needs no query."""
    # consent is the applicant's own, and a partner must not learn what they hold
    if roles.is_partner(tx.actor):
        return []
    item = tx.item(draft.item, draft.item_version)
    documents = list_linked(tx.catalogue, item, validation.only_asked(draft.form, item.validator))
    documents = {code: linked for code, linked in documents.items() if code in needed}
    if not documents:
        return []
    choices = _find_choices(tx, draft.applicant, documents)
    if not tx.actor.is_company and is_about_other(tx, item, draft):
        # sources are asked only by the account's number, so such a consent would be refused
        choices = {code: [choice for choice in found if choice.certificate] for code, found in choices.items()}
    existing = evidence_of(tx, draft.id)
    offers = []
    for code, linked in documents.items():
        offer = OfferView(document=code, is_settled=False, choices=describe_choices(tx, choices[code]), evidence=None)
        evidence, content = existing.get(code, (None, Content()))
        if evidence and _is_current(tx, linked, choices[code], evidence, content):
            offer["is_settled"] = is_settled(evidence)
            offer["evidence"] = views.evidence_view(evidence, content, tx.catalogue, [], is_shown=True)
        if offer["choices"] or offer["evidence"]:
            offers.append(offer)
    if any(map(_has_personal_data, offers)):
        access_log.log_personal_data_access(tx, draft.applicant, access.EVIDENCE)
    return offers


def choose(tx: Transaction, draft_id: str, wanted: Mapping[str, str | None]) -> list[str]:
    """Record one consent for several documents, all or none. Return those for which a register has yet to respond.

    `wanted` maps each to the id of a choice, to None for the best one, or to `BY_UPLOAD`, which withdraws a consent.
    """
    draft = drafts.require_draft(tx, draft_id)
    wanted = record_offers.choose(tx, draft, wanted)
    item = tx.item(draft.item, draft.item_version)
    documents = list_linked(tx.catalogue, item, validation.only_asked(draft.form, item.validator))
    if not wanted.keys() <= documents.keys():
        raise not_one_of("/documents", sorted(documents))
    choices = _find_choices(tx, draft.applicant, {code: documents[code] for code in wanted})
    existing = evidence_of(tx, draft.id)
    for code, choice_id in wanted.items():
        linked = documents[code]
        new = replace(new_from(linked.source, draft.applicant, linked.item.code, draft=draft.id), document=code)
        evidence, content = existing.get(code, (new, Content()))
        if choice_id == BY_UPLOAD:
            existing[code] = (_restart(tx, evidence), Content())
            continue
        choice = linked_consent.require_choice(choices[code], choice_id, f"/documents/{code}")
        if _is_from(evidence, choice) and _is_current(tx, linked, [choice], evidence, content):
            continue
        begun = linked_consent.find_content(tx, choice, linked.source, linked.form)
        existing[code] = linked_consent.fetch(
            tx, _restart(tx, evidence), choice, begun, partial(_ask, tx, linked), is_for_all=item.is_joint
        )
    return [code for code, (found, _) in existing.items() if found.is_instant and found.status == domain.ASKED]


def move_to_cases(
    tx: Transaction, draft: str | None, item: ServiceItem, answers: Mapping[str, Any], filed: Mapping[str, Case]
) -> list[str]:
    """Move what still holds to the cases, which have their files already. The rest ends with the draft.

    `filed` maps items to their cases. Return the ids of the evidence that was moved.
    """
    documents = list_linked(tx.catalogue, item, answers) if draft else {}
    if draft is None or not documents:
        return []
    applicant = next(iter(filed.values())).applicant
    existing = store.list_of_filed_draft(tx.session, tx.ciphers.evidence, draft, applicant, item.code)
    chosen = [(found, content) for found, content in existing if found.document in documents and is_settled(found)]
    if not chosen:
        return []
    choices = _find_choices(tx, applicant, documents)
    uploaded = {code: attachments.list_handed_in(tx.session, case.number) for code, case in filed.items()}
    moved = []
    for evidence, content in chosen:
        linked = documents[evidence.document]
        if evidence.item not in filed or linked.source.document in uploaded[evidence.item]:
            continue
        if _is_current(tx, linked, choices[evidence.document], evidence, content):
            _move(tx, filed[evidence.item].number, linked, evidence, content)
            moved.append(evidence.id)
    return moved


def share_with_parts(tx: Transaction, joint: str, moved: Iterable[str]) -> None:
    for evidence_id in moved:
        joint_sharing.share(tx, joint, tx.actor, evidence_id)


def _move(tx: Transaction, number: str, linked: LinkedDocument, evidence: Evidence, content: Content) -> None:
    # each entry in the history changes the case
    case = joint_sharing.lock_part(tx.session, number)
    evidence = replace(evidence, number=number, draft=None, document=linked.source.document)
    store.hand_over(tx.session, evidence)
    if evidence.status == domain.ASKED:
        evidence = ask_source(tx, case, evidence, linked.source, content.keys, tx.actor)
    elif evidence.status == domain.PROVIDED:
        evidence = domain.decided(evidence, domain.USE, day_of(tx.now))
    store.save(tx.session, evidence)
    enter_fetched(tx, case, evidence, tx.actor)


def _find_choices(tx: Transaction, applicant: str, documents: Mapping[str, LinkedDocument]) -> dict[str, list[Choice]]:
    finder = ChoiceFinder(tx, applicant, (linked.source for linked in documents.values()))
    return {code: finder.find(linked.source, linked.item.code, linked.form) for code, linked in documents.items()}


def is_settled(evidence: Evidence) -> bool:
    return evidence.status in domain.FETCHED and not (evidence.is_instant and evidence.status == domain.ASKED)


def _is_current(
    tx: Transaction, linked: LinkedDocument, choices: Sequence[Choice], evidence: Evidence, content: Content
) -> bool:
    """Since the consent, the form may name somebody else, the link may have changed, a certificate may have been
    revoked, or a department may have opted out."""
    if content.is_lost or not domain.is_consented(evidence, tx.now) or not domain.is_good(evidence, day_of(tx.now)):
        return False
    if evidence.item != linked.item.code or evidence.paper not in linked.source.types:
        return False
    if evidence.status == domain.ASKED and evidence.is_instant and evidence.due_at and evidence.due_at <= tx.now:
        return False
    is_from_register = evidence.is_instant and evidence.origin is None
    is_offered = is_from_register or any(_is_from(evidence, choice) for choice in choices)
    return is_offered and fits(linked.source, linked.form, content)


def _is_from(evidence: Evidence, choice: Choice) -> bool:
    if evidence.status not in domain.FETCHED:
        return False
    if choice.certificate:
        return evidence.origin_id == choice.certificate.id
    is_same_way = evidence.origin is None and evidence.is_instant == (choice.way == "register")
    return is_same_way and evidence.paper == choice.paper and evidence.source == choice.source


def _restart(tx: Transaction, evidence: Evidence) -> Evidence:
    if evidence.may(domain.WITHDRAW):
        evidence = end_consent(tx, evidence)
    return domain.restarted(evidence)


def _ask(tx: Transaction, linked: LinkedDocument, evidence: Evidence, keys: Mapping[str, str]) -> Evidence:
    # the sequence counts events, and there are no events about a draft
    asked = replace(domain.asked(evidence, tx.now, tx.now + domain.INSTANT_TIMEOUT), sequence=evidence.sequence)
    if not evidence.is_instant:
        # the department gets the request with the filing
        return replace(asked, asks=evidence.asks, due_at=due_at(tx, linked.source, linked.item.region))
    limit = MAX_REQUESTS_PER_DAY * quota_factor_of(evidence.applicant)
    if store.count_asks_for_drafts(tx.session, evidence.applicant, tx.now - timedelta(days=1)) >= limit:
        raise InvalidInput([Fault(pointer="/consent", rule="evidence.asks", value=limit)])
    if not ask_register(tx, asked, keys):
        raise InvalidInput([Fault(pointer="/consent", rule="evidence.own", value=True)])
    return asked


def _has_personal_data(offer: OfferView) -> bool:
    evidence = offer["evidence"] or {}
    return bool(evidence.get("fields")) or any(choice["fields"] for choice in offer["choices"])

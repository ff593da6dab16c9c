"""Offers the linked documents of a draft before it asks for them, and gives the case what the applicant has chosen.

A register's document counts only once it has arrived. Until then it is missing and can be uploaded, and a filing drops
the question. The applicant reads the response beside the document, so filing the draft is the decision to use it.
A library's list counts only once the applicant has picked from it (`listed_documents`).
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import timedelta
from functools import partial
from typing import Any

from chassis.domain.responses.evidence import BY_UPLOAD, OfferView
from chassis.domain.working_days import day_of
from onehall.contracts import access
from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.records.documents import NUMBER
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import access_log
from services.cases.core.draft_access import quota_factor_of
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import store as attachments
from services.cases.documents.evidence import (
    domain,
    joint_sharing,
    linked_consent,
    listed_documents,
    reading,
    store,
)
from services.cases.documents.evidence.choices import Choice, ChoiceFinder, describe_choices
from services.cases.documents.evidence.domain import Content, Evidence
from services.cases.documents.evidence.invalidation_on_form_change import fits
from services.cases.documents.evidence.linked_documents import LinkedDocument, list_linked, list_shared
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
from services.cases.filing.drafts.evidence import (
    MAX_REQUESTS_PER_DAY,
    REGISTER,
    end_consent,
    errors_by_field,
    evidence_of,
)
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
    answers = validation.only_asked(draft.form, item.validator)
    documents = list_linked(tx.catalogue, item, answers)
    documents = {code: linked for code, linked in documents.items() if code in needed}
    if not documents:
        return []
    choices = _find_draft_choices(tx, draft, item, documents)
    if not tx.actor.is_company and is_about_other(tx, item, draft):
        # sources are asked only by the account's number, so such a consent would be refused
        choices = {code: [choice for choice in found if choice.certificate] for code, found in choices.items()}
    existing = evidence_of(tx, draft.id)
    offers = []
    for code, linked in documents.items():
        offer = OfferView(document=code, is_settled=False, choices=describe_choices(tx, choices[code]), evidence=None)
        evidence, content = existing.get(code, (None, Content()))
        if content.is_from_list and code in list_shared(tx.catalogue, item, answers):
            # since the pick, the answers have added a part that asks for it too
            evidence = None
        if evidence and _is_current(tx, linked, choices[code], evidence, content):
            _add_evidence(tx, offer, evidence, content)
        if offer["choices"] or offer["evidence"]:
            offers.append(offer)
    if any(map(_has_personal_data, offers)):
        access_log.log_personal_data_access(tx, draft.applicant, access.EVIDENCE)
    return offers


def _add_evidence(tx: Transaction, offer: OfferView, evidence: Evidence, content: Content) -> None:
    """Whoever may not read a list learns only that a document was picked. "Not found" says something about a person."""
    offer["is_settled"] = is_settled(evidence)
    if content.is_from_list and not offer["is_settled"] and not reading.can_fetch_list(tx.actor, evidence.applicant):
        return
    if evidence.awaits_pick:
        offer["choices"] = listed_documents.describe_entries(tx, evidence, content)
        evidence = replace(evidence, status=domain.PROVIDED)
    opened = listed_documents.open_content(tx, evidence, content)
    offer["evidence"] = listed_documents.describe_opened(tx, evidence, opened)


def choose(tx: Transaction, draft_id: str, wanted: Mapping[str, str | None]) -> list[str]:
    """Record one consent for several documents, all or none. Return those for which a register has yet to respond.

    `wanted` maps each to the id of a choice, to None for the best one, or to `BY_UPLOAD`, which withdraws a consent.
    The entries of a list are choices, too.
    """
    draft = drafts.require_draft(tx, draft_id)
    wanted = record_offers.choose(tx, draft, wanted)
    item = tx.item(draft.item, draft.item_version)
    documents = list_linked(tx.catalogue, item, validation.only_asked(draft.form, item.validator))
    if not wanted.keys() <= documents.keys():
        raise not_one_of("/documents", sorted(documents))
    choices = _find_draft_choices(tx, draft, item, {code: documents[code] for code in wanted})
    existing = evidence_of(tx, draft.id)
    for code, choice_id in wanted.items():
        linked = documents[code]
        new = replace(new_from(linked.source, draft.applicant, linked.item.code, draft=draft.id), document=code)
        evidence, content = existing.get(code, (new, Content()))
        if choice_id == BY_UPLOAD:
            existing[code] = (_restart(tx, evidence), Content())
            _clear_number(tx, draft, linked)
            continue
        if choice_id and choice_id.startswith(listed_documents.ENTRY_PREFIX):
            existing[code] = _pick(tx, linked, evidence, content, choice_id)
            continue
        choice = linked_consent.require_choice(choices[code], choice_id, f"/documents/{code}")
        if _is_from(evidence, choice) and _is_current(tx, linked, [choice], evidence, content):
            continue
        begun = linked_consent.find_content(tx, choice, linked.source, linked.form)
        ask = partial(_ask, tx, linked, choice)
        is_for_all = item.is_joint and not choice.gives_list
        existing[code] = linked_consent.fetch(tx, _restart(tx, evidence), choice, begun, ask, is_for_all=is_for_all)
    for code in documents.keys() & existing.keys():
        _fill_in_number(tx, draft, documents[code], *existing[code])
    asked = [found for found, _ in existing.values() if found.is_instant and found.status == domain.ASKED]
    return [found.document for found in asked if not found.awaits_pick]


def _pick(
    tx: Transaction, linked: LinkedDocument, evidence: Evidence, content: Content, entry_id: str
) -> tuple[Evidence, Content]:
    """A repeated pick changes nothing. The error names no entries, because their number says something too."""
    is_current = bool(content.is_from_list) and _is_current(tx, linked, [], evidence, content)
    if is_current and reading.can_fetch_list(tx.actor, evidence.applicant) and reading.open_list(tx, evidence, content):
        if content.picked and content.picked["id"] == entry_id:
            return evidence, content
        for entry in content.listed or ():
            if entry["id"] == entry_id:
                return listed_documents.pick(tx, evidence, content, entry)
    raise InvalidInput([Fault(pointer=f"/documents/{evidence.document}", rule="evidence.choice", value=[])])


def _fill_in_number(
    tx: Transaction, draft: Draft, linked: LinkedDocument, evidence: Evidence, content: Content
) -> None:
    """Fill in the number of the service's own licence, unless the applicant has typed one."""
    question = linked.number_question
    if question is None or evidence.paper != linked.source.own_licence or not is_settled(evidence):
        return
    if draft.form.get(question) and draft.sources.get(question) != REGISTER:
        return
    if not _is_current(tx, linked, [], evidence, content):
        return
    number = listed_documents.open_content(tx, evidence, content).fields.get(NUMBER)
    if not number or number == draft.form.get(question):
        return
    item = tx.item(draft.item, draft.item_version)
    form = draft.form | {question: number}
    if question in validation.only_asked(form, item.validator) and question not in errors_by_field(form, item):
        drafts.save_draft(tx, draft.id, None, {question: number}, None, sources={question: REGISTER})


def _clear_number(tx: Transaction, draft: Draft, linked: LinkedDocument) -> None:
    if linked.number_question and draft.sources.get(linked.number_question) == REGISTER:
        drafts.save_draft(tx, draft.id, None, {linked.number_question: None}, None)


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
    shared = list_shared(tx.catalogue, item, answers)
    moved = []
    for evidence, content in chosen:
        linked = documents[evidence.document]
        if evidence.item not in filed or linked.source.document in uploaded[evidence.item]:
            continue
        if content.is_from_list and evidence.document in shared:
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


def _find_draft_choices(
    tx: Transaction, draft: Draft, item: ServiceItem, documents: Mapping[str, LinkedDocument]
) -> dict[str, list[Choice]]:
    """Only a draft offers lists, and only to somebody who may read them."""
    finder = ChoiceFinder(tx, draft.applicant, (linked.source for linked in documents.values()))
    listable = set()
    if documents and reading.can_fetch_list(tx.actor, draft.applicant):
        answers = validation.only_asked(draft.form, item.validator)
        listable = documents.keys() - list_shared(tx.catalogue, item, answers)
    choices = {}
    for code, linked in documents.items():
        find = finder.find_with_lists if code in listable else finder.find
        choices[code] = find(linked.source, linked.item.code, linked.form)
    return choices


def is_settled(evidence: Evidence) -> bool:
    return evidence.status in domain.FETCHED and not (evidence.is_instant and evidence.status == domain.ASKED)


def _is_current(
    tx: Transaction, linked: LinkedDocument, choices: Sequence[Choice], evidence: Evidence, content: Content
) -> bool:
    """Since the consent, the form may name somebody else, the link may have changed, a certificate may have been
    revoked, or a department may have opted out."""
    if content.is_lost or not domain.is_consented(evidence, tx.now) or not domain.is_good(evidence, day_of(tx.now)):
        return False
    if evidence.item != linked.item.code or evidence.paper not in linked.source.list_types(linked.form):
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


def _ask(
    tx: Transaction, linked: LinkedDocument, choice: Choice, evidence: Evidence, keys: Mapping[str, str]
) -> Evidence:
    # the sequence counts events, and there are no events about a draft
    asked = replace(domain.asked(evidence, tx.now, tx.now + domain.INSTANT_TIMEOUT), sequence=evidence.sequence)
    if not evidence.is_instant:
        # the department gets the request with the filing
        return replace(asked, asks=evidence.asks, due_at=due_at(tx, linked.source, linked.item.region))
    limit = MAX_REQUESTS_PER_DAY * quota_factor_of(evidence.applicant)
    if store.count_asks_for_drafts(tx.session, evidence.applicant, tx.now - timedelta(days=1)) >= limit:
        raise InvalidInput([Fault(pointer="/consent", rule="evidence.asks", value=limit)])
    if not ask_register(tx, asked, keys, accepts_list=choice.gives_list):
        raise InvalidInput([Fault(pointer="/consent", rule="evidence.own", value=True)])
    return asked


def _has_personal_data(offer: OfferView) -> bool:
    if offer["evidence"] and offer["evidence"]["fields"]:
        return True
    return any(choice["fields"] for choice in offer["choices"])

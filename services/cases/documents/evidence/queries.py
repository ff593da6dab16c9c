"""Queries about evidence: for the applicant, for staff of the case, and for the source that is asked."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from datetime import datetime
from typing import Any

from chassis.domain.responses.evidence import CaseEvidence, EvidenceRequestList, OpenedRequest, OwnEvidenceList
from chassis.util import clock, pagination
from onehall.contracts import access
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed, NotFound, NotPermitted
from onehall.contracts.questions import conditional_documents
from services.cases.core import access_log
from services.cases.core import store as cases
from services.cases.core.beneficiary_name import list_named
from services.cases.core.draft_access import parse_id
from services.cases.core.store import load_history
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence import (
    domain,
    fetchable_documents,
    form_comparison,
    invalidation_on_form_change,
    joint_sharing,
    listed_documents,
    reading,
    record_documents,
    source_answers,
    store,
    views,
)
from services.cases.documents.evidence.choices import Choice, ChoiceFinder, describe_choices
from services.cases.documents.evidence.domain import EXPIRED, Content, Evidence, Source
from services.cases.documents.evidence.source_lookup import sources_of
from services.cases.documents.evidence_sources import store as source_store
from services.cases.documents.evidence_sources.agreements import allowing
from services.cases.documents.results import queries as results
from services.cases.rules.case_number import is_case_number
from services.cases.rules.evidence_comparison import FieldComparison, differences
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.correction_history import requests_in

_UNSEEN = frozenset({domain.PROVIDED, domain.DECLINED})
"""The states of evidence in which only the applicant can see the content."""


def list_of_case(tx: Transaction, number: str, purpose: str | None = None) -> list[CaseEvidence]:
    """Return every document of a case that is or can be fetched (`evidence_of`), if the reader may see the case."""
    found = cases.load_case_with_form(tx, number) if is_case_number(number) else None
    if found is None:
        raise NotFound("case", str(number)[:64])
    roles.require_visible(tx.actor, found[0])
    return evidence_of(tx, *found, purpose)


@contextmanager
def with_allowed_actions(tx: Transaction, number: str, document: str) -> Iterator[None]:
    """If `ActionNotAllowed` is raised in the block, add to the error what the applicant can do about the document
    now."""
    try:
        yield
    except ActionNotAllowed as refusal:
        act, status = refusal.args
        refused = (domain.USE, domain.CORRECT) if status == EXPIRED else (act,)
        may = {each["document"]: each["may"] for each in list_of_case(tx, number)}.get(document, ())
        raise ActionNotAllowed(act, status, [each for each in may if each not in refused]) from refusal


def evidence_of(tx: Transaction, case: Case, form: Mapping[str, Any], purpose: str | None = None) -> list[CaseEvidence]:
    """Return every document of the case that is or can be fetched, and what the applicant may do about it now.

    If the content is shown to somebody else, the access is logged. Items without such documents need no query.
    """
    item = tx.item(case.item, case.item_version)
    sources = sources_of(item.description, tx.catalogue)
    records = record_documents.list_of_case(tx, case, form, purpose)
    if not sources:
        return records
    is_own = states.CITIZEN in roles.roles_of(tx.actor, case)
    is_open = case.status in states.OPEN
    there = {
        each.document: (each, content)
        for each, content in store.list_of_case(tx.session, tx.ciphers.evidence, case.number)
        # a reopened case may still have somebody else's document, on which its decision rested
        if not (is_open and invalidation_on_form_change.is_outdated(sources.get(each.document), form, content))
    }
    reasons = (
        form_comparison.reasons_of(tx.session, tx.ciphers.evidence, [each for each, _ in there.values()])
        if there
        else {}
    )
    sources = sources_of(conditional_documents.resolve(item.description, form, there), tx.catalogue)
    left = [source for document, source in sources.items() if document not in there and not source.is_linked]
    askable = {each.document for each in fetchable_documents.askable(tx, left, case.item)}
    certificates = [
        each.origin_id for each, _ in there.values() if each.origin == domain.CERTIFICATE and each.origin_id
    ]
    taken_back = results.list_ended(tx.session, certificates)
    may_act = is_own and is_open
    choices = _find_choices(tx, case, form, sources, there) if may_act else {}
    for document, (first, *_) in choices.items():
        sources[document] = replace(sources[document], paper=first.paper, kind=first.source_kind, code=first.source)
        askable.add(document)
    needs = (
        joint_sharing.needs_of(tx, case.joint)
        if may_act and case.joint and joint_sharing.acts_for_all(tx.session, tx.actor, case)
        else []
    )
    shown: list[CaseEvidence] = []
    answering_since = None if is_own or not there else _answering_since(tx, case)
    for document, source in sources.items():
        also_for = joint_sharing.also_for(tx, needs, case, source, form)
        if document not in there:
            if document in askable:
                offered = views.offered_view(source, tx.catalogue, [domain.CONSENT] if may_act else [])
                shown.append(views.as_unchecked(offered, also_for))
            continue
        evidence, content = there[document]
        is_shown = is_own or (evidence.status not in _UNSEEN and not _is_since(evidence, answering_since))
        content = listed_documents.open_content(tx, evidence, content, case)
        readable = content if is_shown else Content()
        comparison = form_comparison.compare_document(item.description, form, evidence, readable, tx.catalogue)
        compared = comparison.fields
        may = _may(evidence, content, compared) if may_act else []
        seen: CaseEvidence = {
            **listed_documents.describe_opened(tx, evidence, content, case, may, is_shown=is_shown),
            "is_taken_back": evidence.origin_id in taken_back,
            "also_for": also_for,
            "check": form_comparison.view(compared, item.description, reasons.get(evidence.id)),
        }
        if evidence.is_instant and evidence.origin != domain.CERTIFICATE:
            seen["is_from_register"] = True
        if readable.fields and not comparison.is_holder_compared:
            seen["is_holder_uncompared"] = True
        shown.append(seen)
    _add_choices(tx, [view for view in shown if sources[view["document"]].is_linked], choices)
    has_certificate = any(choice.certificate for found in choices.values() for choice in found)
    is_disputed = any("objection" in view for view in shown)
    if (
        has_certificate
        or is_disputed
        or any(each["fields"] or each["reason"] or each["check"]["reason"] for each in shown)
    ):
        access_log.log_access(tx, case, access.EVIDENCE, purpose)
    return records + shown


def _find_choices(
    tx: Transaction,
    case: Case,
    form: Mapping[str, Any],
    sources: Mapping[str, Source],
    existing: Mapping[str, tuple[Evidence, Content]],
) -> dict[str, list[Choice]]:
    """Return the linked documents to which the applicant can consent now, with their choices."""
    settled = {code for code, (evidence, _) in existing.items() if not evidence.may(domain.CONSENT)}
    linked = [source for source in sources.values() if source.is_linked and source.document not in settled]
    finder = ChoiceFinder(tx, case.applicant, linked)
    return {source.document: found for source in linked if (found := finder.find(source, case.item, form))}


def _add_choices(tx: Transaction, linked: list[CaseEvidence], choices: Mapping[str, list[Choice]]) -> None:
    for view in linked:
        view["choices"] = describe_choices(tx, choices.get(view["document"], []))
        if not view["choices"]:
            view["may"] = [action for action in view["may"] if action != domain.CONSENT]


def _answering_since(tx: Transaction, case: Case) -> datetime | None:
    """Return the time of the request of staff that the applicant still has to answer, or None. Evidence that is fetched
    for this answer is private to the applicant until the answer is submitted."""
    if case.status not in states.AWAITING:
        return None
    return requests_in(load_history(tx, case.number))[-1].at


def _is_since(evidence: Evidence, moment: datetime | None) -> bool:
    return moment is not None and evidence.consented_at is not None and evidence.consented_at >= moment


def _may(evidence: Evidence, content: Content, compared: tuple[FieldComparison, ...]) -> list[str]:
    """Return what the applicant may do about the evidence while the case is open."""
    acts = [act for act in domain.APPLICANTS if evidence.may(act) and (act != domain.USE or not content.is_lost)]
    if content.is_from_list:
        # everybody in the case reads the form
        return acts
    return [*acts, domain.CORRECT] if differences(compared) and domain.can_correct(evidence) else acts


def list_requests(tx: Transaction, cursor: str | None, limit: int | None) -> EvidenceRequestList:
    """List the open requests to the actor's department or organisation, the most urgent first. The list names no
    person."""
    kind, source = _require_source(tx.actor)
    size = pagination.require_limit(limit)
    rows = store.list_waiting(tx.session, kind, source, tx.actor, _decode_cursor(cursor), size + 1)
    shown = rows[:size]
    if kind == domain.ORGANISATION:
        agreements = source_store.agreements_of(tx.session, source)
        shown = [request for request in shown if allowing(agreements, request.paper, request.item, tx.now)]
    items = [views.request_view(request, tx.catalogue) for request in shown]
    return EvidenceRequestList(items=items, next=pagination.cursor_after(rows, size, _key))


def get_request(tx: Transaction, evidence_id: object) -> OpenedRequest:
    """Return one request for its source. While it is open, it has the search keys, and the access is logged."""
    _require_source(tx.actor)
    known = parse_id(evidence_id)
    found = store.load(tx.session, tx.ciphers.evidence, known) if known else None
    is_asked = found is not None and source_answers.is_source(tx, found[0])
    allowed = source_answers.allowed_to(tx, found[0]) if found and is_asked else None
    if found is None or allowed is None:
        raise NotFound("evidence", str(evidence_id)[:64])
    evidence, content = found
    if evidence.status not in domain.WAITING or not domain.is_consented(evidence, tx.now):
        return views.one_request_view(evidence, tx.catalogue, {}, allowed)
    case = cases.load_case(tx.session, evidence.number)
    if case is not None:
        access_log.log_source_access(tx, case)
    return views.one_request_view(evidence, tx.catalogue, content.keys, allowed)


def list_own_evidence(
    tx: Transaction, cursor: str | None, limit: int | None, with_drafts: bool = False
) -> OwnEvidenceList:
    """List the documents that the citizen has consented to, the newest first. `with_drafts` includes forms not filed
    yet.

    The access is logged if the reader is somebody who acts for them, or an API client of another organisation.
    """
    if not tx.actor.subject or roles.is_api_client(tx.actor) or tx.actor.mandate is not None:
        raise NotPermitted("list_own_evidence")
    size = pagination.require_limit(limit)
    access_log.log_personal_data_access(tx, tx.actor.subject, access.EVIDENCE)
    stored = store.list_of_applicant(
        tx.session, tx.ciphers.evidence, tx.actor.subject, _decode_cursor(cursor), size + 1, with_drafts=with_drafts
    )
    withheld = set()
    if not reading.can_fetch_list(tx.actor, tx.actor.subject):
        withheld = {evidence.id for evidence, content in stored if content.is_for_one_case}
    rows = [replace(evidence, valid_until=None) if evidence.id in withheld else evidence for evidence, _ in stored]
    named = list_named(tx, [each.number for each in rows[:size]])
    # "not found" says something about a person
    shown = [evidence for evidence in rows[:size] if evidence.id not in withheld or evidence.status in domain.ARRIVED]
    items = [views.own_view(evidence, tx.catalogue, named.get(evidence.number)) for evidence in shown]
    following = pagination.cursor_after(
        rows, size, lambda last: f"{(last.consented_at or tx.now).isoformat()} {last.id}"
    )
    return OwnEvidenceList(items=items, next=following)


def _require_source(actor: Actor) -> tuple[str, str]:
    source = source_answers.source_of(actor)
    if source is None:
        raise NotPermitted("answer_evidence")
    return source


def _key(evidence: Evidence) -> str:
    return f"{(evidence.due_at or clock.now()).isoformat()} {evidence.id}"


def _decode_cursor(cursor: str | None) -> tuple[datetime, str] | None:
    key = pagination.decode(cursor, _is_key)
    if key is None:
        return None
    at, _, known = key.partition(" ")
    return datetime.fromisoformat(at), known


def _is_key(key: str) -> bool:
    at, _, known = key.partition(" ")
    try:
        return datetime.fromisoformat(at).tzinfo is not None and parse_id(known) is not None
    except ValueError:
        return False

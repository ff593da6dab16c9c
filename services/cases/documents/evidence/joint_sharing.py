"""Shares evidence between the parts of a joint case: a document that several parts need is fetched once.

Each part has its own copy of the evidence. So each part also has its own limits by agreement, history, checks and
access log. The joint case is locked first and then its cases, as everywhere (`casework.dependent_parts`).
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from chassis.db import job_scheduler
from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.domain.responses.items import NamedItem
from chassis.domain.responses.joint_cases import UnseenEvidence, UnsettledEvidence
from chassis.domain.working_days import day_of
from onehall.contracts.actors import SYSTEM, Actor
from onehall.contracts.questions import conditional_documents
from services.cases.core import store as cases
from services.cases.core.joint_parts import domain as joint_rules
from services.cases.core.joint_parts import store as joint_cases
from services.cases.core.joint_parts.domain import Part
from services.cases.core.locking_and_history import lock_or_reschedule
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments.access import acts_for_whole
from services.cases.documents.attachments.joint_documents import resolved_items
from services.cases.documents.evidence import domain, fetchable_documents, source_answers, store, views
from services.cases.documents.evidence.domain import Content, Evidence, Source
from services.cases.documents.evidence.form_comparison import save_check
from services.cases.documents.evidence.invalidation_on_form_change import fits
from services.cases.documents.evidence.source_lookup import HOLDER_KEYS, sources_of
from services.cases.documents.evidence.source_requests_and_history import (
    LEFT,
    LIMIT,
    ask_source,
    enter_fetched,
    give_time,
    new_of,
    require_source,
)
from services.cases.documents.evidence_sources.agreements import Allowed
from services.cases.documents.results import queries as results
from services.cases.rules.workflow.case import Case


@dataclass(frozen=True, slots=True)
class Need:
    """A document that an open part of the joint case needs, with its source."""

    part: Part
    source: Source
    form: Mapping[str, Any]

    def is_for(self, document_kind: str, kind: str, source: str, content: Content) -> bool:
        """Return whether the part needs this kind of document from this source about this person."""
        own = self.source
        if own.is_linked:
            is_by_holder = content.keys.keys() <= set(HOLDER_KEYS.values())
            return document_kind in own.list_types(self.form) and is_by_holder and fits(own, self.form, content)
        return (own.paper, own.kind, own.code) == (document_kind, kind, source) and fits(own, self.form, content)

    def is_met_by(self, evidence: Evidence, content: Content) -> bool:
        return self.is_for(evidence.paper, evidence.source_kind, evidence.source, content)


def needs_of(tx: Transaction, joint: str) -> list[Need]:
    """Return the documents that open parts of a joint case need, each with its source, in the order of the parts."""
    forms = joint_cases.load_forms(tx, joint)
    parts = [each.part for each in joint_rules.progress(joint_cases.load_parts(tx.session, joint)) if each.is_open]
    items = {part.item: tx.item(part.item, part.item_version).description for part in parts}
    return [
        Need(part, source, forms[part.item])
        for part in parts
        if part.item in forms
        for source in sources_of(
            conditional_documents.resolve(items[part.item], forms[part.item]), tx.catalogue
        ).values()
    ]


def also_for(
    tx: Transaction, needs: list[Need], case: Case, source: Source, form: Mapping[str, Any]
) -> list[NamedItem]:
    """Return the other parts that a consent to this document also covers."""
    identity = (source.paper, source.kind, source.code, Content(source.keys_in(form)))
    return [
        {"item": need.part.item, "item_name": tx.catalogue.name_of(need.part.item)}
        for need in needs
        if need.part.item != case.item
        and need.is_for(*identity)
        and fetchable_documents.askable(tx, [need.source], need.part.item)
    ]


def list_unseen(tx: Transaction, joint: str) -> list[UnseenEvidence]:
    """List the evidence that the applicant has to view, each document once.

    `number` is the part where they view it; the decision counts for all parts.
    """
    found: dict[str, Evidence] = {}
    for each in store.list_unseen(tx.session, joint):
        found.setdefault(domain.root_of(each), each)
    return [
        {
            "number": each.number,
            "document": each.document,
            "paper_name": views.document_kind_name(each.paper, tx.catalogue),
        }
        for each in found.values()
    ]


def list_unsettled(
    tx: Transaction, joint: str, parts: Sequence[Part], there: Collection[str]
) -> list[UnsettledEvidence]:
    """List documents that a department has, that an open part needs, and that were neither fetched nor handed in.

    `there` has the documents with files. Each document is listed once. `number` is the part where the applicant
    consents to fetching it, or hands it in.
    """
    statuses = store.list_statuses_of_joint(tx.session, joint)
    found: dict[str, UnsettledEvidence] = {}
    items = resolved_items(tx, joint, parts)
    for each in joint_rules.progress(parts):
        if each.part.case is None or not each.is_open:
            continue
        for document in items[each.part.item]["documents"]:
            code, number = document["code"], each.part.case.number
            is_fetchable = document["source"] == "department" and document["required"] and document.get("keys")
            if is_fetchable and code not in there and statuses.get((number, code)) not in domain.FETCHED:
                found.setdefault(code, {"number": number, "document": code, "name": document["name"]})
    return list(found.values())


def acts_for_all(session: Session, actor: Actor, case: Case) -> bool:
    """Return whether the case is part of a joint case and the actor may act for all of that joint case."""
    return case.joint is not None and acts_for_whole(session, actor, case.joint)


def share(tx: Transaction, joint: str | None, actor: Actor, consented: str | None = None) -> None:
    """Give evidence that was fetched for one part to all other parts that have begun and need it.

    The joint case must be locked. With `consented` only this evidence is shared, even with parts for which the
    applicant declined it before.
    """
    there = store.list_of_joint(tx.session, tx.ciphers.evidence, joint) if joint else []
    meant = {consented} if consented else store.meant_for_all(tx.session, joint) if there and joint else set()
    certificates = [each.origin_id for each, _ in there if each.origin == domain.CERTIFICATE and each.origin_id]
    taken_back = results.list_ended(tx.session, certificates)
    found = [
        (each, content)
        for each, content in there
        if each.id in meant and each.origin_id not in taken_back and _is_of_use(each, tx.now)
        if not content.is_for_one_case
    ]
    if joint is None or not found:
        return
    for need in needs_of(tx, joint):
        other = next(((each, content) for each, content in found if need.is_met_by(each, content)), None)
        if other and need.part.case:
            _give(tx, need, need.part.case.number, *other, actor, has_consented=bool(consented))


def others_of(
    tx: Transaction, actor: Actor, case: Case, evidence: Evidence, content: Content, act: str
) -> list[tuple[Evidence, Content]]:
    """Return evidence of other parts that came from the same request and for which the action is possible.

    An action of the applicant is then done for all of it. The cases of these parts are locked.
    """
    return [other for other in _descending_of(tx, actor, case, evidence, act) if other[1].keys == content.keys]


def _descending_of(
    tx: Transaction, actor: Actor, case: Case, evidence: Evidence, act: str
) -> list[tuple[Evidence, Content]]:
    """Return evidence of other parts that came from this request, or from an earlier request with other search keys.
    The keys can differ because the form of one part may have been corrected since."""
    if case.joint is None or not acts_for_all(tx.session, actor, case):
        return []
    return [
        (each, content)
        for each, content in store.list_of_joint(tx.session, tx.ciphers.evidence, case.joint)
        if each.id != evidence.id and domain.root_of(each) == domain.root_of(evidence) and each.may(act)
    ]


def waiting_with(
    tx: Transaction, case: Case, evidence: Evidence, content: Content
) -> list[tuple[Evidence, Content, Allowed]]:
    """Return evidence of other parts that waits for the same answer, with what the source may say for each part."""
    if domain.is_shared(evidence):
        return []
    others = others_of(tx, SYSTEM, case, evidence, content, domain.ANSWER)
    if others and source_answers.allowed_to(tx, evidence) is None:
        # the source may no longer answer for this part, but perhaps for another part, which asks again
        job_scheduler.at(tx.session, tx.now, LEFT, evidence.id, {})
        return []
    allowed = [source_answers.allowed_to(tx, each) for each, _ in others]
    return [(*other, each) for other, each in zip(others, allowed, strict=True) if each]


def lock_part(session: Session, number: str) -> Case:
    case = cases.lock_case(session, number)
    assert case is not None  # noqa: S101 - a foreign key guarantees it
    return case


def ask_for_next(tx: Transaction, due: Due) -> None:
    """Ask the source again for the next part that still waits, because the part that had asked no longer wants the
    answer."""
    found = store.load(tx.session, tx.ciphers.evidence, due.key)
    case = lock_or_reschedule(tx, found[0].number, LEFT, due, with_joint=True) if found else None
    if case is None:
        return
    # the evidence is read again, because it may have changed before the case was locked
    evidence, now_asked = store.load(tx.session, tx.ciphers.evidence, due.key) or (None, Content())
    if evidence is None:
        return
    is_waiting = evidence.status in domain.WAITING
    left = [
        (each, content)
        for each, content in _descending_of(tx, SYSTEM, case, evidence, domain.ANSWER)
        # the part may have asked again, by the same answers or by corrected ones
        if not (is_waiting and content.keys == now_asked.keys)
        and domain.is_consented(each, tx.now)
        and source_answers.allowed_to(tx, each)
    ]
    while left:
        keys = left[0][1].keys
        _ask_for(tx, [each for each, content in left if content.keys == keys], keys)
        left = [other for other in left if other[1].keys != keys]


def _ask_for(tx: Transaction, waiting: Sequence[Evidence], keys: Mapping[str, str]) -> None:
    """Ask the source once for all of this evidence, in the name of the first part."""
    first, *others = waiting
    own = lock_part(tx.session, first.number)
    source = require_source(tx, own, first.document)
    asked = ask_source(tx, own, first, source, keys, SYSTEM)
    store.save(tx.session, asked)
    enter_fetched(tx, own, asked, SYSTEM)
    for each in others:
        shared = domain.shared(each, asked)
        _wait(tx.session, shared, asked)
        give_time(tx, lock_part(tx.session, each.number), shared)


def _is_of_use(evidence: Evidence, now: datetime) -> bool:
    """Return whether the evidence was fetched or is still expected, is valid, and has a valid consent."""
    is_there = evidence.status in (*domain.FETCHED, domain.OVERDUE) and domain.is_good(evidence, day_of(now))
    return is_there and domain.is_consented(evidence, now)


def _give(
    tx: Transaction, need: Need, number: str, other: Evidence, content: Content, actor: Actor, *, has_consented: bool
) -> None:
    """Copy the evidence to a part, limited to what the source may say for its item.

    If the applicant declined or withdrew it for this part, it stays so unless they consent now (`has_consented`).
    """
    case = lock_part(tx.session, number)
    there = {each.document: each for each in store.list_states(tx.session, number, for_update=True)}
    known = there.get(need.source.document)
    own = known or new_of(case, need.source)
    allowed = source_answers.allowed_to(tx, domain.shared(own, other))
    if own.status not in domain.MAY[domain.CONSENT] or allowed is None:
        return
    if known and not has_consented and known.status in (domain.WANTED, domain.DECLINED):
        return
    if known is None:
        store.insert(tx.session, own)
    own = domain.shared(own, other)
    narrowed = replace(content, fields=allowed.narrow(content.fields))
    store.save_content(tx.session, tx.ciphers.evidence, own.id, narrowed)
    if content.objection:
        store.save_objection(tx.session, tx.ciphers.evidence, own.id, content.objection)
    store.share_consent(tx.session, own.id, other.id, tx.now)
    _wait(tx.session, own, other)
    enter_fetched(tx, case, own, actor, joint=case.joint)
    if own.status == domain.USED:
        item = tx.item(case.item, case.item_version).description
        save_check(tx, item, need.form, own, narrowed, None)


def _wait(session: Session, evidence: Evidence, other: Evidence) -> None:
    """Save `evidence`, which is a copy of `other` for another part.

    If it waits for an answer, it gets the same deadline as `other`.
    """
    store.save(session, evidence)
    if evidence.status == domain.ASKED:
        job_scheduler.copy(session, LIMIT, other.id, evidence.id)

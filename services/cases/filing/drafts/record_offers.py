"""Offers a register's record for a draft, prefills answers with it, and gives it to the case.

`RecordWorker` fetches it. Like a register's document it counts only once it has arrived, and until then the material
can be uploaded. Drafts of items without records need no query for any of this.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Any

from chassis.domain.responses.evidence import BY_UPLOAD, ChoiceView, OfferView, RecordTerms
from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.records.protocol import Holder
from services.cases.catalogue.evidence_kinds import ID_NUMBER
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.joint_parts import joint_code
from services.cases.catalogue.record_rules import list_rules
from services.cases.core.holdings.subject import Subject, load_subject
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import store as attachments
from services.cases.documents.evidence import domain, joint_sharing, reading, record_documents, store, views
from services.cases.documents.evidence.domain import Content, Evidence
from services.cases.documents.evidence.invalidation_on_form_change import fits
from services.cases.documents.evidence.linked_documents import list_shared
from services.cases.documents.evidence.record_documents import RecordDocument, list_record_documents
from services.cases.documents.evidence.source_requests_and_history import enter_fetched, new_from
from services.cases.documents.records import access, enquiries, enquiry_store
from services.cases.documents.records.registers import RecordSource, load_sources
from services.cases.filing.drafts import commands as drafts
from services.cases.filing.drafts import for_whom
from services.cases.filing.drafts.domain import Draft
from services.cases.filing.drafts.evidence import (
    MAX_REQUESTS_PER_DAY,
    REGISTER,
    end_consent,
    errors_by_field,
    evidence_of,
)
from services.cases.rules import validation
from services.cases.rules.workflow.case import Case


@dataclass(frozen=True, slots=True)
class _Need:
    """The part `item` needs the record. `form` has the answers under its names, and `fills` under the draft's."""

    item: str
    document: RecordDocument
    form: Mapping[str, Any]
    fills: Mapping[str, str]


def list_offers(tx: Transaction, draft: Draft, needed: Collection[str]) -> list[OfferView]:
    """Whoever may not read the record learns only that it has arrived. "Not found" says something about a person."""
    needs = {code: need for code, need in _list_own_needs(tx, draft).items() if code in needed}
    if not needs:
        return []
    sources = _load_offered(tx, draft.applicant)
    existing = evidence_of(tx, draft.id)
    offers = []
    for code, need in needs.items():
        offer = OfferView(document=code, is_settled=False, choices=[], evidence=None)
        source = sources.get(need.document.rule.type)
        if source:
            offer["choices"].append(_describe_choice(tx, need, source))
        evidence, content = existing.get(code, (None, Content()))
        if evidence and _is_current(tx, need, evidence, content):
            offer["is_settled"] = evidence.status in domain.ARRIVED
            if _is_silent(tx, evidence):
                evidence = replace(evidence, status=domain.OVERDUE)
            if offer["is_settled"] or source:
                offer["evidence"] = record_documents.describe(tx, evidence, content)
        if offer["choices"] or offer["evidence"]:
            offers.append(offer)
    return offers


def list_first_offers(tx: Transaction, item: ServiceItem) -> list[OfferView]:
    """Return the records that can prefill the first page of a form, which is shown before there is a draft."""
    needs = {code: need for code, need in _list_needs(tx.catalogue, item, {}).items() if need.fills}
    sources = _load_offered(tx, tx.actor.subject) if needs else {}
    offers = []
    for code, need in needs.items():
        if source := sources.get(need.document.rule.type):
            choice = _describe_choice(tx, need, source)
            offers.append(OfferView(document=code, is_settled=False, choices=[choice], evidence=None))
    return offers


def choose(tx: Transaction, draft: Draft, wanted: Mapping[str, str | None]) -> dict[str, str | None]:
    """Do what `offers.choose` does for the records in `wanted`, and prefill with those that have arrived. Return the
    other documents."""
    needs = _list_own_needs(tx, draft)
    if not needs:
        return dict(wanted)
    existing = evidence_of(tx, draft.id)
    for code, need in needs.items():
        new = replace(new_from(need.document.source, draft.applicant, need.item, draft=draft.id), document=code)
        evidence, content = existing.get(code, (new, Content()))
        is_current = _is_current(tx, need, evidence, content)
        if wanted.get(code) == BY_UPLOAD:
            _withdraw(tx, draft, need, evidence)
            continue
        if code in wanted:
            source = _require_source(tx, need, code, wanted[code])
            if not is_current or evidence.status not in domain.FETCHED or _is_silent(tx, evidence):
                _consent(tx, need, source, _withdraw(tx, draft, need, evidence))
                continue
        if is_current and evidence.status == domain.PROVIDED:
            _prefill(tx, draft, need, evidence, content)
    return {code: choice for code, choice in wanted.items() if code not in needs}


def move_to_cases(
    tx: Transaction, draft: str | None, item: ServiceItem, answers: Mapping[str, Any], filed: Mapping[str, Case]
) -> bool:
    """Move each record to its one case, and return whether there was any. The rest ends with the draft."""
    needs = _list_needs(tx.catalogue, item, answers) if draft else {}
    if draft is None or not needs:
        return False
    applicant = next(iter(filed.values())).applicant
    has_moved = False
    for evidence, content in store.list_of_filed_draft(tx.session, tx.ciphers.evidence, draft, applicant, item.code):
        need = needs.get(evidence.document)
        if need is None or need.item not in filed or evidence.status not in domain.ARRIVED:
            continue
        number, code = filed[need.item].number, need.document.source.document
        if not _is_current(tx, need, evidence, content) or load_subject(tx, number).is_for_other:
            continue
        if code in attachments.list_handed_in(tx.session, number):
            continue
        used = replace(evidence, number=number, draft=None, document=code, status=domain.USED)
        store.hand_over(tx.session, used)
        store.save(tx.session, used)
        enter_fetched(tx, joint_sharing.lock_part(tx.session, number), used, tx.actor)
        has_moved = True
    return has_moved


def list_documents(catalogue: Catalogue, item: ServiceItem, answers: Mapping[str, Any]) -> dict[str, tuple[str, str]]:
    """Map the records' codes in the form to the item that needs each, and to its code there."""
    needs = _list_needs(catalogue, item, answers)
    return {code: (need.item, need.document.source.document) for code, need in needs.items()}


def _list_own_needs(tx: Transaction, draft: Draft) -> dict[str, _Need]:
    """A company, and an application for somebody else, has no record."""
    item = tx.item(draft.item, draft.item_version)
    if tx.actor.is_company or not (item.is_joint or list_rules(item.description)):
        return {}
    answers = validation.only_asked(draft.form, item.validator)
    needs = _list_needs(tx.catalogue, item, answers)
    if needs and Subject(item, answers, for_whom.read(tx, item, draft)).is_for_other:
        return {}
    return needs


def _list_needs(catalogue: Catalogue, item: ServiceItem, answers: Mapping[str, Any]) -> dict[str, _Need]:
    """Return the records by their codes in the form."""
    if item.is_joint:
        return _list_bundle_needs(catalogue, item, answers)
    needs = {}
    for code, document in list_record_documents(item.description, answers).items():
        needs[code] = _Need(item.code, document, answers, document.rule.fills)
    return needs


def _list_bundle_needs(catalogue: Catalogue, bundle: ServiceItem, answers: Mapping[str, Any]) -> dict[str, _Need]:
    """A record serves one case. So a material that several parts share has none, nor has a part that begins later."""
    needs = {}
    for part in bundle.parts:
        if part.needs or part.item not in catalogue or not part.is_asked(answers):
            continue
        description = catalogue.get(part.item).description
        if not list_rules(description):
            continue
        form = part.form_of(answers, description.get("form", {"properties": {}}))
        for code, document in list_record_documents(description, form).items():
            fills = _rename_fills(document.rule.fills, part.fields)
            needs[joint_code(part.documents, code)] = _Need(part.item, document, form, fills)
    if not needs:
        return {}
    shared = list_shared(catalogue, bundle, answers)
    return {code: need for code, need in needs.items() if code not in shared}


def _rename_fills(fills: Mapping[str, str], names_in_bundle: Mapping[str, str]) -> dict[str, str]:
    """Return what a record fills in, under the bundle's names for a part's questions."""
    return {names_in_bundle[name]: source for name, source in fills.items() if name in names_in_bundle}


def _load_offered(tx: Transaction, applicant: str) -> dict[str, RecordSource]:
    if not reading.can_read_as_applicant(tx.actor, applicant):
        return {}
    offered = {}
    for code, source in load_sources(tx.session).items():
        is_enabled = source.for_applications and access.is_offered(tx.actor, source)
        if is_enabled and not source.breaker.is_open(tx.now):
            offered[code] = source
    return offered


def _name_choice(need: _Need) -> str:
    return f"record.{need.document.rule.type}"


def _describe_choice(tx: Transaction, need: _Need, source: RecordSource) -> ChoiceView:
    rule = need.document.rule
    narrowed = rule.narrow(source.type)
    paper = need.document.source.paper
    return ChoiceView(
        id=_name_choice(need),
        way="register",
        is_best=True,
        paper=paper,
        paper_name=source.type.title,
        source=source.owner,
        source_name=tx.catalogue.department_name(source.owner) or views.find_type_issuer(paper, tx.catalogue),
        fields={},
        labels={},
        record=RecordTerms(
            fields=[entry.title for entry in narrowed.fields],
            rows=narrowed.rows_title if narrowed.columns else None,
            months=min(rule.months, narrowed.max_months) if narrowed.period_column else 0,
            fills=list(need.fills),
        ),
    )


def _require_source(tx: Transaction, need: _Need, code: str, choice: str | None) -> RecordSource:
    access.require_reader(tx.actor)
    source = _load_offered(tx, tx.actor.subject).get(need.document.rule.type)
    if source is None or choice not in (None, _name_choice(need)):
        allowed = [_name_choice(need)] if source else []
        raise InvalidInput([Fault(pointer=f"/documents/{code}", rule="evidence.choice", value=allowed)])
    return source


def _consent(tx: Transaction, need: _Need, source: RecordSource, evidence: Evidence) -> None:
    holder = _require_holder(tx, need)
    if store.count_asks_for_drafts(tx.session, evidence.applicant, tx.now - timedelta(days=1)) >= MAX_REQUESTS_PER_DAY:
        raise InvalidInput([Fault(pointer="/consent", rule="evidence.asks", value=MAX_REQUESTS_PER_DAY)])
    asked = domain.asked(domain.consented(evidence, tx.now), tx.now, tx.now + enquiry_store.DEADLINE)
    # the sequence counts events, and there are no events about a draft
    asked = replace(asked, source=source.owner, item=need.item, is_instant=True, sequence=evidence.sequence)
    if not enquiries.start_for_evidence(tx, source, need.document.rule, holder, asked.id):
        asked = domain.answered(asked, domain.Answer(domain.NEEDS_CITIZEN), tx.now)
    store.insert(tx.session, asked)
    store.save(tx.session, asked)
    content = Content(_list_keys(need, holder), record_type=source.type.code)
    store.save_content(tx.session, tx.ciphers.evidence, asked.id, content)
    store.end_consent(tx.session, asked.id, store.ASKED_AGAIN, tx.now)
    store.add_consent(tx.session, asked, tx.actor.hand, tx.actor.channel, is_for_all=False)


def _require_holder(tx: Transaction, need: _Need) -> Holder:
    """The register gets a verified document of the account. The form only selects it."""
    for holder in enquiries.list_holders(tx.account):
        if fits(need.document.source, need.form, Content(_list_keys(need, holder))):
            return holder
    raise InvalidInput([Fault(pointer="/consent", rule="evidence.own", value=True)])


def _list_keys(need: _Need, holder: Holder) -> dict[str, str]:
    """A form that asks for a number is compared by that alone, so that a misspelt name costs no upload."""
    if ID_NUMBER in need.document.source.holder_fields:
        return {ID_NUMBER: holder.document_number}
    return {domain.HOLDER_NAME: holder.name}


def _withdraw(tx: Transaction, draft: Draft, need: _Need, evidence: Evidence) -> Evidence:
    """End a consent, if there is one, and delete the answers that the record has filled in."""
    if evidence.may(domain.WITHDRAW):
        evidence = end_consent(tx, evidence)
        filled = [name for name in need.fills if draft.sources.get(name) == REGISTER]
        if filled:
            drafts.save_draft(tx, draft.id, None, dict.fromkeys(filled), None)
    return domain.restarted(evidence)


def _prefill(tx: Transaction, draft: Draft, need: _Need, evidence: Evidence, content: Content) -> None:
    """Fill in empty answers, once. Everybody in the case reads answers, so an amount is never one of them."""
    if not need.fills or content.record is None or not reading.open_copy(tx, evidence, content):
        return
    values = {entry["name"]: entry["value"] for entry in content.record["fields"] if entry["format"] != "amount"}
    found = {name: values[source] for name, source in need.fills.items() if values.get(source)}
    invalid = errors_by_field(draft.form | found, tx.item(draft.item, draft.item_version))
    taken = {name: value for name, value in found.items() if name not in invalid and not draft.form.get(name)}
    if taken:
        drafts.save_draft(tx, draft.id, None, taken, None, sources=dict.fromkeys(taken, REGISTER))
    store.save(tx.session, replace(evidence, status=domain.USED))


def _is_silent(tx: Transaction, evidence: Evidence) -> bool:
    return evidence.status == domain.ASKED and evidence.due_at is not None and evidence.due_at <= tx.now


def _is_current(tx: Transaction, need: _Need, evidence: Evidence, content: Content) -> bool:
    """Since the consent, the form may name somebody else, and the document may stand for another record."""
    if content.record_type != need.document.rule.type or evidence.item != need.item:
        return False
    return domain.is_consented(evidence, tx.now) and fits(need.document.source, need.form, content)

"""Composes a result, and writes nothing. The officer's page and every decision use it, so both have the same rows."""

from __future__ import annotations

import uuid
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal
from typing import Any

from chassis.domain.name_comparison import is_same_name
from chassis.domain.responses.families import WITHOUT_APPROVAL
from chassis.domain.working_days import LOCAL
from chassis.util import readable_codes
from onehall.contracts.collection import COLLECTION_BY_EFFECT
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.item_result import GIVES_DOCUMENT, REPORT_TEXT
from services.cases.catalogue.licence_change import WHAT_CHANGES
from services.cases.catalogue.result_fields import VALID_UNTIL, select_amounts
from services.cases.city.cross_region.issuing_authority import name_on_results
from services.cases.core import store as cases
from services.cases.core.for_whom import store as for_whom_store
from services.cases.core.for_whom.domain import ConcernedPerson, ForWhom, Relation
from services.cases.core.grounds.domain import Grounds
from services.cases.core.holdings.scope import may_pay
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import store as attachments
from services.cases.documents.attachments.domain import CLEAN, RECEIVED
from services.cases.documents.results import (
    domain,
    holder,
    new_value_grounds,
    stated_details,
    store,
    succession,
    validity,
)
from services.cases.documents.results.certificate_replacement_rules import HeldCertificate
from services.cases.documents.results.domain import Content, HoldingCompany, Result
from services.cases.documents.results.edits import Edits
from services.cases.documents.results.licences import approval as licences
from services.cases.documents.results.licences.approval import Approval
from services.cases.documents.results.money_format import number_in
from services.cases.documents.results.particulars import Particulars, Received
from services.cases.documents.results.payee import Payee, find_payee
from services.cases.documents.results.payments import may_have_paid, states_amount
from services.cases.documents.results.plan import ResultPlan
from services.cases.documents.results.value_grounds import Issued
from services.cases.rules.case_number import filing_day
from services.cases.rules.workflow.case import Case


@dataclass(frozen=True, slots=True)
class Basis:
    """What a result is composed from. It is loaded once, although an approval composes with and without its edits."""

    found: cases.LoadedCase
    decision: str
    approval: Approval
    company: HoldingCompany | None
    answers: Mapping[str, Any]
    """With the company as it is today."""
    for_whom: ForWhom
    payee: Payee | None
    may_pay: bool
    compares_payments: bool
    """Whether an amount would be checked against earlier grants."""
    earlier: Sequence[tuple[Result, Content]]
    """The results of a reopened case."""
    held: Sequence[HeldCertificate]
    """The certificates that the new one may renew or replace, if the case has chosen none."""
    received: Received | None = None

    @property
    def case(self) -> Case:
        return self.found.case

    @property
    def item(self) -> ServiceItem:
        return self.approval.item

    @property
    def plan(self) -> ResultPlan:
        return self.approval.plan

    @property
    def last_approval(self) -> tuple[Result, Content] | None:
        return next((issued for issued in reversed(self.earlier) if issued[0].decision == "approved"), None)

    @property
    def follows_refusal(self) -> bool:
        return bool(self.earlier) and self.earlier[-1][0].decision == "refused"

    @property
    def is_answer(self) -> bool:
        return self.approval.effect == "answers"

    @property
    def is_change(self) -> bool:
        """Whether the result follows a licence, which may be on paper."""
        paper = self.approval.paper
        return (paper.effect if paper else self.approval.effect) in ("replaces", "renews")

    @property
    def describes_change(self) -> bool:
        """Whether the applicant has written what changes, which only an officer can turn into values."""
        return self.is_change and bool(self.answers.get(WHAT_CHANGES))


@dataclass(frozen=True, slots=True)
class Entries:
    """What the office adds. `newer` says what becomes of a certificate from a later application (`renewal.NEWER`)."""

    granted: Mapping[str, Any] = field(default_factory=dict)
    edits: Edits | None = None
    """None stands for `find_default_edits`."""
    note: str | None = None
    newer: str | None = None


@dataclass(frozen=True, slots=True)
class Draft:
    basis: Basis
    entries: Entries
    result: Result
    content: Content
    granted: Mapping[str, Any]
    """With the last day, whoever has named it."""
    own: Mapping[str, Any]
    """What the result would state without a predecessor."""
    position: succession.Position | None

    @property
    def pays(self) -> bool:
        """Whether the officer has entered an amount to pay. A licence's amount, such as a capital, is none."""
        basis = self.basis
        return (basis.may_pay or basis.compares_payments) and states_amount(basis.plan, self.content)

    @property
    def amounts(self) -> dict[str, Decimal]:
        """The amounts that the office has entered or computed, by their pointers in the approval."""
        amounts = {}
        if self.entries.edits and self.entries.edits.payment:
            amounts["/result/payment/amount"] = Decimal(self.entries.edits.payment.amount)
        for name in select_amounts(self.basis.plan.granted):
            if amount := number_in(self.entries.granted.get(name)):
                amounts[f"/granted/{name}"] = amount
        return amounts


def load_basis(tx: Transaction, found: cases.LoadedCase, approval: Approval, decision: str = "approved") -> Basis:
    case, item = found.case, approval.item
    company = holder.find_at_decision(tx, approval.plan, found, approval.licence)
    is_standalone = decision == "approved" and approval.licence is None
    answers = holder.restate(item, found.form, company) if company else found.form
    return Basis(
        found=found,
        decision=decision,
        approval=approval,
        company=company,
        answers=answers,
        for_whom=for_whom_store.decrypt(tx.ciphers.for_whom, case.number, found.for_whom),
        payee=find_payee(tx, item, found),
        may_pay=approval.effect == "pays" or (approval.effect is None and may_pay(tx.catalogue, item)),
        compares_payments=approval.effect not in WITHOUT_APPROVAL and may_have_paid(tx, item),
        earlier=store.list_of_case(tx.session, tx.ciphers.results, case.number) if case.reopened_at else (),
        held=succession.list_held(tx, approval.plan, case, answers, company) if is_standalone else (),
        received=_load_received(tx, item, case, answers) if approval.effect == "acknowledges" else None,
    )


def _load_received(tx: Transaction, item: ServiceItem, case: Case, answers: Mapping[str, Any]) -> Received:
    files = attachments.list_of_case(tx.session, tx.ciphers.files, case.number)
    uploaded = {file.document for file in files if file.status in (RECEIVED, CLEAN)}
    return Received(
        at=f"{case.submitted_at.astimezone(LOCAL):%Y-%m-%dT%H:%M}",
        uploads=[dict(document.name) for document in item.documents if document.code in uploaded],
        text=answers.get(REPORT_TEXT),
    )


def compose(tx: Transaction, basis: Basis, entries: Entries) -> Draft:
    """The result lacks only the numbers of a series and the office's file, which `issuance.save` adds."""
    item, approval, answers = basis.item, basis.approval, basis.answers
    declared = item.description.get("result", {})
    edits = entries.edits or Edits()
    granted = validity.Period(last=edits.valid_until).add_to(entries.granted)
    period = validity.find_period(basis.plan, answers, granted) if basis.decision == "approved" else validity.Period()
    granted = period.add_to(granted)
    result = _begin_result(tx, basis, granted, period)
    own = stated_details.add_other_texts(item.form.questions, domain.stated(declared, answers), answers)
    own |= domain.in_order(basis.plan.granted, {**approval.kept, **granted})
    content = Content(
        readable_codes.new(store.CODE_LENGTH),
        own,
        entries.note,
        schemas=licences.list_own_schemas(approval, own),
        annex=stated_details.select_annex(item, answers) if basis.plan.annex else [],
        person=holder.find_person(item, basis.case, answers) if basis.decision == "approved" else None,
        situation=stated_details.name_effect(item, answers) if result.form == domain.DECISION else {},
        collection=COLLECTION_BY_EFFECT.get(approval.effect),
        ended_licence=declared["name"] if approval.effect == "ends" else {},
    )
    position = None
    if approval.licence:
        result, content = licences.follow(tx, approval, result, content, {**answers, **granted})
    elif result.form == domain.CERTIFICATE:
        issued = Issued(result, content, item)
        position = succession.find_position(tx, basis.case, issued, basis.held, entries.newer)
        if VALID_UNTIL not in granted:
            last_day = succession.find_last_day(tx, issued, basis.plan.valid_months, basis.held, position)
            result = replace(result, valid_until=last_day)
    content = _apply_values(content, edits.values)
    if content.person and content.person == holder.find_beneficiary(content, item):
        content = replace(content, person="")
    content = replace(content, particulars=_select_particulars(basis, result, entries.edits))
    return Draft(basis, entries, result, content, granted, own, position)


def _begin_result(tx: Transaction, basis: Basis, granted: Mapping[str, Any], period: validity.Period) -> Result:
    case = basis.case
    plan = basis.plan
    is_granted = basis.decision == "approved"
    issued_on = filing_day(tx.now)
    # a department to which the case was delegated decides in the name of the competent one (Administrative Licensing
    # Law, article 24)
    department = case.handed_over(tx.places.successors).department
    return Result(
        id=str(uuid.uuid4()),
        number=case.number,
        serial=len(basis.earlier) + 1,
        paper=plan.document_type if is_granted else domain.REFUSAL,
        form=domain.CERTIFICATE if is_granted and plan.is_electronic else domain.DECISION,
        decision=basis.decision,
        holder=case.applicant,
        item=case.item,
        item_version=case.item_version,
        department=department,
        issued_at=tx.now,
        issued_on=issued_on,
        valid_until=domain.first_end(issued_on, plan.valid_months, granted) if is_granted else None,
        issuer_name=name_on_results(tx.places, tx.catalogue, basis.item, case.region, department),
        company=basis.company,
        valid_from=period.first,
        region=case.region,
    )


def _apply_values(content: Content, values: Mapping[str, Any]) -> Content:
    if not values:
        return content
    fields = {name: values.get(name, value) for name, value in content.fields.items()}
    fields = {name: value for name, value in fields.items() if value is not None}
    schemas = {name: schema for name, schema in content.schemas.items() if name in fields}
    return replace(content, fields=fields, schemas=schemas)


def find_default_edits(basis: Basis) -> Edits:
    """Return what a result states unless an officer changes it. A licence's line may restrict it, so it stays."""
    before = _get_inherited(basis)
    line = before.granted_line if basis.approval.effect in GIVES_DOCUMENT else None
    return Edits(granted_line=line, concerned=basis.for_whom.person or before.concerned)


def _get_inherited(basis: Basis) -> Particulars:
    licence = basis.approval.licence
    return (licence.content.particulars if licence else None) or Particulars()


def without_edits(tx: Transaction, draft: Draft) -> Draft:
    entries = Entries(edits=find_default_edits(draft.basis))
    return draft if draft.entries == entries else compose(tx, draft.basis, entries)


def _select_particulars(basis: Basis, result: Result, edits: Edits | None) -> Particulars:
    edits = edits or find_default_edits(basis)
    is_decision = result.form == domain.DECISION
    situation = stated_details.name_situation(basis.item, basis.answers) if is_decision else {}
    relation = _select_relation(basis, edits.concerned)
    particulars = Particulars(situation=situation, relation=relation, concerned=edits.concerned)
    if basis.decision != "approved":
        return particulars
    is_paid = basis.may_pay or is_decision or bool(select_amounts(basis.plan.granted))
    if basis.approval.effect in WITHOUT_APPROVAL:
        is_paid = False
    return replace(
        particulars,
        granted_line=edits.granted_line,
        payment=edits.payment,
        received=basis.received,
        account=basis.payee.account if basis.payee and is_paid else None,
        corrects=basis.last_approval[0].document_number if basis.last_approval else None,
    )


def _select_relation(basis: Basis, concerned: ConcernedPerson | None) -> Relation | None:
    """It becomes the title of the person concerned. The relation of somebody whom the officer has added is unknown:
    an orphan's dead father must not be printed as "Child or ward"."""
    for_whom = basis.for_whom
    if concerned and for_whom.has_other_in_form:
        return None
    inherited = _get_inherited(basis)
    relation = for_whom.relation or inherited.relation
    named = for_whom.person or inherited.concerned
    is_replaced = concerned and named and not is_same_name(concerned.name, named.name)
    if not is_replaced or relation in (None, Relation.SELF):
        return relation
    # Without a relation, a certificate would count as the applicant's own (`holder.is_for_concerned`). `ADULT` says
    # only that it is somebody else, and has the neutral title.
    return Relation.ADULT if basis.plan.form == domain.CERTIFICATE else None


def find_grounds(tx: Transaction, draft: Draft, grounds: Grounds) -> Grounds:
    """Add the ground of each value. An edited one equals no answer, so its ground is the office."""
    basis = draft.basis
    own = {name: value for name, value in {**basis.answers, **draft.own}.items() if name not in basis.approval.kept}
    predecessor = None
    if licence := basis.approval.licence:
        predecessor = Issued(licence.result, licence.content, tx.item(licence.result.item, licence.result.item_version))
    issued = Issued(draft.result, draft.content, basis.item)
    return new_value_grounds.add_values(grounds, basis.plan, issued, {**own, **draft.granted}, predecessor)

"""What an officer confirms before an approval. Only a missing visit forbids one: the rest a person must judge."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from chassis.util.timestamps import time_view
from onehall.contracts.actors import is_company
from onehall.contracts.approval_warnings import (
    DEREGISTERED,
    EMPLOYEE,
    FORM_MISSING,
    NEGATIVE,
    NOT_LISTED,
    NOT_PASSED,
    NOT_RECORDED,
    OTHER_PERSON,
    PERIOD_OVER,
    POINTER,
    PRINT_REASON,
    REASON,
    REPEAT,
    STATED_COMPANY,
    UNKNOWN_LIMIT,
    UNKNOWN_VALUE,
    UNREAD_FORM,
    UNVERIFIED,
)
from onehall.contracts.doubts.numbers import find_negative
from onehall.contracts.errors import Fault, InvalidInput
from services.cases.casework import earlier_cases, renewal_warnings
from services.cases.casework.offer_approval import claim_free_row, lacks_offer, list_name_warnings
from services.cases.casework.step_records.queries import list_not_passed
from services.cases.catalogue.applicant_facts import ID_NUMBER, MARK
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import store
from services.cases.core.duplicate_claims.queries import list_repeats
from services.cases.core.for_whom.domain import ForWhom, Relation
from services.cases.core.grounds.domain import Grounds, ListRow
from services.cases.core.grounds.warnings import list_kinds
from services.cases.core.handling import notes
from services.cases.core.holdings.scope import is_payment, may_pay
from services.cases.core.holdings.subject import load_subject
from services.cases.core.offers import store as offers
from services.cases.core.offers.matching import is_listed
from services.cases.core.parties import store as parties
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity.beneficiary import asks_for_handler, has_beneficiary
from services.cases.documents.applicant_identity.commands import lock_identity_status
from services.cases.documents.applicant_identity.requirement import is_required
from services.cases.documents.prefilling.store import load_differing
from services.cases.documents.requirements.confirming import has_unread_form, lacks_corrected_form, lacks_form
from services.cases.documents.results.composition import Draft
from services.cases.documents.results.drafts.licence_warnings import list_licence_warnings
from services.cases.documents.results.drafts.review import is_note
from services.cases.documents.results.granted_fields import list_unknown_limits, list_unknown_stated
from services.cases.documents.results.licences.choices import is_page
from services.cases.documents.results.validity import is_over_at_approval
from services.cases.rules.workflow.action_context import Details
from services.cases.rules.workflow.case import Case, Change


def require_confirmed(
    tx: Transaction, item: ServiceItem, change: Change, draft: Draft, sent: Details
) -> tuple[Change, Grounds]:
    """Return the approval with the confirmations that its history keeps, and its grounds. Raise `InvalidInput` with
    each warning that is not `confirmed`. API clients that send no list approve without any, unless a step was not
    passed, or the case lacks its row of a list or the form with its corrected answers."""
    approval, granted = draft.basis.approval, draft.entries.granted
    # released API clients send an item's own amount but no `result`, and must meet no new refusal
    pays = draft.pays and sent.result is not None
    not_passed = list_not_passed(tx, change.case, item.procedure)
    is_unlisted = lacks_offer(tx, change.case, item)
    if sent.confirmed is None and not (not_passed or is_unlisted or lacks_corrected_form(tx, item, change.case)):
        return change, _begin_grounds(tx, item, change.case)
    if change.before and item.procedure.step(change.before.step, change.before.status).in_person:
        raise InvalidInput([Fault(pointer="/action", rule="visitRecorded", value=True)])
    identity = list(_identity_warnings(tx, item, change.case, sent, pays=pays))
    company = list(_company_warnings(tx, change.case))
    limits = [f"{UNKNOWN_LIMIT}:{name}" for name in list_unknown_limits(tx, change.case, item, granted)]
    fields = item.description.get("result", {}).get("granted", {}).get("properties", {})
    negative = [f"{NEGATIVE}:{doubt.field}" for doubt in find_negative(fields, granted)]
    warnings = [*identity, *company, *limits, *negative, *_repeat_warnings(tx, item, change.case)]
    warnings += [f"{UNKNOWN_VALUE}:{name}" for name in list_unknown_stated(item, draft.basis.found.form)]
    earlier = earlier_cases.load_for_approval(tx, item, change.case, pays=pays)
    warnings += list_licence_warnings(tx, draft, earlier)
    warnings += renewal_warnings.list_warnings(tx, approval, change.case)
    # a concerned person must bring released API clients no new refusal
    if approval.holder_warning and not (draft.basis.for_whom.person and sent.result is None):
        warnings.append(approval.holder_warning)
    if not_passed:
        warnings.insert(0, NOT_PASSED)
    warnings += _form_warnings(tx, item, change.case)
    if is_over_at_approval(tx, item, change.case.number, granted):
        warnings.append(PERIOD_OVER)
    warnings += [NOT_LISTED] if is_unlisted else list_name_warnings(tx, change.case, item)
    warnings = [*earlier_cases.list_warnings(tx, change.case, draft.basis.found.form, earlier, warnings), *warnings]
    confirmed = list(sent.confirmed or ())
    if sent.result is not None:
        confirmed += filter(is_note, warnings)
    if unconfirmed := [warning for warning in warnings if warning not in confirmed]:
        raise InvalidInput([Fault(pointer=POINTER, rule="confirm", value=warning) for warning in unconfirmed])
    claim_free_row(tx, draft.basis.found)
    # applicants read the history and must not learn of other people's cases, so it keeps nothing about repeats
    details = dict(change.details)
    for warning in identity:
        details["other_person" if warning in (OTHER_PERSON, EMPLOYEE) else "unverified"] = "confirmed"
    grounds = replace(_begin_grounds(tx, item, change.case), warnings=list_kinds(warnings), steps_not_passed=not_passed)
    if company or not_passed:
        grounds = replace(grounds, printed_reason=_save_reason(tx, change.case, sent))
    if company:
        details["company"] = "confirmed"
    if limits:
        details["unknown_limit"] = "confirmed"
    return replace(change, details=details), grounds


def _save_reason(tx: Transaction, case: Case, sent: Details) -> str | None:
    """Save it as an internal note. Return it if the officer was told that the case file prints it."""
    if sent.confirmed_reason is None:
        raise InvalidInput([Fault(pointer=f"/{REASON}", rule="required", value=True)])
    notes.save_note(tx, case.number, sent.confirmed_reason)
    return sent.confirmed_reason if PRINT_REASON in (sent.confirmed or ()) else None


def _begin_grounds(tx: Transaction, item: ServiceItem, case: Case) -> Grounds:
    grounds = tx.automatic_grounds or Grounds()
    offer = offers.load_for_case(tx, case.number) if is_listed(tx.catalogue, item) else None
    if offer is None or offer.is_cancelled:
        return grounds
    row = ListRow(offer.list_id, offer.title, offer.line, offer.approved_by, time_view(offer.approved_at))
    return replace(grounds, list_row=row)


def _identity_warnings(tx: Transaction, item: ServiceItem, case: Case, sent: Details, *, pays: bool) -> Iterator[str]:
    """A city's whole backlog is not recorded, and officers who confirm every case stop reading. So that is a warning
    only where the service demands a verified identity."""
    status = lock_identity_status(tx, case)
    if status == "unverified":
        yield UNVERIFIED
    is_demanded = case.item in tx.catalogue and is_required(tx.catalogue, case.item, tx.verified_identity)
    if status == "not-recorded" and is_demanded:
        yield NOT_RECORDED
    if status == "verified" and is_demanded and _names_other_person(tx, item, case):
        yield EMPLOYEE if _names_employee(tx, item, case) else OTHER_PERSON
    # released API clients send no `result`, and must meet no new refusal
    elif (is_page(tx.actor) or sent.result is not None) and _pays_for_other(tx, item, case, has_amount=pays):
        yield EMPLOYEE if is_company(case.applicant) else OTHER_PERSON


def _pays_for_other(tx: Transaction, item: ServiceItem, case: Case, *, has_amount: bool) -> bool:
    """Return whether money is claimed for another living person. Under a mandate, the principal is the applicant."""
    if not (has_amount or may_pay(tx.catalogue, item)):
        return False
    subject = load_subject(tx, case.number)
    if not (has_amount or subject.for_whom.account or is_payment(tx.catalogue, item)):
        return False
    if subject.relation in (Relation.CHILD, Relation.ADULT, Relation.EMPLOYEE):
        return True
    if subject.for_whom == ForWhom() and not has_amount:
        # requests of releases up to 0.7 meet no new refusal
        return False
    if is_company(case.applicant):
        return subject.differs_from_account and not asks_for_handler(item)
    is_dead = subject.relation is Relation.DECEASED and subject.has_other_in_form
    return subject.differs_from_account and not is_dead


def _names_employee(tx: Transaction, item: ServiceItem, case: Case) -> bool:
    found = store.load_to_show(tx, case.number) if is_company(case.applicant) else None
    return found is not None and has_beneficiary(tx, item, found)


def _names_other_person(tx: Transaction, item: ServiceItem, case: Case) -> bool:
    """Only the ID number counts, because people change their names. A part of a joint case may ask for the applicant's
    number in another role, such as the mother's."""
    differing = load_differing(tx.session, case.joint or case.number, case.item)
    questions = filter(None, map(item.form.question, differing))
    return any(question.schema.get(MARK) == ID_NUMBER or question.kind == "id-number" for question in questions)


def _form_warnings(tx: Transaction, item: ServiceItem, case: Case) -> Iterator[str]:
    if lacks_form(tx, item, case):
        yield FORM_MISSING
    elif has_unread_form(tx, item, case):
        yield UNREAD_FORM


def _company_warnings(tx: Transaction, case: Case) -> Iterator[str]:
    company = parties.load_of_case(tx.session, case)
    if company is None:
        return
    if company.is_deregistered:
        yield DEREGISTERED
    if case.stated_company and company.is_outsider(case.applicant):
        yield STATED_COMPANY


def _repeat_warnings(tx: Transaction, item: ServiceItem, case: Case) -> Iterator[str]:
    """One person often applies twice for a good reason, such as a lost card. So the same ID number is a warning only
    where money is paid."""
    if not tx.catalogue.counts_once(case.item):
        return
    for repeat in list_repeats(tx, case, store.load_form(tx, case.number)):
        questions = [item.form.question(key) for key in repeat["answers"]]
        is_same_person = any(question and question.kind == "id-number" for question in questions)
        if is_payment(tx.catalogue, item) or not is_same_person:
            yield f"{REPEAT}:{repeat['number']}"

"""Saves keyed hashes of those whom the cases of services that pay or license are about, and backfills them."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from functools import partial
from typing import Any, Final

from chassis.db.database import Database, Session
from onehall.contracts.actors import is_company
from services.cases.catalogue.cache import VERSIONS
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.core.encryption import Ciphers
from services.cases.core.for_whom import store as for_whom_store
from services.cases.core.for_whom.domain import ConcernedPerson, ForWhom
from services.cases.core.form_index import FiledForm, FormIndex, Rule
from services.cases.core.holdings import domain, named_people, store
from services.cases.core.holdings.earlier_approvals import load_approved_subjects
from services.cases.core.holdings.questions import (
    list_company_questions,
    list_other_questions,
    list_own_questions,
    list_required_others,
)
from services.cases.core.holdings.scope import find_scope
from services.cases.core.holdings.subject import Subject
from services.cases.core.parties.stated_company import find_code
from services.cases.core.transaction import Transaction
from services.cases.rules import online_forms
from services.cases.rules.workflow.case import Case

_INDEX: Final = FormIndex("case_holders")
_TEXT_VERSION: Final = 5
"""Raise it whenever the same form gives other texts: older cases are then read again, and automatic approvals
pause meanwhile."""
_LICENCE_TEXT_VERSION: Final = 4
"""The same for services that compare no payments, so that they do not pause when only the texts of payments change."""


@dataclass(frozen=True, slots=True)
class FormNumbers:
    own: list[str]
    others: list[str]
    """Those of other people count only for payments: two relatives must not both be paid for one child."""
    credit_code: str | None


def read_numbers(catalogue: Catalogue, filed: ServiceItem, answers: Mapping[str, Any]) -> FormNumbers:
    """Read a form by its own version and by today's, because a question may have been renamed, or marked later."""
    versions = [filed, catalogue.get(filed.code)]
    own = [name for item in versions for name in list_own_questions(item)]
    others = []
    if find_scope(catalogue, filed.code).pays:
        others = [name for item in versions for name in list_other_questions(item) if name not in own]
    code = find_code(versions[0], answers) or find_code(versions[1], answers)
    return FormNumbers(domain.list_numbers(own, answers), domain.list_numbers(others, answers), code)


def hides_person(catalogue: Catalogue, filed: ServiceItem, answers: Mapping[str, Any], joint: str | None) -> bool:
    """Return whether only an uploaded blank has the number of somebody for whom a relative can be paid, too."""
    return bool(_list_hidden(catalogue, _find_asking_version(catalogue, filed), answers, joint))


def _may_hide_beneficiary(catalogue: Catalogue, filed: ServiceItem, form: FiledForm) -> bool:
    """This makes all later claims unknown, so an optional number does not count beside a typed required one."""
    item = _find_asking_version(catalogue, filed)
    hidden = _list_hidden(catalogue, item, form.answers, form.joint)
    if not hidden:
        return False
    required = list_required_others(item)
    if hidden & required:
        return True
    typed = required.intersection(form.answers)
    return not any(answer.key in typed and answer.is_required for answer in item.form.walk(form.answers))


def _find_asking_version(catalogue: Catalogue, filed: ServiceItem) -> ServiceItem:
    """Before a blank had questions, everybody uploaded it. Today's version then says what is on it."""
    return filed if list_other_questions(filed) else catalogue.get(filed.code)


def _list_hidden(catalogue: Catalogue, item: ServiceItem, answers: Mapping[str, Any], joint: str | None) -> set[str]:
    if not item.online_forms or not find_scope(catalogue, item.code).pays:
        return set()
    unread = online_forms.list_unread(item.form, answers, is_in_bundle=joint is not None)
    return unread.intersection(list_other_questions(item))


def list_paid_for(catalogue: Catalogue, subject: Subject, applicant: str) -> list[ConcernedPerson]:
    """Like `FormNumbers.others`, they count only where money may be paid."""
    scope = find_scope(catalogue, subject.item.code)
    return subject.list_named(applicant) if scope.compares_payments else []


def index_holder(
    tx: Transaction, case: Case, answers: Mapping[str, Any], for_whom: ForWhom | None = None, *, is_forced: bool = False
) -> None:
    """Index a new or corrected case. `for_whom` is loaded unless it is given. If the service is known neither to pay
    nor to license, only other people's numbers are hashed. If its effect is unknown, the case needs one of these,
    `for_whom` or `is_forced`."""
    scope = find_scope(tx.catalogue, case.item)
    if not scope.items:
        return
    if for_whom is None:
        for_whom = for_whom_store.load(tx.session, tx.ciphers.for_whom, case.number)
    may_be_paid = scope.is_unknown and (is_forced or for_whom != ForWhom())
    subject = Subject(tx.item(case.item, case.item_version), answers, for_whom)
    if scope.is_indexed or may_be_paid or named_people.list_numbers(subject):
        reopened = case.number if case.reopened_at else None
        form = FiledForm(case.item_version, case.applicant, answers, case.joint, for_whom, reopened)
        _INDEX.save(tx.session, tx.ciphers.answers, _make_rule(tx.catalogue, tx.ciphers, case.item), case.number, form)


def backfill_holders(
    database: Database,
    catalogue: Catalogue,
    ciphers: Ciphers,
    keys: Collection[str] | None = None,
    read: dict[str, str] | None = None,
) -> int:
    """A case may have no hashes, and a service may have begun to count (`FormIndex.backfill`)."""
    read = {} if read is None else read
    with database.transaction() as session:
        codes = store.list_items_with_cases(session, [item.code for item in catalogue.all()])
    count = _INDEX.backfill(database, ciphers, make_rules(catalogue, ciphers, codes), keys, read)
    for code in codes:
        scope = find_scope(catalogue, code)
        is_due = bool(keys) or (scope.is_unknown and code not in read)
        if is_due and not scope.is_indexed:
            count += _renew(database, ciphers, _make_rule(catalogue, ciphers, code), keys or ciphers.answers.ids)
            read[code] = ""
    return count


def _renew(database: Database, ciphers: Ciphers, rule: Rule, keys: Collection[str]) -> int:
    """The other services are not backfilled, but the hashes that they have must follow the key and the texts."""
    accepted = [f"{key}.{rule.version}" for key in keys]
    count, after = 0, ""
    while True:
        with database.transaction() as session:
            numbers = store.lock_outdated(session, rule.item.code, accepted, after)
            if not numbers:
                return count
            count += _INDEX.rehash(session, ciphers, rule, numbers)
        after = numbers[-1]


def make_rules(catalogue: Catalogue, ciphers: Ciphers, codes: Collection[str]) -> list[Rule]:
    return [_make_rule(catalogue, ciphers, code) for code in codes if find_scope(catalogue, code).is_indexed]


def _make_rule(catalogue: Catalogue, ciphers: Ciphers, code: str) -> Rule:
    item = catalogue.get(code)
    scope = find_scope(catalogue, code)
    others = sorted(list_other_questions(item)) if scope.pays else None
    on_blanks = sorted(online_forms.list_questions(item.form) & set(others)) if others else []
    required = sorted(list_required_others(item)) if on_blanks else []
    own, of_company = sorted(list_own_questions(item)), sorted(list_company_questions(item))
    text_version = _TEXT_VERSION if scope.compares_payments else _LICENCE_TEXT_VERSION
    read = json.dumps([text_version, own, others, of_company, on_blanks, required])
    version = hashlib.sha256(read.encode()).hexdigest()[:8]
    if not scope.is_indexed:
        # once the effect is known, the few cases with hashes must not look like a finished backfill
        version = f"unknown-{_TEXT_VERSION}"
    return Rule(item, version, partial(_list_texts, catalogue, ciphers, code), ciphers.for_whom)


def _list_texts(catalogue: Catalogue, ciphers: Ciphers, code: str, session: Session, form: FiledForm) -> list[str]:
    filed = VERSIONS.get(session, catalogue, code, form.item_version)
    subject = Subject(filed, form.answers, form.for_whom)
    scope = find_scope(catalogue, code)
    if not (scope.is_indexed or scope.is_unknown):
        return named_people.list_texts(subject)
    texts = _list_subject_texts(catalogue, subject, form.applicant)
    if form.reopened_case and scope.compares_payments:
        for approved in load_approved_subjects(session, ciphers, form.reopened_case, subject):
            for text in _list_subject_texts(catalogue, approved, form.applicant):
                if text not in texts:
                    texts.append(domain.make_previous_text(text))
    if _may_hide_beneficiary(catalogue, filed, form):
        texts.append(domain.make_unread_text(code))
    texts += named_people.list_texts(subject)
    return list(dict.fromkeys(texts))


def _list_subject_texts(catalogue: Catalogue, subject: Subject, applicant: str) -> list[str]:
    numbers = read_numbers(catalogue, subject.item, subject.answers)
    may_be_handler = is_company(applicant) and not subject.has_other_in_form
    make_own_text = domain.make_member_text if may_be_handler else domain.make_person_text
    texts = [*map(make_own_text, numbers.own), *map(domain.make_person_text, numbers.others)]
    for person in list_paid_for(catalogue, subject, applicant):
        number = domain.normalize_number(person.id_number)
        texts.append(domain.make_name_text(person.name, has_number=number is not None))
        if number:
            texts.append(domain.make_person_text(number))
    if numbers.credit_code:
        # a closed case may have no `stated_code`
        texts.append(domain.make_company_text(numbers.credit_code))
    texts += map(domain.make_mentioned_text, _list_mentioned(catalogue, subject))
    if subject.account and find_scope(catalogue, subject.item.code).compares_payments:
        texts.append(domain.make_bank_account_text(subject.account.number))
    return texts


def _list_mentioned(catalogue: Catalogue, subject: Subject) -> list[str]:
    """Return the ID numbers in a claim that count only against a case which names or lists that person."""
    scope = find_scope(catalogue, subject.item.code)
    if not scope.compares_payments:
        return []
    numbers = domain.list_row_numbers(subject.item.description, subject.answers)
    if scope.is_unknown:
        numbers += domain.list_numbers(list_other_questions(subject.item), subject.answers)
    return numbers

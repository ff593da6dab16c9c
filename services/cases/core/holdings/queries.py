"""Finds somebody's grants, refusals, revocations and open cases.

Anybody can type a number, so what is found counts only against an approval. These functions check no reader: whoever
shows a case to somebody must.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any, Final

from sqlalchemy import Row

from onehall.contracts.actors import is_company
from services.cases.core import form_index
from services.cases.core.for_whom.domain import ConcernedPerson, ForWhom
from services.cases.core.holdings import domain, index, named_people, store
from services.cases.core.holdings.domain import Holder, Holding, Holdings
from services.cases.core.holdings.earlier_approvals import load_approved_subjects
from services.cases.core.holdings.questions import names_employee
from services.cases.core.holdings.scope import find_scope, is_effect_proposed
from services.cases.core.holdings.subject import Subject
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case

MAX_RECENT: Final = 30
"""With more cases than this under one number or account, `Holdings` may be truncated."""


def find_holder(tx: Transaction, case: Case, subject: Subject, *, pays: bool = False) -> Holder:
    """Return whom a case is about: those whom it names, and its applicant. A company's costs a statement.

    `pays` says that the result states an amount or an account.
    """
    accounts = tuple(filter(None, (case.applicant, case.stated_company)))
    scope = find_scope(tx.catalogue, case.item)
    may_matter = pays or subject.for_whom != ForWhom() or is_effect_proposed(tx.catalogue, case.item)
    if not (scope.is_indexed or (scope.is_unknown and may_matter)):
        return Holder(accounts=(case.applicant,))
    item, answers = subject.item, subject.answers
    numbers = index.read_numbers(tx.catalogue, item, answers)
    own = numbers.own
    codes = [case.stated_code, numbers.credit_code]
    if is_company(case.applicant):
        company = store.load_of_company(tx.session, case)
        codes.append(company.credit_code)
        if not (subject.has_other_in_form or names_employee(item, company.differing or ())):
            own = []
    elif tx.account and tx.actor.subject == case.applicant:
        # an earlier form may have another of the applicant's documents, which only their own calls bring along
        own = list(dict.fromkeys([*own, *(number for _, number in tx.account.get("documents", ()))]))
    paid_for = index.list_paid_for(tx.catalogue, subject, case.applicant)
    approved_for: list[ConcernedPerson] = []
    if case.reopened_at and scope.compares_payments:
        for approved in load_approved_subjects(tx.session, tx.ciphers, case.number, subject):
            approved_for += approved.list_others()
    return Holder(
        id_numbers=(*own, *numbers.others, *domain.list_id_numbers(paid_for)),
        credit_codes=tuple(dict.fromkeys(filter(None, codes))),
        accounts=accounts,
        names_others=bool(numbers.others),
        hides_person=index.hides_person(tx.catalogue, item, answers, case.joint),
        paid_for=tuple(paid_for),
        concerned_numbers=tuple(domain.list_id_numbers(subject.list_others())),
        approved_for=tuple(approved_for),
        row_numbers=tuple(domain.list_row_numbers(item.description, answers)) if scope.compares_payments else (),
        bank_account=subject.account.number if subject.account else None,
    )


def lock_holder(tx: Transaction, holder: Holder, invoices: Iterable[str] = ()) -> None:
    """Wait for whoever is deciding for this holder, or about these invoices. This lock comes before those of offers
    and of certificates."""
    texts = [domain.make_person_text(number) for number in (*holder.id_numbers, *holder.row_numbers)]
    texts += map(domain.make_company_text, holder.credit_codes)
    texts += [f"invoice\0{invoice}" for invoice in invoices]
    texts += [domain.make_name_text(person.name, has_number=False) for person in holder.paid_for]
    hashes = {hashed for text in texts for hashed in tx.ciphers.answers.hashes(text)}
    form_index.lock_names(tx.session, hashes | {f"automatic {account}" for account in holder.accounts})


def load_for_case(
    tx: Transaction,
    case: Case,
    holder: Holder,
    *,
    probes_open: bool = True,
    may_truncate: bool = False,
    others_since: datetime | None = None,
) -> Holdings:
    """Return the holder's other cases of this benefit or family."""
    (found,) = load_holdings(
        tx, case.item, [holder], probes_open=probes_open, may_truncate=may_truncate, others_since=others_since
    )
    return replace(
        found,
        cases=tuple(other for other in found.cases if other.number != case.number),
        other_grants=tuple(other for other in found.other_grants if other.number != case.number),
    )


def load_holdings(
    tx: Transaction,
    item: str,
    holders: Sequence[Holder],
    *,
    probes_open: bool = True,
    may_truncate: bool = False,
    others_since: datetime | None = None,
) -> list[Holdings]:
    """Return each holder's cases of the item's benefit or family, with one statement however many they are.
    `others_since` asks for their `other_grants` since then."""
    scope = find_scope(tx.catalogue, item)
    rules = index.make_rules(tx.catalogue, tx.ciphers, scope.codes)
    keys = [_Keys(tx, holder) for holder in holders]
    if scope.compares_payments:
        for own, holder in zip(keys, holders, strict=True):
            own.add_indirect(tx, holder)
    unread = []
    if any(holder.names_others for holder in holders):
        unread = [hashed for code in scope.codes for hashed in tx.ciphers.answers.hashes(domain.make_unread_text(code))]
    # whether a member's case counts is known only once it is loaded
    of_members = [hashed for own in keys for hashed in own.of_member]
    hashes = [*of_members, *(hashed for own in keys for hashed in own.of_holder)]
    if others_since:
        hashes += [hashed for own in keys for hashed in own.of_bank_account]
    found = store.find(
        tx.session,
        scope.codes,
        _bind_keys(holders, hashes),
        limit=MAX_RECENT if may_truncate else None,
        unlimited=of_members,
        unread=unread,
        probe=form_index.bind_probe(tx.ciphers.answers, rules, probes_open=probes_open),
        others_since=others_since,
    )
    is_unread = found.has_unread_grant or any(holder.hides_person for holder in holders)
    is_complete = bool(scope.items) and not found.is_behind and not is_unread
    codes = set(scope.codes)
    by_key = _group_by_key(row for row in found.rows if row.item in codes)
    recent = {}
    if others_since:
        recent = _group_by_key(row for row in found.rows if row.granted_at and row.granted_at >= others_since)
    truncated = {key for key, rows in by_key.items() if may_truncate and len(rows) > MAX_RECENT}
    results = []
    for own in keys:
        cases = _collect(tx, own, by_key)
        is_truncated = not truncated.isdisjoint((*own.plain, *own.of_holder))
        others = _collect_others(tx, own, recent, cases) if recent else ()
        results.append(Holdings(cases, is_complete, is_truncated, others))
    return results


def _group_by_key(rows: Iterable[Row[Any]]) -> dict[str, list[Row[Any]]]:
    by_key = defaultdict(list)
    for row in rows:
        for key in row.found_by:
            by_key[key].append(row)
    return by_key


def list_case_numbers(tx: Transaction, holder: Holder, *, without_accounts: bool = False) -> set[str]:
    """Return all cases that truncated `Holdings` may lack, and also those of other services."""
    keys = _bind_keys([holder], _Keys(tx, holder).of_holder)
    return store.list_numbers(tx.session, keys, without_accounts=without_accounts)


def _bind_keys(holders: Sequence[Holder], hashes: Sequence[str]) -> store.Keys:
    accounts = {account for holder in holders for account in holder.accounts}
    codes = {code for holder in holders for code in holder.credit_codes}
    common = accounts.intersection(*(holder.accounts for holder in holders))
    return store.Keys(list(set(hashes)), list(accounts), list(codes), list(common))


def has_unnamed_grants(tx: Transaction, item: str) -> bool:
    """Return whether this benefit was granted without anybody saying for whom, so that a concerned person does not
    find that grant. One statement probes each item's first grant and its last 50."""
    return store.has_unnamed_grants(tx.session, find_scope(tx.catalogue, item).codes)


class _Keys:
    def __init__(self, tx: Transaction, holder: Holder) -> None:
        hashes = tx.ciphers.answers.hashes
        numbers = list(filter(None, map(domain.normalize_number, holder.id_numbers)))
        self.of_person = [hashed for number in numbers for hashed in hashes(domain.make_person_text(number))]
        concerned = map(domain.make_person_text, holder.concerned_numbers)
        self.of_concerned = [hashed for text in concerned for hashed in hashes(text)]
        self.of_member = [hashed for number in numbers for hashed in hashes(domain.make_member_text(number))]
        self.of_company = [hashed for code in holder.credit_codes for hashed in hashes(domain.make_company_text(code))]
        names = [text for person in holder.paid_for for text in domain.list_namesake_texts(person)]
        self.of_name = [hashed for text in names for hashed in hashes(text)]
        self.of_holder = [*self.of_person, *self.of_company, *self.of_name]
        self.plain = (*holder.accounts, *holder.credit_codes)
        self.indirect_numbers: list[str] = []
        self.indirect_names: list[str] = []
        self.of_rows: dict[str, str] = {}
        """The holder's `row_numbers`, by their hashes."""
        self.of_bank_account: list[str] = []
        self._number_texts = [
            *map(domain.make_person_text, numbers),
            *map(domain.make_company_text, holder.credit_codes),
        ]
        self._name_texts = names

    def add_indirect(self, tx: Transaction, holder: Holder) -> None:
        """Add the keys that count only for payments."""
        numbers = list(map(domain.make_mentioned_text, holder.concerned_numbers))
        numbers += map(domain.make_person_text, domain.list_id_numbers(holder.approved_for))
        for text in [*numbers, *map(domain.make_previous_text, [*self._number_texts, *numbers])]:
            self.indirect_numbers += tx.ciphers.answers.hashes(text)
        names = []
        for person in holder.approved_for:
            names += domain.list_namesake_texts(person)
        for text in [*names, *map(domain.make_previous_text, [*self._name_texts, *names])]:
            self.indirect_names += tx.ciphers.answers.hashes(text)
        for number in holder.row_numbers:
            listed = domain.make_mentioned_text(number)
            for text in (listed, domain.make_previous_text(listed), named_people.make_text(number)):
                self.of_rows |= dict.fromkeys(tx.ciphers.answers.hashes(text), number)
        if holder.bank_account:
            account = domain.make_bank_account_text(holder.bank_account)
            for text in (account, domain.make_previous_text(account)):
                self.of_bank_account += tx.ciphers.answers.hashes(text)
        self.of_holder += [*self.indirect_numbers, *self.indirect_names, *self.of_rows]


def _collect(tx: Transaction, keys: _Keys, by_key: Mapping[str, list[Row[Any]]]) -> tuple[Holding, ...]:
    def find(wanted: Sequence[str]) -> dict[str, Row[Any]]:
        rows = (row for key in wanted for row in by_key.get(key, ()))
        return {row.number: row for row in rows if row.is_open or row.granted_at or row.was_refused}

    named = find(keys.of_person)
    for number, row in find(keys.of_member).items():
        if names_employee(tx.item(row.item, row.item_version), row.differing or ()):
            named[number] = row
    namesakes = find(keys.of_name)
    found = find([*keys.plain, *keys.of_company]) | namesakes | named
    holdings = {number: _make_holding(row, number in named, number in namesakes) for number, row in found.items()}
    for number in find(keys.of_concerned).keys() & holdings.keys():
        holdings[number] = replace(holdings[number], is_by_concerned=True)
    by_number = find([*keys.indirect_numbers, *keys.of_rows])
    by_name = find(keys.indirect_names)
    for number, row in (by_name | by_number).items():
        if row.granted_at and number not in holdings:
            holding = _make_holding(row, number in by_number, number in by_name)
            # its payment counts, but what has become of the case since is about somebody else
            holdings[number] = replace(holding, is_indirect=True, is_open=False, was_refused=False, was_revoked=False)
    return tuple(_set_keys(holdings[number], keys) for number in sorted(holdings, reverse=True))


def _set_keys(holding: Holding, keys: _Keys) -> Holding:
    """Tell rows and the bank account from the keys that say whom a case is about."""
    rows = holding.found_by & keys.of_rows.keys()
    accounts = holding.found_by.intersection(keys.of_bank_account)
    if not (rows or accounts):
        return holding
    return replace(
        holding,
        found_by=holding.found_by - rows - accounts,
        shared_rows=frozenset(keys.of_rows[key] for key in rows),
        is_by_bank_account=bool(accounts),
    )


def _collect_others(
    tx: Transaction, keys: _Keys, recent: Mapping[str, list[Row[Any]]], known: Sequence[Holding]
) -> tuple[Holding, ...]:
    grants = {}
    for key in keys.of_bank_account:
        for row in recent.get(key, ()):
            grants[row.number] = _set_keys(_make_holding(row, is_by_id_number=False, is_by_name=False), keys)
    grants |= {grant.number: grant for grant in _collect(tx, keys, recent)}
    numbers = grants.keys() - {holding.number for holding in known}
    return tuple(grants[number] for number in sorted(numbers, reverse=True))


def _make_holding(row: Row[Any], is_by_id_number: bool, is_by_name: bool) -> Holding:
    return Holding(
        number=row.number,
        item=row.item,
        item_version=row.item_version,
        applicant=row.applicant,
        is_open=row.is_open,
        granted_at=row.granted_at,
        was_refused=row.was_refused or row.was_revoked,
        was_revoked=row.was_revoked,
        offer_list=row.offer_list,
        is_by_id_number=is_by_id_number,
        found_by=frozenset(row.found_by),
        is_by_name=is_by_name,
    )

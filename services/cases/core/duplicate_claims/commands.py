"""Saves keyed hashes of the answers that count only once, with each filing and correction, and backfills them for older
cases."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from functools import lru_cache, partial
from typing import Any, Final

from chassis.db.database import Database, Session
from services.cases.catalogue.cache import VERSIONS
from services.cases.catalogue.counted_questions import list_counting_rules
from services.cases.catalogue.district_selection import with_withdrawn
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.core.duplicate_claims import domain
from services.cases.core.duplicate_claims.queries import list_same_invoices
from services.cases.core.encryption import Ciphers
from services.cases.core.form_index import FiledForm, FormIndex, Rule
from services.cases.core.holdings.earlier_approvals import load_approved_subjects
from services.cases.core.holdings.scope import find_once_per, find_scope
from services.cases.core.holdings.subject import Subject
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case

_INDEX: Final = FormIndex("counted_answers")


def index_answers(tx: Transaction, case: Case, answers: Mapping[str, Any]) -> None:
    """Save the answers of a new or corrected case that count only once. This costs nothing if the item names none."""
    if tx.catalogue.counts_once(case.item):
        # the published version says which answers count only once, even if the case was filed with an older one
        rule = _make_rule(tx.catalogue, tx.ciphers, tx.catalogue.get(case.item))
        reopened = case.number if case.reopened_at else None
        form = FiledForm(case.item_version, case.applicant, answers, case.joint, reopened_case=reopened)
        _INDEX.save(tx.session, tx.ciphers.answers, rule, case.number, form)


def backfill_hashes(
    database: Database,
    catalogue: Catalogue,
    ciphers: Ciphers,
    keys: Collection[str] | None = None,
    read: dict[str, str] | None = None,
) -> int:
    """A case may have no hashes, and an item may name other answers than before (`FormIndex.backfill`)."""
    rules = [_make_rule(catalogue, ciphers, item) for item in catalogue.all() if item.counts_once]
    return _INDEX.backfill(database, ciphers, rules, keys, read)


def is_backfill_behind(tx: Transaction, code: str) -> bool:
    """Return whether a case that could have the same answers as one of this item has no hashes yet."""
    shared = _list_shared(tx.catalogue.get(code))
    items = {item for item in with_withdrawn(tx.catalogue, code) if item.counts_once}
    if shared:
        items.update(item for item in tx.catalogue.all() if item.counts_once and shared & _list_shared(item))
    items.update(list_same_invoices(tx.catalogue, code))
    rules = [_make_rule(tx.catalogue, tx.ciphers, item) for item in items]
    return _INDEX.is_behind(tx.session, tx.ciphers.answers, rules)


def _list_shared(item: ServiceItem) -> set[str]:
    return {rule["shared_as"] for rule in list_counting_rules(item.description) if "shared_as" in rule}


def _make_rule(catalogue: Catalogue, ciphers: Ciphers, item: ServiceItem) -> Rule:
    version = _hash_rule(item)
    if not find_scope(catalogue, item.code).compares_payments:
        return Rule(item, version, lambda _, form: _list_texts(item, form.answers))
    if find_once_per(catalogue, item.code) == "invoice":
        version += "-invoice"
    return Rule(item, f"{version}-paid", partial(_list_claimed_texts, catalogue, ciphers, item))


@lru_cache(maxsize=100)
def _hash_rule(item: ServiceItem) -> str:
    return domain.rule_of(item.description)


def _list_texts(item: ServiceItem, answers: Mapping[str, Any]) -> list[str]:
    texts = []
    for counted in domain.counted_in(item.description, answers):
        texts += counted.list_stored_texts()
    return texts


def _list_claimed_texts(
    catalogue: Catalogue, ciphers: Ciphers, item: ServiceItem, session: Session, form: FiledForm
) -> list[str]:
    """An approved invoice still counts if a correction has removed it, or if an editor has replaced its question."""
    subjects = [Subject(item, form.answers)]
    if form.reopened_case:
        subjects += load_approved_subjects(session, ciphers, form.reopened_case, subjects[0])
    texts = []
    for subject in subjects:
        texts += _list_texts(item, subject.answers)
        if form.item_version != item.version and find_once_per(catalogue, item.code) == "invoice":
            filed = VERSIONS.get(session, catalogue, item.code, form.item_version)
            counted = domain.counted_in(filed.description, subject.answers)
            series = domain.list_invoice_series(item.description)
            for invoice in domain.restate_invoices(counted, series):
                texts += invoice.list_stored_texts()
    return list(dict.fromkeys(texts))

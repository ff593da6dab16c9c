"""Keeps evidence only as long as it matches the form: a document that was found by other answers may be somebody
else's."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from chassis.domain.name_comparison import is_same_name
from onehall.contracts.errors import ActionNotAllowed
from onehall.contracts.questions.conditional_documents import QUESTION as SITUATION
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import store as cases
from services.cases.core.holdings.subject import load_subject
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence import domain, store
from services.cases.documents.evidence.domain import Content, Evidence, Source
from services.cases.documents.evidence.form_comparison import save_check
from services.cases.documents.evidence.record_documents import list_record_documents
from services.cases.documents.evidence.source_lookup import sources_of
from services.cases.documents.evidence.source_requests_and_history import take_back
from services.cases.rules.workflow.case import Case

ANSWERS_CHANGED: Final = "answers-changed"
"""The reason why a consent has ended: the form has other answers than those by which the source was to search."""


def fits(source: Source, form: Mapping[str, Any], content: Content) -> bool:
    """Return whether the document was found by the answers that the form has now.

    An answer still fits if only its spelling differs, or if it was corrected to the value in the document, such as a
    misspelt name. A linked document fits unless the form names another holder, or a situation in which it is
    somebody else's.
    """
    if source.own_in and form.get(SITUATION) not in source.own_in:
        return False
    if source.is_linked:
        named = {key: str(form[field]) for key, field in source.holder_fields.items() if form.get(field)}
        return all(is_one(named[key], value) for key, value in content.keys.items() if key in named)
    search_keys, fields = source.keys_in(form), content.fields
    return search_keys.keys() == content.keys.keys() and all(
        is_one(value, content.keys[key]) or (key in fields and is_one(value, str(fields[key])))
        for key, value in search_keys.items()
    )


def is_one(value: str, other: str) -> bool:
    """Return whether two values are equal as search keys, even if they are spelled differently."""
    return is_same_name(value, other)


def is_outdated(source: Source | None, form: Mapping[str, Any], content: Content) -> bool:
    """Return whether the source was asked with search keys that differ from the form's current answers.

    Return False if the evidence has no content or its content is lost, because the keys are unknown then.
    """
    return source is not None and bool(content.keys) and not fits(source, form, content)


def require_fitting(act: str, source: Source | None, form: Mapping[str, Any], content: Content) -> None:
    """Raise `ActionNotAllowed` for evidence that was found by other answers, which a reopened case may have."""
    if is_outdated(source, form, content):
        raise ActionNotAllowed(act, "changed")


def follow_form(tx: Transaction, item: ServiceItem, case: Case, form: Mapping[str, Any]) -> dict[str, str]:
    """Do what follows from a corrected `form` that is about to be saved: end the evidence that was found by other
    answers, and compare the rest with the form.

    Return the documents whose consent has ended by this, each with the reason. The case must be locked.
    """
    sources, ended, previous_form = sources_of(item.description, tx.catalogue), {}, None
    sources |= {code: document.source for code, document in list_record_documents(item.description).items()}
    for evidence, content in store.list_of_case(tx.session, tx.ciphers.evidence, case.number) if sources else ():
        source = sources.get(evidence.document)
        is_over = is_outdated(source, form, content)
        if source and not content.keys and evidence.asks > evidence.asks_before:
            # what was found is deleted already, but the source has not been asked by the new answers yet
            previous_form = cases.load_form(tx, case.number) if previous_form is None else previous_form
            is_over = not fits(source, form, Content(source.keys_in(previous_form)))
        if is_over:
            end(tx, case, evidence)
            if evidence.status in (*domain.FETCHED, domain.OVERDUE):
                ended[evidence.document] = ANSWERS_CHANGED
        elif evidence.status == domain.USED:
            save_check(tx, item.description, form, evidence, content, None)
    return ended


def follow_person(tx: Transaction, item: ServiceItem, case: Case) -> dict[str, str]:
    """End the applicant's records if the corrected case is for somebody else. Return what `follow_form` returns."""
    records = list_record_documents(item.description)
    if not records or not load_subject(tx, case.number).is_for_other:
        return {}
    ended = {}
    for evidence in store.list_states(tx.session, case.number):
        if evidence.document in records and evidence.status in domain.FETCHED:
            end(tx, case, evidence)
            ended[evidence.document] = ANSWERS_CHANGED
    return ended


def end(tx: Transaction, case: Case, evidence: Evidence, reason: str = ANSWERS_CHANGED) -> Evidence:
    """End the consent and delete what was found. The applicant can consent again, and the source then searches by the
    answers of today."""
    store.end_consent(tx.session, evidence.id, reason, tx.now)
    store.save_content(tx.session, tx.ciphers.evidence, evidence.id, None)
    restarted = take_back(tx, case, evidence, domain.restarted(evidence), tx.actor)
    store.save(tx.session, restarted)
    return restarted

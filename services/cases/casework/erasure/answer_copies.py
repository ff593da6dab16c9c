"""Lists the answers of an ended case, also those that corrections have replaced, and erases one with all its copies."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from chassis.domain.responses.erasures import ErasurePlace
from chassis.util.timestamps import time_view
from services.cases.casework.erasure.placeholders import (
    erase_equal,
    erase_in_evidence,
    erase_in_person,
    erase_value,
    list_person_texts,
)
from services.cases.casework.erasure.protection import Protection, Value, list_values
from services.cases.casework.erasure.text_copies import Copy
from services.cases.catalogue.result_fields import known_in
from services.cases.core import contact_details
from services.cases.core import store as cases
from services.cases.core.duplicate_claims.commands import index_answers
from services.cases.core.for_whom import store as for_whom_store
from services.cases.core.for_whom.domain import ConcernedPerson
from services.cases.core.form_versions import store as form_versions
from services.cases.core.form_versions.store import Forms
from services.cases.core.forms import store as form_store
from services.cases.core.holdings.erasure import reindex_erased
from services.cases.core.transaction import Transaction
from services.cases.documents.confirmations import store as confirmations
from services.cases.documents.confirmations.record import hash_answers
from services.cases.documents.evidence import store as evidence_store
from services.cases.documents.notices import erasure as notices
from services.cases.documents.results import erasure as result_erasure
from services.cases.rules.workflow.case import Case


def list_forms(tx: Transaction, case: Case) -> list[Mapping[str, Any]]:
    """Return every form that the case has had, the oldest first. An unreadable one is left out."""
    forms: list[Mapping[str, Any]] = []
    for correction in _load_corrections(tx, case).values():
        forms += [correction.before, correction.after]
    return [*forms, *cases.load_readable_forms(tx, [case.number]).values()]


def list_answers(tx: Transaction, case: Case, protection: Protection, in_force: Collection[str]) -> Iterator[Copy]:
    """`in_force` are the texts of a valid approval. Renewals and changes compare these with the form."""
    schemas = known_in(protection.versions[0].description)
    seen = set()
    for index, form in enumerate(list_forms(tx, case)):
        for value in list_values(form):
            if (value.path, value.text) in seen or value.text in in_force or protection.keeps_answer(value):
                continue
            seen.add((value.path, value.text))
            place = _make_place(case, "answer")
            place["field"] = value.path
            place["title"] = dict((value.find_schema(schemas) or {}).get("x-title", {}))
            # a later correction adds forms at the end, so the key of a request never comes to mean another text
            row_id = f"{index}.{value.key}"
            yield Copy(row_id, case.submitted_at, place, (value.text,), partial(_erase_answer, tx, case, value))


def list_people(tx: Transaction, case: Case, protection: Protection, in_force: Collection[str]) -> Iterator[Copy]:
    """List the names and ID numbers of those who are named beside the form."""
    if protection.is_paid:
        return
    seen = set(in_force)
    for key, person in _load_people(tx, case).items():
        for name, text in list_person_texts(person).items():
            if text not in seen:
                seen.add(text)
                erase = partial(_erase_person, tx, case, text)
                yield Copy(f"{key}.{name}", case.submitted_at, _make_place(case, "person"), (text,), erase)


def _load_people(tx: Transaction, case: Case) -> dict[str, ConcernedPerson | None]:
    """Return everybody who was ever named, by a key that later corrections do not change."""
    people: list[ConcernedPerson | None] = []
    for correction in _load_corrections(tx, case).values():
        if correction.for_whom_before is not None:
            people += [_read_person(correction.for_whom_before), _read_person(correction.for_whom_after)]
    stored = for_whom_store.load(tx.session, tx.ciphers.for_whom, case.number)
    by_key = {str(index): person for index, person in enumerate([*people, stored.person])}
    # each approval of a reopened case may name somebody else
    by_key[f"officer-{time_view(case.reopened_at) or 0}"] = stored.officers_person
    return by_key


def _read_person(for_whom: Mapping[str, Any] | None) -> ConcernedPerson | None:
    if for_whom and "person" in for_whom:
        return ConcernedPerson(**for_whom["person"])
    return None


def _make_place(case: Case, kind: str) -> ErasurePlace:
    return ErasurePlace(kind=kind, at=time_view(case.submitted_at), is_internal=False)


def _load_corrections(tx: Transaction, case: Case) -> dict[str, Forms]:
    return form_versions.load_readable(tx.session, tx.ciphers.form_versions, case.number, case.joint, case.item)


def _erase_answer(tx: Transaction, case: Case, value: Value) -> None:
    digests = {hash_answers(case, form): hash_answers(case, erase_value(form, value)) for form in list_forms(tx, case)}
    confirmations.replace_digests(tx, case.number, digests)
    for row_id, forms in _load_corrections(tx, case).items():
        erased = forms._replace(before=erase_value(forms.before, value), after=erase_value(forms.after, value))
        form_versions.rewrite(tx.session, tx.ciphers.form_versions, row_id, erased)
    for form in cases.load_readable_forms(tx, [case.number]).values():
        cases.save_form(tx, case.number, erase_value(form, value))
    _erase_derived(tx, case, value.text)


def _erase_person(tx: Transaction, case: Case, text: str) -> None:
    for row_id, forms in _load_corrections(tx, case).items():
        for view in (forms.for_whom_before, forms.for_whom_after):
            if view and "person" in view:
                view["person"] = erase_equal(view["person"], text)
        form_versions.rewrite(tx.session, tx.ciphers.form_versions, row_id, forms)
    stored = for_whom_store.load(tx.session, tx.ciphers.for_whom, case.number)
    erased = replace(
        stored,
        person=erase_in_person(stored.person, text),
        officers_person=erase_in_person(stored.officers_person, text),
    )
    if erased != stored:
        for_whom_store.save(tx.session, tx.ciphers.for_whom, case.number, erased)
    _erase_derived(tx, case, text)


def _erase_derived(tx: Transaction, case: Case, text: str) -> None:
    """Erase what was copied or hashed from the application."""
    for form in cases.load_readable_forms(tx, [case.number]).values():
        index_answers(tx, case, form)
        reindex_erased(tx, case, form)
    form_store.forget_request(tx.session, case.number)
    result_erasure.clear_value_hashes(tx.session, case.number)
    notices.erase_name(tx, case.number, text)
    contact_details.erase(tx, case.number, text)
    for evidence, content in evidence_store.list_of_case(tx.session, tx.ciphers.evidence, case.number):
        erased = erase_in_evidence(content, text)
        if erased != content:
            evidence_store.save_content(tx.session, tx.ciphers.evidence, evidence.id, erased)

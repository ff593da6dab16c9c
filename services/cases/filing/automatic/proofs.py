"""Loads what the account, documents and certificates prove about a new case."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.record_rules import list_rules
from services.cases.core import origins
from services.cases.core.grounds.domain import DocumentProof, Ground, Source
from services.cases.core.holdings.domain import Holder
from services.cases.core.holdings.queries import load_holdings
from services.cases.core.holdings.scope import find_scope
from services.cases.core.holdings.subject import Subject
from services.cases.core.renewal_period import is_renewable
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity.account_comparison import find_matches, list_comparable
from services.cases.documents.attachments.domain import CLEAN, COUNTED, Attachment
from services.cases.documents.evidence import listed_documents
from services.cases.documents.evidence import store as evidence_store
from services.cases.documents.evidence.domain import CERTIFICATE, USED, Content, Evidence, is_good
from services.cases.documents.evidence.form_comparison import compare_document
from services.cases.documents.evidence.source_lookup import sources_of
from services.cases.documents.prefilling.form_fill import list_payment_questions
from services.cases.documents.requirements import loaders
from services.cases.documents.requirements.ways import Facts
from services.cases.documents.results.payee import is_half_replaced
from services.cases.documents.results.queries import list_proved_fields
from services.cases.filing.automatic.requirements import Proofs, list_proofs
from services.cases.filing.eligibility.domain import LACKS, certificate_types_of
from services.cases.filing.eligibility.own_certificates import iterate_own_certificates
from services.cases.rules.answer_validation import DOCUMENT
from services.cases.rules.case_number import filing_day
from services.cases.rules.evidence_comparison import DocumentComparison, Outcome
from services.cases.rules.workflow.case import Case


def load_proofs(tx: Transaction, case: Case, subject: Subject, filed: Facts) -> Proofs:
    """`filed` is what the filing has said about the documents."""
    item, form = subject.item, subject.answers
    checklist = loaders.load_for_new_case(
        tx, loaders.Application(case.number, case.applicant, item.description, form, filed)
    )
    proofs = list_proofs(checklist, item, tx.catalogue)
    documents = dict(proofs.documents)
    confirmed = list_confirmed_answers(tx, item, form)
    answers = dict.fromkeys(sorted(confirmed | _list_document_kinds(item, confirmed)), Ground(Source.ACCOUNT))
    differing = set()
    uncompared = set()
    fetched = _load_evidence(tx, case, item)
    for code, comparison in _compare_evidence(tx, fetched, item, form):
        if comparison.outcome is Outcome.SAME:
            documents[code] = DocumentProof.FETCHED
            for compared in comparison.fields:
                answers.setdefault(compared.field, Ground(Source.DOCUMENT, code))
        elif comparison.outcome is Outcome.DIFFERS:
            differing.add(code)
        else:
            uncompared.add(code)
    return replace(
        proofs,
        documents=documents,
        differing=differing,
        uncompared=uncompared,
        disputed={evidence.document for evidence, content in fetched if content.objection},
        uploads=_list_uploads(checklist.facts.files),
        answers=answers,
        certificates=_load_certificates(tx, case, item),
        is_account_mixed=_is_account_mixed(tx, case, item),
        bank_account=subject.for_whom.account,
    )


def _is_account_mixed(tx: Transaction, case: Case, item: ServiceItem) -> bool:
    return len(list_payment_questions(item)) > 1 and is_half_replaced(item, origins.load(tx.session, case.number))


def list_confirmed_answers(tx: Transaction, item: ServiceItem, form: Mapping[str, Any]) -> set[str]:
    """Return the questions whose answers equal the account's. Whether that is verified is a check of its own."""
    schema = item.description["form"]
    if tx.account is None:
        return set()
    account = {**tx.account, "verification": True, "is_name_confirmed": bool(tx.account.get("name"))}
    matches = find_matches(schema, form, account)
    return {name for name, fact, answer in list_comparable(schema, form) if [fact, answer] in matches}


def _list_document_kinds(item: ServiceItem, confirmed: set[str]) -> set[str]:
    """Return the questions for the kinds of confirmed numbers. The form is refused if a number is of another kind."""
    questions = item.description["form"]["properties"]
    return {questions[name][DOCUMENT] for name in confirmed if DOCUMENT in questions[name]}


def _load_evidence(tx: Transaction, case: Case, item: ServiceItem) -> list[tuple[Evidence, Content]]:
    if not sources_of(item.description, tx.catalogue) and not list_rules(item.description):
        return []
    return evidence_store.list_of_case(tx.session, tx.ciphers.evidence, case.number)


def _compare_evidence(
    tx: Transaction, fetched: Sequence[tuple[Evidence, Content]], item: ServiceItem, form: Mapping[str, Any]
) -> Iterator[tuple[str, DocumentComparison]]:
    """Yield the documents that have arrived, that the applicant uses, and that are still valid."""
    if not fetched:
        return
    certificates = [found.origin_id for found, _ in fetched if found.origin == CERTIFICATE and found.origin_id]
    proved = list_proved_fields(tx, certificates)
    for evidence, content in fetched:
        if content.record_type:
            # no rule judges what a record says, such as a frozen account, so an officer reads it
            yield evidence.document, DocumentComparison()
        fields = listed_documents.reveal(content).fields
        if evidence.origin == CERTIFICATE:
            # stored evidence may also have what the certificate's holder had only stated
            fields = {name: fields[name] for name in proved.get(evidence.origin_id or "", ()) if name in fields}
        if evidence.status == USED and is_good(evidence, filing_day(tx.now)) and fields:
            usable = replace(content, fields=fields)
            comparison = compare_document(item.description, form, evidence, usable, tx.catalogue)
            if content.is_from_list:
                comparison = listed_documents.discount_holder_only(comparison)
            yield evidence.document, comparison


def _list_uploads(files: Sequence[Attachment]) -> dict[str, bool]:
    uploads: dict[str, bool] = {}
    for file in files:
        if file.status in COUNTED:
            uploads[file.document] = uploads.get(file.document, True) and file.status == CLEAN
    return uploads


def _load_certificates(tx: Transaction, case: Case, item: ServiceItem) -> dict[str, bool]:
    """A certificate that this application renews does not break the condition that one has none. A type is left out
    if that is unknown."""
    conditions = item.description.get("conditions", ())
    declared = item.description.get("result", {})
    held = {}
    for code in certificate_types_of(conditions):
        own = iterate_own_certificates(tx, code, tx.account or {})
        must_lack = any(condition.get(LACKS) == code for condition in conditions)
        if must_lack and code == declared.get("code"):
            own = (result for result in own if not is_renewable(tx, result.term))
        is_held = any(own)
        if is_held or not must_lack or _has_none_elsewhere(tx, case, code):
            held[code] = is_held
    return held


def _has_none_elsewhere(tx: Transaction, case: Case, certificate_type: str) -> bool:
    """A closed account, a relative or an employer may have got the applicant's certificate."""
    issuer = tx.catalogue.issuer_of(certificate_type)
    if issuer is None or tx.account is None or not find_scope(tx.catalogue, issuer.code).is_indexed:
        return False
    if company := tx.account.get("company"):
        holder = Holder(credit_codes=(company["credit_code"],))
    else:
        holder = Holder(id_numbers=tuple(number for _, number in tx.account.get("documents", ())))
    (found,) = load_holdings(tx, issuer.code, [holder])
    return found.is_complete and all(grant.applicant == case.applicant for grant in found.grants)

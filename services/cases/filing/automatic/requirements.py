"""What an application itself must prove. Filings and the review's rehearsal share these checks, which use no clock and
no database."""

from __future__ import annotations

from collections.abc import Mapping, Set
from dataclasses import dataclass, field
from datetime import date
from typing import Any, Final

from chassis.domain.for_whom import list_account_doubts
from onehall.contracts.doubts import find_doubts
from onehall.contracts.questions import ApplicableDocument, Document, held_licence
from onehall.contracts.questions.conditional_documents import QUESTION as SITUATION
from services.cases.catalogue.applicant_facts import COMPANY_NAME, CREDIT_CODE, find_answer
from services.cases.catalogue.automatic_approval import Automatic
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.item_result import REPORT_TEXT
from services.cases.catalogue.licence_change import WHAT_CHANGES
from services.cases.catalogue.no_situation import NO_SITUATION_CODE
from services.cases.catalogue.result_fields import list_decisive
from services.cases.catalogue.validation.automatic_rules import (
    is_provable,
    list_paid_answers,
    list_unprovable,
    means_none_of_these,
)
from services.cases.core.for_whom.domain import BankAccount
from services.cases.core.grounds.domain import Check, DocumentProof, Ground
from services.cases.documents.requirements.checklist import Checklist
from services.cases.documents.requirements.ways import Category
from services.cases.filing.automatic.verdict import NOTHING_TO_CHECK, PASSED, Verdict, fail, require_all
from services.cases.filing.eligibility.domain import certificate_types_of, condition_fields, unmet_conditions
from services.cases.rules import online_forms, validation

_REMARK: Final = "remark"
_NO_REMARK: Final = ("", "无", "無")
_PROOFS: Final = {
    Category.WAIVED: DocumentProof.WAIVED,
    Category.GENERATED: DocumentProof.GENERATED,
    Category.SEEN: DocumentProof.SEEN,
}


@dataclass(frozen=True, slots=True)
class Proofs:
    """What is known about an application. Whatever is left out counts against it."""

    is_company: bool = False
    documents: Mapping[str, DocumentProof] = field(default_factory=dict)
    differing: Set[str] = frozenset()
    """Fetched, and different from the form."""
    uncompared: Set[str] = frozenset()
    """Fetched, but not known to agree with the form."""
    disputed: Set[str] = frozenset()
    """The applicant has objected to what was fetched, whatever they have provided since."""
    uploads: Mapping[str, bool] = field(default_factory=dict)
    """Whether all files of a document have passed the file check."""
    only_seen: Set[str] = frozenset()
    """Shown to a clerk, but of no known type, so that an officer has to judge what it says."""
    confirmed: Set[str] = frozenset()
    """Forms that were filled in online. Typed answers prove no more than an upload."""
    declared: Set[str] = frozenset()
    absent: Set[str] = frozenset()
    answers: Mapping[str, Ground] = field(default_factory=dict)
    """The questions whose answers the account or a document confirms."""
    certificates: Mapping[str, bool] = field(default_factory=dict)
    """Whether the applicant holds a certificate, by its type."""
    is_account_mixed: bool = False
    """Whether the bank may be that of another account than the number."""
    bank_account: BankAccount | None = None
    """The one that is named beside the form."""


def list_proofs(checklist: Checklist, item: ServiceItem, catalogue: Catalogue) -> Proofs:
    """Provided is not proven: only ways that say so count. The caller compares what was fetched."""
    lines = checklist.lines
    unprovable = {document.code for document in list_unprovable(item, catalogue)}
    documents = {line.code: DocumentProof.WAIVED for line in checklist.replaced}
    only_seen = set()
    for line in lines:
        proofs = [_PROOFS[way.category] for way in line.ways if way.is_proof]
        # the code of a row's document ends with the row's id
        is_unprovable = line.code in unprovable or line.code.rpartition("--")[0] in unprovable
        # the line's document has the holder of the chosen situation
        if proofs and not is_unprovable and is_provable(line.document, item, catalogue):
            documents[line.code] = proofs[-1]
        elif DocumentProof.SEEN in proofs:
            only_seen.add(line.code)
    return Proofs(
        is_company=checklist.facts.is_company,
        documents=documents,
        only_seen=only_seen,
        confirmed={line.code for line in lines if line.has(Category.CONFIRMED)},
        declared={line.code for line in lines if line.has(Category.DECLARED)},
        absent={line.code for line in lines if line.has(Category.ABSENT)},
    )


def check_application(
    item: ServiceItem, form: Mapping[str, Any], rule: Automatic, proofs: Proofs, today: date
) -> dict[Check, Verdict]:
    return {
        Check.DOCUMENTS: _check_documents(item, form, rule, proofs),
        Check.ANSWERS: _check_answers(item, form, proofs),
        Check.CONDITIONS: _check_conditions(item, form, proofs, today),
    }


def list_document_grounds(
    item: ServiceItem, form: Mapping[str, Any], rule: Automatic, proofs: Proofs
) -> dict[str, DocumentProof]:
    """Return how each document was proved, or that it is kept unread."""
    grounds = {code: proof for code, proof in proofs.documents.items() if code not in proofs.differing}
    for asked in item.form.documents_for(form):
        code = asked.code
        is_on_file = proofs.uploads.get(code, code in proofs.only_seen or code in proofs.confirmed)
        is_fetched = code in proofs.differing or code in proofs.uncompared
        if code not in grounds and is_on_file and rule.is_unread(code) and not is_fetched:
            grounds[code] = DocumentProof.UNREAD
    return grounds


def _check_documents(item: ServiceItem, form: Mapping[str, Any], rule: Automatic, proofs: Proofs) -> Verdict:
    grounds = list_document_grounds(item, form, rule, proofs)
    filled = {entry.code for entry in item.online_forms if online_forms.is_answered(entry, item.form, form)}
    filled |= proofs.confirmed
    needed = [asked for asked in item.form.documents_for(form) if asked.code in filled or _needs_ground(asked, proofs)]
    reasons = [f"{_name_lack(asked.code, proofs)}:{asked.code}" for asked in needed if asked.code not in grounds]
    reasons += [f"upload:{entry.code}" for entry in item.online_forms if _hides_answers(entry, item, form)]
    reasons += [f"disputed:{code}" for code in sorted(proofs.disputed)]
    if _is_none_of_these(item, form):
        reasons.append("situation")
    if form.get(held_licence.QUESTION) == held_licence.PAPER:
        reasons.append("paper-licence")
    if reasons:
        return fail(*reasons)
    return PASSED if set(grounds.values()) - {DocumentProof.UNREAD, DocumentProof.GENERATED} else NOTHING_TO_CHECK


def _hides_answers(document: Document, item: ServiceItem, form: Mapping[str, Any]) -> bool:
    """Return whether only the uploaded blank has answers on which the result or other documents depend."""
    is_asked = any(asked.code == document.code for asked in item.form.documents_for(form))
    omitted = online_forms.list_omissible(item.form, form).intersection(document.questions).difference(form)
    return is_asked and not omitted.isdisjoint(list_decisive(item.description))


def _needs_ground(asked: ApplicableDocument, proofs: Proofs) -> bool:
    """An optional document counts once it is there: the applicant has added it so that somebody reads it."""
    added = (proofs.differing, proofs.uncompared, proofs.uploads, proofs.only_seen, proofs.declared, proofs.absent)
    return asked.document.is_required or any(asked.code in codes for codes in added)


def _name_lack(code: str, proofs: Proofs) -> str:
    lacks = {
        "differs": proofs.differing,
        "not-compared": proofs.uncompared,
        "upload": proofs.uploads.keys(),
        "typed-form": proofs.confirmed,
        "absent": proofs.absent,
    }
    return next((reason for reason, codes in lacks.items() if code in codes), "document")


def _is_none_of_these(item: ServiceItem, form: Mapping[str, Any]) -> bool:
    """Nobody has said what such an application needs. An imported choice keeps its code when it is reworded."""
    question = item.form.questions.get(SITUATION)
    if question is None:
        return False
    chosen = form.get(SITUATION)
    if not chosen:
        return question.asked_if.is_met(item.form.evaluate(form))
    codes = chosen if isinstance(chosen, list) else [chosen]
    return any(code == NO_SITUATION_CODE or means_none_of_these(question, code) for code in codes)


def _check_answers(item: ServiceItem, form: Mapping[str, Any], proofs: Proofs) -> Verdict:
    return require_all(
        {
            "stated-company": proofs.is_company or not _is_for_company(item, form),
            "remark": all(form.get(name, "") in _NO_REMARK for name in (_REMARK, WHAT_CHANGES, REPORT_TEXT)),
            "doubt": not _has_doubts(item, form, proofs),
            "mixed-account": not proofs.is_account_mixed,
            "typed-amount": all(name in proofs.answers for name in list_paid_answers(item)),
        }
    )


def _has_doubts(item: ServiceItem, form: Mapping[str, Any], proofs: Proofs) -> bool:
    """An odd name is no doubt once it is confirmed, and whoever gets their result at once needs no phone."""
    doubts = find_doubts(item.description, form)
    if proofs.bank_account:
        doubts += list_account_doubts(item.description, form, proofs.bank_account.number)
    return any(doubt.rule != "no-phone" and doubt.field not in proofs.answers for doubt in doubts)


def _is_for_company(item: ServiceItem, form: Mapping[str, Any]) -> bool:
    is_named = any(find_answer(item.description["form"], form, fact) for fact in (COMPANY_NAME, CREDIT_CODE))
    return is_named or item.description["audience"] == "organisation"


def _check_conditions(item: ServiceItem, form: Mapping[str, Any], proofs: Proofs, today: date) -> Verdict:
    conditions = item.description.get("conditions", ())
    if not conditions:
        return NOTHING_TO_CHECK
    days = {}
    for name in condition_fields(conditions):
        if name not in proofs.answers or not validation.is_day(form.get(name)):
            return fail("condition")
        days[name] = date.fromisoformat(form[name])
    if any(code not in proofs.certificates for code in certificate_types_of(conditions)):
        return fail("condition")
    return require_all({"condition": not any(unmet_conditions(conditions, days, proofs.certificates, today))})

"""What an application itself must prove. Filings and the review's rehearsal share these rules, which use no clock and
no database."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Set
from dataclasses import dataclass, field
from datetime import date
from typing import Any, Final

from onehall.contracts.doubts import find_doubts
from onehall.contracts.questions import held_licence
from services.cases.catalogue.applicant_facts import COMPANY_NAME, CREDIT_CODE, find_answer
from services.cases.catalogue.automatic_approval import Automatic
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.documents.requirements.checklist import Checklist
from services.cases.documents.requirements.ways import Category
from services.cases.filing.eligibility.domain import certificate_types_of, condition_fields, unmet_conditions
from services.cases.rules import validation

_REMARK: Final = "remark"
_NO_REMARK: Final = ("", "无", "無")


@dataclass(frozen=True, slots=True)
class Proofs:
    """What is known about an application. Whatever is left out counts against it."""

    is_company: bool = False
    documents: Set[str] = frozenset()
    """Waived, seen in the original, or fetched, valid and equal to the form."""
    differing: Set[str] = frozenset()
    """Fetched, but not known to agree with the form."""
    uploads: Mapping[str, bool] = field(default_factory=dict)
    """Whether all files of a document have passed the file check."""
    declared: Set[str] = frozenset()
    absent: Set[str] = frozenset()
    answers: Set[str] = frozenset()
    """The questions whose answers the account or a document confirms."""
    certificates: Mapping[str, bool] = field(default_factory=dict)
    """Whether the applicant holds a certificate, by its type."""


def list_proofs(checklist: Checklist) -> Proofs:
    """Provided is not proven: only ways that say so count. The caller compares what was fetched."""
    lines = checklist.lines
    return Proofs(
        is_company=checklist.facts.is_company,
        documents={line.code for line in lines if any(way.is_proof for way in line.ways)},
        declared={line.code for line in lines if line.has(Category.DECLARED)},
        absent={line.code for line in lines if line.has(Category.ABSENT)},
    )


def list_reasons(item: ServiceItem, form: Mapping[str, Any], rule: Automatic, proofs: Proofs, today: date) -> list[str]:
    found = {
        "stated-company": not proofs.is_company and _is_for_company(item, form),
        "paper-licence": form.get(held_licence.QUESTION) == held_licence.PAPER,
        "condition": not _are_conditions_proved(item, form, proofs, today),
        "remark": form.get(_REMARK, "") not in _NO_REMARK,
        "doubt": _has_doubts(item, form, proofs),
    }
    return [*_document_reasons(item, form, rule, proofs), *(reason for reason, applies in found.items() if applies)]


def _has_doubts(item: ServiceItem, form: Mapping[str, Any], proofs: Proofs) -> bool:
    """An odd name is no doubt once it is confirmed, and whoever gets their result at once needs no phone."""
    doubts = find_doubts(item.description, form)
    return any(doubt.rule != "no-phone" and doubt.field not in proofs.answers for doubt in doubts)


def _is_for_company(item: ServiceItem, form: Mapping[str, Any]) -> bool:
    is_named = any(find_answer(item.description["form"], form, fact) for fact in (COMPANY_NAME, CREDIT_CODE))
    return is_named or item.description["audience"] == "organisation"


def _document_reasons(item: ServiceItem, form: Mapping[str, Any], rule: Automatic, proofs: Proofs) -> Iterator[str]:
    """An optional upload counts, too: the applicant has added it so that somebody reads it."""
    for asked in item.form.documents_for(form):
        code = asked.code
        if code in proofs.differing:
            yield f"differs:{code}"
        elif code in proofs.documents:
            continue
        elif code in proofs.uploads:
            if not (proofs.uploads[code] and rule.is_unread(code)):
                yield f"upload:{code}"
        elif code in proofs.absent:
            yield f"absent:{code}"
        elif asked.document.is_required or code in proofs.declared:
            yield f"document:{code}"


def _are_conditions_proved(item: ServiceItem, form: Mapping[str, Any], proofs: Proofs, today: date) -> bool:
    conditions = item.description.get("conditions", ())
    days = {}
    for name in condition_fields(conditions):
        if name not in proofs.answers or not validation.is_day(form.get(name)):
            return False
        days[name] = date.fromisoformat(form[name])
    if any(code not in proofs.certificates for code in certificate_types_of(conditions)):
        return False
    return not any(unmet_conditions(conditions, days, proofs.certificates, today))

"""Finds out which known facts about its holder a fetched document states."""

from __future__ import annotations

from typing import Final

from onehall.contracts.actors import is_company
from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.evidence_kinds import CREDIT_CODE, ID_NUMBER, all_kinds
from services.cases.catalogue.in_memory import Catalogue
from services.cases.catalogue.result_fields import known_in
from services.cases.documents.evidence.domain import Content, Evidence

_LIBRARY_HOLDER: Final = "holder_name"
_NO_FACTS: Final = (None, facts.DOCUMENT, facts.SOMEBODY_ELSE, *facts.DERIVED)


def list_holder_facts(evidence: Evidence) -> tuple[str, str]:
    """Return the facts that are the holder's name and number."""
    if is_company(evidence.applicant):
        return facts.COMPANY_NAME, facts.CREDIT_CODE
    return facts.NAME, facts.ID_NUMBER


def get_holder_key(evidence: Evidence) -> str:
    return CREDIT_CODE if is_company(evidence.applicant) else ID_NUMBER


def list_stated_facts(evidence: Evidence, content: Content, catalogue: Catalogue) -> dict[str, str]:
    """Map fields of the document to their facts. It may be from a register, a library or any service of its family."""
    name, number = list_holder_facts(evidence)
    marks: dict[str, str | None] = {_LIBRARY_HOLDER: name, get_holder_key(evidence): number}
    if kind := all_kinds().get(evidence.paper):
        marks |= kind.facts
    issuer = catalogue.issuer_of(evidence.paper)
    for item in [*catalogue.family_of(evidence.paper), *filter(None, [issuer])]:
        questions = known_in(item.description)
        marks |= {field: questions[field].get(facts.MARK) for field in questions.keys() & content.fields.keys()}
    # whichever member has filed for a company's document, it is the company's
    left_out = (*_NO_FACTS, *facts.OF_AGENT) if is_company(evidence.applicant) else _NO_FACTS
    return {field: fact for field, fact in marks.items() if fact and fact not in left_out and content.fields.get(field)}

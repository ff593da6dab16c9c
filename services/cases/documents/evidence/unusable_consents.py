"""Finds the consents of a filing that cannot be used, and says why.

Evidence never blocks a filing: the applicant brings such a document, as if there had been no consent. An agreement may
for example end while the form is being filled in.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any, Final

from onehall.contracts.questions import conditional_documents
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence import domain, fetchable_documents
from services.cases.documents.evidence.choices import ChoiceFinder, find_best
from services.cases.documents.evidence.consent import NO_AGREEMENT, is_own
from services.cases.documents.evidence.domain import Content, Evidence, Source
from services.cases.documents.evidence.invalidation_on_form_change import ANSWERS_CHANGED, fits
from services.cases.documents.evidence.linked_consent import find_content
from services.cases.documents.evidence.source_lookup import sources_of

NOT_FETCHED: Final = "not-fetched"
"""The item has no such document, or nobody can be asked for it."""
NOT_OWN: Final = "not-own"
ASKED_TOO_OFTEN: Final = "asked-too-often"
LATER_PART: Final = "later-part"
"""The document is only needed by a part of the joint case that has not begun, so no case can ask for it yet."""

REASONS: Final = (NOT_FETCHED, NO_AGREEMENT, NOT_OWN, ASKED_TOO_OFTEN, ANSWERS_CHANGED, LATER_PART)

Asked = Sequence[tuple[Evidence, Content]]
"""The evidence that registers were asked for, for the draft that is being filed."""


def find_unused(
    tx: Transaction, applicant: str, item: ServiceItem, form: Mapping[str, Any], documents: Sequence[str], asked: Asked
) -> dict[str, str]:
    """Map the documents whose consents cannot be used for this item to the reasons."""
    sources = sources_of(conditional_documents.resolve(item.description, form), tx.catalogue)
    # what has not arrived for a linked document is simply missing (`drafts.offers`)
    linked = {code: source for code, source in sources.items() if source.is_linked}
    asked = [(found, content) for found, content in asked if not found.is_instant and found.document not in linked]
    finder = ChoiceFinder(tx, applicant, [linked[code] for code in documents if code in linked])
    kept = _kept(asked, sources, form)
    lost = [each.document for each, _ in asked if each.status in domain.FETCHED and each.document not in kept]
    reasons = {document: ANSWERS_CHANGED for document in lost if document not in documents}
    # evidence that is taken over from the draft needs no new consent
    left = [each for each in documents if each not in kept or kept[each].status in domain.MAY[domain.CONSENT]]
    askable = fetchable_documents.askable(tx, [sources[each] for each in left if each in sources], item.code)
    for document in left:
        if source := linked.get(document):
            best = find_best(finder.find(source, item.code, form))
            if best is None:
                reasons[document] = NOT_FETCHED
            elif find_content(tx, best, source, form) is None:
                reasons[document] = NOT_OWN
        elif document in kept and not kept[document].may(domain.CONSENT):
            reasons[document] = ASKED_TOO_OFTEN
        elif reason := _hindrance(tx, applicant, form, sources.get(document), askable):
            reasons[document] = reason
    return reasons


def _kept(asked: Asked, sources: Mapping[str, Source], form: Mapping[str, Any]) -> dict[str, Evidence]:
    """Map documents to the evidence that the case takes over from its draft."""
    return {
        evidence.document: evidence
        for evidence, content in asked
        if (source := sources.get(evidence.document)) and fits(source, form, content)
    }


def _hindrance(
    tx: Transaction, applicant: str, form: Mapping[str, Any], source: Source | None, askable: Collection[Source]
) -> str | None:
    if source is None:
        return NOT_FETCHED
    if source not in askable:
        return NO_AGREEMENT
    return None if is_own(tx, applicant, source, form) else NOT_OWN

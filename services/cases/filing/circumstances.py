"""What a filing needs to know beyond its form: for whom it is made, which consents are of no use, and whether the
applicant has to show a card. `application_checks.py` cannot find this out, because it runs without a transaction."""

from __future__ import annotations

from dataclasses import replace

from services.cases.core.holdings.subject import Subject
from services.cases.core.store import Filing
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence.unusable_consents import find_unused
from services.cases.documents.for_whom import answer as for_whom_answer
from services.cases.documents.for_whom.question import add_implied
from services.cases.documents.prefilling.card_waivers import find_waivers
from services.cases.documents.results import payee
from services.cases.filing.drafts import evidence as draft_evidence


def add_all(tx: Transaction, filing: Filing, draft: str | None) -> Filing:
    """Return the filing of a single case with its circumstances. They are saved with the case."""
    filing = replace(filing, for_whom=add_implied(tx, filing.item, filing.for_whom))
    if filing.consents or filing.draft:
        requested = draft_evidence.list_requested(tx, draft, filing.applicant, filing.item)
        unused = find_unused(tx, filing.applicant, filing.item, filing.answers, filing.consents, requested)
        filing = replace(filing, unused_consents=unused)
    return add_card_waivers(tx, filing)


def add_card_waivers[AnyFiling: Filing](tx: Transaction, filing: AnyFiling) -> AnyFiling:
    """Note which cards the applicant's account replaces. A partner's word replaces none."""
    if filing.partner is not None:
        return filing
    waivers = find_waivers(tx, Subject(filing.item, filing.answers, filing.for_whom))
    return replace(filing, is_identified=waivers.is_identified, is_by_representative=waivers.is_by_representative)


def require_beneficiary(tx: Transaction, filing: Filing) -> None:
    """Refuse the filing if the service cannot be used for this person, or cannot pay to this bank account."""
    for_whom_answer.require_fitting(tx, filing.item, filing.applicant, filing.answers, filing.for_whom)
    for_whom_answer.require_account(tx, filing.item, filing.for_whom)
    payee.require_may_file(tx, filing.item, filing.answers, filing.for_whom)

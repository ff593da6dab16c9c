"""Files a case for somebody whom a partner has identified.

The partner's own number for the case, its `reference`, makes sure that a repeated request files nothing twice. An
idempotency key cannot do this: it is unique for one applicant only, and the partner may have corrected the ID number
before it retries.
"""

from __future__ import annotations

from collections.abc import Mapping

from chassis.domain.responses.cases import CaseView
from onehall.contracts.errors import Fault, FilingNotAgreed, InvalidInput
from services.cases.core import store as cases
from services.cases.core.external_references import store as references
from services.cases.core.external_references.store import Reference
from services.cases.core.partners import store as partners
from services.cases.core.partners.views import hide_ratings
from services.cases.core.store import Filing
from services.cases.core.transaction import Transaction
from services.cases.core.views import case_view
from services.cases.documents.attachments import store as attachments
from services.cases.filing.application_payload import Application
from services.cases.filing.drafts import commands as drafts
from services.cases.filing.idempotency import await_replication, is_repeat
from services.cases.filing.submission import submit_case


class FiledConcurrently(Exception):
    """A concurrent request has used the reference. Call `find_filed_for` in a new transaction."""


def require_agreed(tx: Transaction, item: str) -> Mapping[str, str]:
    """Return the partner's name, by language. Raise `FilingNotAgreed` if no agreement lets it file this item."""
    name = partners.find_name(tx.session, str(tx.actor.organisation), item, tx.now)
    if name is None:
        raise FilingNotAgreed(item)
    return name


def submit_for_applicant(tx: Transaction, filing: Filing, reference: str) -> CaseView:
    """File the case, and save the partner's reference. Raise `FiledConcurrently`, or the errors of `submit_case`."""
    item = filing.item.code
    emptied = attachments.list_drafts_of(tx.session, filing.uploader, filing.documents or ())
    filed = submit_case(tx, filing, is_whole=filing.documents is not None)
    if references.add(tx.session, [Reference(str(filing.partner), reference, filed["number"])], tx.now):
        raise FiledConcurrently
    # the drafts were only needed for the files. Nobody would file or delete them
    for draft in attachments.list_without_files(tx.session, emptied):
        drafts.file_draft(tx.session, draft, filing.uploader, item)
    return filed


def find_filed_for(tx: Transaction, application: Application, applicant: str | None, reference: str) -> CaseView | None:
    """Return the case that the partner has filed with this reference before, or None.

    Raise `InvalidInput` if that was another application, or one for another person. `applicant` is None if the
    person is not identified yet.
    """
    number = references.load(tx.session, str(tx.actor.organisation), [reference]).get(reference)
    if number is None:
        return None
    case, digest = cases.load_with_digest(tx, number)
    if applicant not in (None, case.applicant) or not is_repeat(tx, application, case, digest):
        raise InvalidInput([Fault(pointer="/reference", rule="unique", value="reference")])
    await_replication(tx, case)
    return hide_ratings(tx, case_view(tx, case))

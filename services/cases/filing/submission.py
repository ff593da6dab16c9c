"""Files a case with its documents, in one transaction. An error at any step rolls all of it back.

`application_checks.py` has validated the form before. Every way to file a single case ends here: a form, a draft
(`draft_submission.py`), or a partner's request (`partner_filing.py`).
"""

from __future__ import annotations

from dataclasses import replace

from chassis.domain.responses.cases import CaseView
from services.cases.core import store
from services.cases.core.case_creation import file_case
from services.cases.core.locking_and_history import require_case
from services.cases.core.store import Filing
from services.cases.core.transaction import Transaction
from services.cases.core.views import with_unused_consents
from services.cases.documents.applicant_identity.commands import record_filer
from services.cases.documents.declarations.commands import declare_with_filing
from services.cases.documents.evidence.consent import consent_with_filing
from services.cases.documents.prefilling.commands import save_mismatches
from services.cases.documents.results.licences.choices import require_choice
from services.cases.filing import circumstances, idempotency
from services.cases.filing.automatic.approval import approve_or_refer
from services.cases.filing.automatic.confirmation import require_shown
from services.cases.filing.drafts import commands as drafts
from services.cases.filing.drafts import prefills
from services.cases.filing.new_application import NewApplication
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case


def submit_case(
    tx: Transaction, filing: Filing, *, is_whole: bool = False, revision: int | None = None, offer: str | None = None
) -> CaseView:
    """File the case, and return it. A repeated request returns the same case.

    Raise `InvalidInput` if a document is missing that is needed for the filing, or with `is_whole` for the acceptance.
    Raise `DraftChanged` or `NotFound` if the applicant has seen an older `revision` of their draft, or another `offer`.
    """
    roles.require_registered(tx.account)
    draft, contributors = drafts.reserve_for_filing(tx, filing, revision)
    filing = circumstances.add_all(tx, replace(filing, contributors=contributors), draft)

    # Insert the case before the remaining checks. A repeat could fail them, because its draft and uploads are gone.
    filed = file_case(tx, filing, draft)
    if filed is None:
        return idempotency.replay(tx, filing)
    case = filed.case

    # Check which licence the case is about and whom it is for, and record who has filed it.
    require_choice(tx, filing.item, case, filing.answers)
    circumstances.require_beneficiary(tx, filing)
    record_filer(tx, case.number, filing.item, filing.answers)

    # Move the uploads, and whatever else the draft has collected, to the case.
    application = NewApplication(filing, filing.item.description, filed.draft, {case.item: case})
    application.attach_files(tx)
    taken_over = application.take_over_draft(tx)
    if offer is not None and filed.draft is None:
        prefills.save_for_offer(tx, case, filing.answers)
    if taken_over.has_evidence:
        case = _reload(tx, case)

    # Record the applicant's declarations, and the answers that differ from their account.
    case = declare_with_filing(tx, case, filing)
    save_mismatches(tx, case.number, filing.item, filing.answers)

    # Each document that is due must now be there, or be one that the platform may fetch.
    consents = filing.usable_consents
    facts = application.require_documents(tx, taken_over, consents, is_whole=is_whole)
    if consents:
        consent_with_filing(tx, case.number, consents)
        case = _reload(tx, case)

    # Some services approve a case at once. All other cases wait for an officer.
    view = approve_or_refer(tx, case, facts, wants_officer=filing.wants_officer)
    if offer is not None:
        require_shown(tx, case, offer)
    return with_unused_consents(view, filing.unused_consents)


def _reload(tx: Transaction, case: Case) -> Case:
    """Read the case again after a step that has added to its history."""
    return require_case(store.load_case(tx.session, case.number), case.number)

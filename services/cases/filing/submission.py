"""Submits (files) a case, from a checked application or from a draft."""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import replace

from chassis.domain.responses.cases import CaseView
from onehall.contracts.errors import Fault, InvalidInput, NotFound
from services.cases.core import draft_access, store
from services.cases.core.case_creation import file_case
from services.cases.core.holdings.subject import Subject
from services.cases.core.locking_and_history import require_case
from services.cases.core.store import Filing
from services.cases.core.transaction import Transaction
from services.cases.core.views import case_view, unused_view
from services.cases.documents.applicant_identity.commands import record_filer
from services.cases.documents.declarations import commands as declaration_commands
from services.cases.documents.evidence import consent
from services.cases.documents.evidence.unusable_consents import find_unused
from services.cases.documents.for_whom import answer as for_whom_answer
from services.cases.documents.for_whom.question import add_implied
from services.cases.documents.prefilling import commands as prefilling
from services.cases.documents.prefilling.card_waivers import find_waivers
from services.cases.documents.results import payee
from services.cases.documents.results.licences.choices import require_choice
from services.cases.filing.application_checks import prepare_filing
from services.cases.filing.application_payload import Application
from services.cases.filing.automatic.approval import approve_or_refer
from services.cases.filing.automatic.confirmation import require_shown
from services.cases.filing.drafts import commands as drafts
from services.cases.filing.drafts import evidence as draft_evidence
from services.cases.filing.drafts import prefills
from services.cases.filing.idempotency import await_replication, case_filed_with, is_repeat, require_key, require_repeat
from services.cases.filing.new_application import NewApplication
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case


def submit_case(
    tx: Transaction, filing: Filing, *, is_whole: bool = False, revision: int | None = None, offer: str | None = None
) -> CaseView:
    """File the case and fetch the documents that the applicant has consented to.

    A repeated request returns the same case. Raise `InvalidInput` for every missing document that is needed for the
    filing. With `is_whole`, documents that are needed only for the acceptance are demanded, too.

    `revision` is the one of the draft with the same answers, if there is one. Raise `DraftChanged` if there is a newer
    one. `offer` is the fingerprint of the offer that the applicant was shown. Raise `NotFound` if it has changed.
    """
    roles.require_registered(tx.account)
    item, draft = filing.item, filing.draft
    if draft is None and (draft := draft_access.parse_id(filing.idempotency_key)):
        draft_access.block_creation(tx.session, draft)
        if revision is not None:
            drafts.require_revision(tx.session, draft, filing.applicant, revision)
    form = json.loads(filing.form)
    filing = replace(filing, for_whom=add_implied(tx, item, filing.for_whom))
    if filing.consents or filing.draft:
        requested_evidence = draft_evidence.list_requested(tx, draft, filing.applicant, item)
        unused = find_unused(tx, filing.applicant, item, form, filing.consents, requested_evidence)
        filing = replace(filing, unused_consents=unused)
    if filing.partner is None:
        waivers = find_waivers(tx, Subject(item, form, filing.for_whom))
        filing = replace(filing, is_identified=waivers.is_identified, is_by_representative=waivers.is_by_representative)
    filed = file_case(tx, filing, draft)
    if filed is None:
        before = require_repeat(filing, store.load_filed(tx, filing.applicant, filing.idempotency_key))
        return _filed_before(tx, before)
    case, draft = filed
    require_choice(tx, item, case, form)
    for_whom_answer.require_fitting(tx, item, case.applicant, form, filing.for_whom)
    payee.require_may_file(tx, item, form, filing.for_whom)
    record_filer(tx, case.number, item, form)
    new = NewApplication(filing, item.description, form, draft, {case.item: case})
    new.attach_files(tx)
    taken_over = new.take_over_draft(tx)
    if offer is not None and draft is None:
        prefills.save_for_offer(tx, case, form)
    if taken_over.has_evidence:
        case = require_case(store.load_case(tx.session, case.number), case.number)
    case = declaration_commands.declare_with_filing(tx, case, filing)
    prefilling.save_mismatches(tx, case.number, item, form)
    usable = [each for each in filing.consents if each not in filing.unused_consents]
    facts = new.require_documents(tx, taken_over, usable, is_whole=is_whole)
    if usable:
        consent.consent_with_filing(tx, case.number, usable)
        case = require_case(store.load_case(tx.session, case.number), case.number)
    view = approve_or_refer(tx, case, facts, wants_officer=filing.wants_officer)
    if offer is not None:
        require_shown(tx, case, offer)
    return {**view, **unused_view({case.number: filing.unused_consents})}


def submit_draft(
    tx: Transaction,
    draft_id: str,
    *,
    declarations: object = None,
    consents: Sequence[str] | None = None,
    seen: Sequence[str] = (),
    revision: int | None = None,
    is_whole: bool = True,
    wants_officer: bool = False,
    offer: str | None = None,
    confirmations: Sequence[str] | None = None,
    for_whom: object = None,
) -> CaseView:
    """File a draft as it is and delete it. If it was filed already, return its case.

    `revision` is the one that the applicant has checked. Raise `DraftChanged` if there is a newer one. `seen` are the
    documents whose originals the clerk at the counter has seen.
    """
    key = draft_access.require_id(draft_id)
    application = drafts.lock_application(
        tx, key, revision=revision, declarations=declarations, consents=consents, seen=seen, sent_for_whom=for_whom
    )
    if application is None:
        found = case_filed_with(tx, key)
        if found is None:
            raise NotFound("draft", key)
        return _filed_before(tx, found[0])
    if confirmations and revision is None:
        # somebody else may have changed the draft since it was read
        raise InvalidInput([Fault(pointer="/revision", rule="required", value=True)])
    application = replace(application, wants_officer=wants_officer, confirmations=confirmations)
    begun = tx.open_item(application.item, application.item_version)
    filing = prepare_filing(tx.catalogue, tx.actor, application, tx.places, begun)
    return submit_case(tx, filing, is_whole=is_whole, offer=offer)


def find_filed(tx: Transaction, application: Application) -> CaseView | None:
    """Return the case that the same application filed before.

    This also works if the application would be refused today because its item has changed.
    """
    found = case_filed_with(tx, require_key(application.idempotency_key))
    return _filed_before(tx, found[0]) if found and is_repeat(tx, application, *found) else None


def _filed_before(tx: Transaction, case: Case) -> CaseView:
    await_replication(tx, case)
    unused = store.load_unused_consents(tx.session, case.number)
    return {**case_view(case, tx.catalogue), **unused_view({case.number: unused})}

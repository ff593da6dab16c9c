"""Files the parts of a joint item in one transaction, from a checked application."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from onehall.contracts.questions import conditional_documents
from services.cases.casework import dependent_parts
from services.cases.core.joint_parts import domain, store
from services.cases.core.joint_parts.domain import JointCase, Part
from services.cases.core.parties import stated_company
from services.cases.core.store import load_resolved
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity.commands import record_filer
from services.cases.documents.declarations import joint as joint_declarations
from services.cases.documents.evidence import consent
from services.cases.documents.evidence.domain import Source
from services.cases.documents.evidence.source_lookup import sources_of
from services.cases.documents.evidence.unusable_consents import LATER_PART, NOT_FETCHED, find_unused
from services.cases.documents.for_whom.question import add_implied
from services.cases.documents.prefilling import commands as prefilling
from services.cases.documents.prefilling.card_waivers import CardWaivers
from services.cases.filing import circumstances
from services.cases.filing.drafts import commands as drafts
from services.cases.filing.drafts import evidence as draft_evidence
from services.cases.filing.idempotency import await_replication, require_repeat
from services.cases.filing.joint.application_checks import JointFiling
from services.cases.filing.new_application import NewApplication
from services.cases.rules.case_number import filing_day
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case


def submit(tx: Transaction, filing: JointFiling, *, is_whole: bool = False) -> JointCase:
    """File all parts that need not wait for another part, and store the others.

    A repeated request returns the same joint case. With `is_whole`, documents that any part needs only for the
    acceptance are demanded, too.
    """
    roles.require_registered(tx.account)
    item = filing.item
    joint = JointCase("", item.code, item.version, filing.applicant, filing.by.channel, tx.now)
    draft = filing.draft or drafts.hold_draft(tx.session, filing.idempotency_key, filing.applicant)
    number = store.insert(
        tx,
        joint,
        filing.parts,
        key=filing.idempotency_key,
        digest=filing.request_digest,
        day=filing_day(tx.now),
    )
    if number is None:
        before = require_repeat(filing, store.load_filed(tx, filing.applicant, filing.idempotency_key))
        await_replication(tx, before)
        return before
    joint = replace(joint, number=number)
    filing = replace(filing, for_whom=add_implied(tx, item, filing.for_whom))
    circumstances.require_beneficiary(tx, filing)
    record_filer(tx, number, item, filing.answers)
    filing = circumstances.add_card_waivers(tx, filing)
    ready = domain.ready(store.load_parts(tx.session, number))
    unused = _unusable_consents(tx, filing, ready, draft) if filing.consents or draft else {}
    begun = _begin_parts(tx, filing, joint, ready, unused)
    prefilling.save_joint_mismatches(tx, number, item, filing.answers)
    new = NewApplication(filing, filing.description, draft, begun, number)
    new.attach_files(tx)
    if filing.declarations:
        joint_declarations.declare(tx, joint, filing.declarations, filing.by)
        for case in begun.values():
            joint_declarations.copy_to_part(tx, case, filing.by)
    taken_over = new.take_over_draft(tx)
    usable = [code for code in filing.consents if any(code not in reasons for reasons in unused.values())]
    new.require_documents(tx, taken_over, usable, is_whole=is_whole)
    if filing.consents:
        _consent(tx, filing, begun.values(), unused)
    return joint


def _unusable_consents(
    tx: Transaction, filing: JointFiling, ready: Sequence[Part], draft: str | None
) -> dict[str, dict[str, str]]:
    """Map the item of each part that begins now to the consents that cannot be used there.

    Consents to documents that none of these parts needs are reported with the first part.
    """
    requested_evidence = draft_evidence.list_requested(tx, draft, filing.applicant, filing.item)
    items = [tx.item(part.item, part.item_version) for part in ready]
    forms = {held.item: json.loads(held.form) for held in filing.parts}
    needed = [
        sources_of(conditional_documents.resolve(item.description, forms[item.code]), tx.catalogue) for item in items
    ]
    unneeded = [document for document in filing.consents if not any(document in sources for sources in needed)]
    found: dict[str, dict[str, str]] = {}
    for item, sources in zip(items, needed, strict=True):
        consents = [document for document in filing.consents if document in sources] + ([] if found else unneeded)
        of_part = [each for each in requested_evidence if each[0].item == item.code]
        found[item.code] = find_unused(tx, filing.applicant, item, forms[item.code], consents, of_part)
    first = found[items[0].code]
    if NOT_FETCHED in first.values():
        later = {document for part in filing.parts for document in _fetched_for(tx, part.item, part.item_version)}
        first |= {document: LATER_PART for document in unneeded if document in later}
    return found


def _fetched_for(tx: Transaction, item: str, version: int) -> Mapping[str, Source]:
    return sources_of(tx.item(item, version).description, tx.catalogue)


def _begin_parts(
    tx: Transaction,
    filing: JointFiling,
    joint: JointCase,
    ready: Sequence[Part],
    unused: Mapping[str, Mapping[str, str]],
) -> dict[str, Case]:
    """File the parts that need not wait for another part. Return a map from the item of each part to its case."""
    begun = {}
    for part in ready:
        hall = filing.by.counter if part.item in filing.foreign else None
        begun[part.item] = dependent_parts.begin_part(
            tx,
            joint,
            part,
            by=filing.by,
            for_whom=filing.for_whom,
            filed_hall=hall,
            unused_consents=unused.get(part.item),
            stated_code=stated_company.find_code(filing.item, filing.answers),
            is_filed_with_it=True,
            contributors=filing.contributors,
            waivers=CardWaivers(filing.is_identified, filing.is_by_representative),
        )
    return begun


def _consent(
    tx: Transaction, filing: JointFiling, begun: Iterable[Case], unused: Mapping[str, Mapping[str, str]]
) -> None:
    """Record the consents for each part that began with the filing, if they can be used there."""
    for case in begun:
        item = load_resolved(tx, case.number, tx.item(case.item, case.item_version).description)
        sources = sources_of(item, tx.catalogue)
        if own := [code for code in filing.consents if code in sources and code not in unused[case.item]]:
            consent.consent_with_filing(tx.acting_as(filing.by), case.number, own)

"""The applicant's decisions about evidence: use it, decline it, withdraw the consent, or correct the form with it."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from chassis.domain.responses.evidence import EvidenceState
from chassis.domain.working_days import day_of
from onehall.contracts.errors import ActionNotAllowed, CaseChanged, NotFound, VersionNeeded
from onehall.contracts.events import CaseEvidenceUsed, CaseFormCorrected
from services.cases.core import store as cases
from services.cases.core.form_versions.commands import save_corrected
from services.cases.core.handling import applicant_version_conflicts, conditional_steps
from services.cases.core.locking_and_history import add_history_entry, require_own
from services.cases.core.transaction import Transaction
from services.cases.documents.confirmations import commands as confirmations
from services.cases.documents.confirmations.commands import CorrectedAnswers
from services.cases.documents.evidence import domain, form_comparison, invalidation_on_form_change, joint_sharing, store
from services.cases.documents.evidence.domain import CORRECT, Content, Evidence
from services.cases.documents.evidence.form_comparison import save_check
from services.cases.documents.evidence.source_lookup import sources_of
from services.cases.documents.evidence.source_requests_and_history import not_one_of, take_back
from services.cases.documents.evidence.views import state_view
from services.cases.documents.prefilling import commands as prefilling
from services.cases.rules import validation
from services.cases.rules.evidence_comparison import differences
from services.cases.rules.workflow import states
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.permissions import ANY_VERSION, Versions


def decide(tx: Transaction, number: str, document: object, act: object, reason: object = None) -> EvidenceState:
    """Record the applicant's decision: `use` or `decline` the evidence, or `withdraw` the consent.

    `reason` explains differences between the evidence and the form. In a joint case the decision also counts for other
    parts with evidence from the same request.
    """
    explanation = validation.require_text(reason, "/reason", form_comparison.MAX_REASON)
    if act not in (domain.USE, domain.DECLINE, domain.WITHDRAW):
        raise not_one_of("/action", [domain.USE, domain.DECLINE, domain.WITHDRAW])
    case, form = require_own(tx, number)
    found = store.list_of_case(tx.session, tx.ciphers.evidence, number, for_update=True)
    evidence, content = next(
        ((each, its_content) for each, its_content in found if each.document == document), (None, None)
    )
    if evidence is None or content is None:
        raise NotFound("evidence", str(document)[:64])
    if act == domain.USE:
        item = tx.item(case.item, case.item_version).description
        invalidation_on_form_change.require_fitting(
            act, sources_of(item, tx.catalogue).get(evidence.document), form, content
        )
    others = joint_sharing.others_of(tx, tx.actor, case, evidence, content, str(act))
    if act != domain.USE and case.joint and joint_sharing.acts_for_all(tx.session, tx.actor, case):
        store.stop_sharing(tx.session, case.joint, domain.root_of(evidence))
    evidence = _decide(tx, str(act), explanation, case, form, evidence, content)
    for each, its_content in others:
        if part := cases.load_case_with_form(tx, each.number):
            _decide(tx, str(act), explanation, *part, each, its_content)
    return state_view(evidence)


def _decide(
    tx: Transaction,
    act: str,
    reason: str | None,
    case: Case,
    form: Mapping[str, Any],
    evidence: Evidence,
    content: Content,
) -> Evidence:
    if act == domain.USE and content.is_lost:
        # if lost evidence counted as used, nobody could read it, and the document would not be requested any more
        raise ActionNotAllowed(domain.USE, "lost")
    if act == domain.WITHDRAW:
        evidence = _withdraw(tx, case, evidence)
    else:
        evidence = domain.decided(evidence, act, day_of(tx.now))
        if act == domain.USE:
            add_history_entry(tx, case, CaseEvidenceUsed, tx.actor, document=evidence.document)
            item = tx.item(case.item, case.item_version).description
            save_check(tx, item, form, evidence, content, reason)
        else:
            store.save_content(tx.session, tx.ciphers.evidence, evidence.id, None)
    store.save(tx.session, evidence)
    return evidence


def _withdraw(tx: Transaction, case: Case, evidence: Evidence) -> Evidence:
    withdrawn = domain.withdrawn(evidence)
    store.end_consent(tx.session, evidence.id, store.WITHDRAWN, tx.now)
    store.save_content(tx.session, tx.ciphers.evidence, evidence.id, None)
    return take_back(tx, case, evidence, withdrawn, tx.actor)


def correct_form(tx: Transaction, number: str, document: object, fields: object, versions: Versions) -> EvidenceState:
    """Correct the applicant's form with the evidence: fields that differ get the values of the evidence.

    Nothing else changes in the form, so staff need not review the rest again. For other changes staff have to request a
    correction. `fields` are some of the fields that differ; `None` means all.
    """
    case, form = require_own(tx, number)
    if case.status not in states.OPEN:
        raise ActionNotAllowed(CORRECT, case.status)
    evidence, content = _require_seen(tx, number, document)
    item = tx.item(case.item, case.item_version)
    invalidation_on_form_change.require_fitting(
        CORRECT, sources_of(item.description, tx.catalogue).get(evidence.document), form, content
    )
    compared = form_comparison.compare_document(item.description, form, evidence, content, tx.catalogue).fields
    differing = {each.field: each.evidence_field for each in differences(compared)}
    unread = applicant_version_conflicts.events_unread(
        tx, case, applicant_version_conflicts.CORRECT_BY_EVIDENCE, versions
    )
    if applicant_version_conflicts.is_done(
        applicant_version_conflicts.CORRECT_BY_EVIDENCE, unread
    ) and not _differing_of(fields, differing):
        return state_view(evidence)
    _require_read(
        case,
        applicant_version_conflicts.versions_read(
            case, applicant_version_conflicts.CORRECT_BY_EVIDENCE, versions, unread
        ),
    )
    if not differing:
        raise ActionNotAllowed(CORRECT, "same")
    chosen = list(differing) if fields is None else fields
    if (
        not isinstance(chosen, list)
        or not chosen
        or not all(isinstance(each, str) and each in differing for each in chosen)
    ):
        raise not_one_of("/fields", sorted(differing))
    corrected = validation.normalize(
        form | {field: content.fields[differing[field]] for field in chosen}, item.validator
    )
    if item.validator.computes:
        corrected = item.form.asked(corrected)
    answers = CorrectedAnswers(form, corrected)
    validation.require_valid(corrected, item.validator, form, confirmations.list_omissible(item, case, answers))
    ended = invalidation_on_form_change.follow_form(tx, item, case, corrected)
    more = save_corrected(tx, case, corrected, requested=())
    more |= confirmations.outdate_for_case(tx, case, answers)
    prefilling.update_mismatches(tx, number, item, corrected, joint=case.joint)
    if ended:
        more["unused_consents"] = ended
    add_history_entry(
        tx, case, CaseFormCorrected, tx.actor, document=evidence.document, fields=sorted(set(chosen)), **more
    )
    conditional_steps.follow_answers(tx, item, case)
    return state_view(evidence)


def _differing_of(fields: object, differing: Mapping[str, str]) -> list[str]:
    """Return those of the `fields` that still differ from the evidence. `None` means all."""
    return [each for each in differing if not isinstance(fields, list) or each in fields]


def _require_read(case: Case, versions: Versions) -> None:
    """Check that the applicant has read what they correct. Raise `VersionNeeded` or `CaseChanged`."""
    if versions is None:
        raise VersionNeeded(CORRECT)
    if versions != ANY_VERSION and case.sequence not in versions:
        raise CaseChanged(case.number, case.sequence)


def _require_seen(tx: Transaction, number: str, document: object) -> tuple[Evidence, Content]:
    found = store.list_of_case(tx.session, tx.ciphers.evidence, number, for_update=True)
    for evidence, content in found:
        if evidence.document == document:
            domain.require_correcting(evidence, day_of(tx.now))
            return evidence, content
    raise NotFound("evidence", str(document)[:64])

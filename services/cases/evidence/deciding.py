"""The applicant's decisions about evidence: use it, decline it, withdraw the consent, or correct the form with it."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from chassis.domain.working_days import day_of
from contracts.errors import ActionNotAllowed, CaseChanged, NotFound, VersionNeeded
from contracts.events import CaseEvidenceUsed, CaseFormCorrected
from services.cases import forms
from services.cases import store as cases
from services.cases.changing import enter, require_own
from services.cases.comparing import differences
from services.cases.evidence import checking, domain, fitting, sharing, store
from services.cases.evidence.case import not_one_of, take_back
from services.cases.evidence.checking import keep_check
from services.cases.evidence.domain import CORRECT, Content, Evidence
from services.cases.evidence.sources import sources_of
from services.cases.handling import own_acts
from services.cases.prefilling import commands as prefilling
from services.cases.repeats.commands import save_corrected
from services.cases.transaction import Transaction
from services.cases.work import states
from services.cases.work.allowing import ANY_VERSION, Versions
from services.cases.work.case import Case

WITHDRAWN: Final = "withdrawn"


def decide(tx: Transaction, number: str, document: object, act: object, reason: object = None) -> dict[str, Any]:
    """Record the applicant's decision: `use` or `decline` the evidence, or `withdraw` the consent.

    `reason` explains differences between the evidence and the form. In a joint case the decision also counts for other
    parts with evidence from the same request.
    """
    said = forms.require_text(reason, "/reason", checking.MAX_REASON)
    if act not in (domain.USE, domain.DECLINE, domain.WITHDRAW):
        raise not_one_of("/action", [domain.USE, domain.DECLINE, domain.WITHDRAW])
    case, form = require_own(tx, number)
    found = store.list_of_case(tx.session, tx.seals.evidence, number, for_update=True)
    evidence, content = next(((each, says) for each, says in found if each.document == document), (None, None))
    if evidence is None or content is None:
        raise NotFound("evidence", str(document)[:64])
    if act == domain.USE:
        item = tx.item(case.item, case.item_version).description
        fitting.require_fitting(act, sources_of(item, tx.catalogue).get(evidence.document), form, content)
    others = sharing.others_of(tx, tx.actor, case, evidence, content, str(act))
    if act != domain.USE and case.joint and sharing.acts_for_all(tx.session, tx.actor, case):
        store.stop_sharing(tx.session, case.joint, domain.root_of(evidence))
    evidence = _decide(tx, str(act), said, case, form, evidence, content)
    for each, says in others:
        if part := cases.load_case_with_form(tx.session, each.number):
            _decide(tx, str(act), said, *part, each, says)
    return {"id": evidence.id, "status": evidence.status}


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
            enter(tx, case, CaseEvidenceUsed, tx.actor, document=evidence.document)
            item = tx.item(case.item, case.item_version).description
            keep_check(tx, item, form, evidence, content, reason)
        else:
            store.save_content(tx.session, tx.seals.evidence, evidence.id, None)
    store.save(tx.session, evidence)
    return evidence


def _withdraw(tx: Transaction, case: Case, evidence: Evidence) -> Evidence:
    withdrawn = domain.withdrawn(evidence)
    store.end_consent(tx.session, evidence.id, WITHDRAWN, tx.now)
    store.save_content(tx.session, tx.seals.evidence, evidence.id, None)
    return take_back(tx, case, evidence, withdrawn, tx.actor)


def correct_form(tx: Transaction, number: str, document: object, fields: object, versions: Versions) -> dict[str, Any]:
    """Correct the applicant's form with the evidence: fields that differ get the values of the evidence.

    Nothing else changes in the form, so staff need not review the rest again. For other changes staff have to request a
    correction. `fields` are some of the fields that differ; `None` means all.
    """
    case, form = require_own(tx, number)
    if case.status not in states.OPEN:
        raise ActionNotAllowed(CORRECT, case.status)
    evidence, content = _require_seen(tx, number, document)
    item = tx.item(case.item, case.item_version)
    fitting.require_fitting(CORRECT, sources_of(item.description, tx.catalogue).get(evidence.document), form, content)
    compared = checking.compared_with(
        item.description, str(document), evidence.paper, form, content.fields, tx.catalogue
    )
    differing = {each.field: each.evidence_field for each in differences(compared)}
    unread = own_acts.events_unread(tx, case, own_acts.CORRECT_BY_EVIDENCE, versions)
    if own_acts.is_done(own_acts.CORRECT_BY_EVIDENCE, unread) and not _differing_of(fields, differing):
        return {"id": evidence.id, "status": evidence.status}
    _require_read(case, own_acts.versions_read(case, own_acts.CORRECT_BY_EVIDENCE, versions, unread))
    if not differing:
        raise ActionNotAllowed(CORRECT, "same")
    wanted = list(differing) if fields is None else fields
    if (
        not isinstance(wanted, list)
        or not wanted
        or not all(isinstance(each, str) and each in differing for each in wanted)
    ):
        raise not_one_of("/fields", sorted(differing))
    corrected = forms.as_meant(form | {field: content.fields[differing[field]] for field in wanted}, item.validator)
    forms.require_valid(corrected, item.validator)
    ended = fitting.follow_form(tx, item, case, corrected)
    save_corrected(tx, case, corrected)
    prefilling.note_corrected(tx, number, item, corrected, joint=case.joint)
    more: dict[str, Any] = {"unused_consents": ended} if ended else {}
    enter(tx, case, CaseFormCorrected, tx.actor, document=evidence.document, fields=sorted(set(wanted)), **more)
    return {"id": evidence.id, "status": evidence.status}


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
    found = store.list_of_case(tx.session, tx.seals.evidence, number, for_update=True)
    for evidence, content in found:
        if evidence.document == document:
            domain.require_correcting(evidence, day_of(tx.now))
            return evidence, content
    raise NotFound("evidence", str(document)[:64])

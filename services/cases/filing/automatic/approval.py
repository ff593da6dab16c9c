"""Ends the filing of an automatic service. Nobody else can see the case yet, so there is no job and no race."""

from __future__ import annotations

import logging
from collections.abc import Mapping
from dataclasses import replace
from typing import Any, Final

from chassis.domain.responses.cases import CaseView
from chassis.messaging import outbox
from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import InvalidInput
from onehall.contracts.events import CaseSubmitted
from services.cases.casework.one_step_decision import decide_at_once
from services.cases.core import store as cases
from services.cases.core.grounds.domain import Ground, Grounds, Source
from services.cases.core.holdings.queries import find_holder, lock_holder
from services.cases.core.holdings.subject import load_subject
from services.cases.core.responsibility import with_responsible
from services.cases.core.transaction import Transaction
from services.cases.core.views import case_view
from services.cases.documents.requirements.ways import Facts
from services.cases.filing.automatic import checks
from services.cases.filing.automatic.listing import Listing, claim_listing
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.permissions import ANY_VERSION
from services.cases.rules.workflow.states import OFFICER

log = logging.getLogger(__name__)

_GRANTED: Final = "/granted"


def approve_or_refer(tx: Transaction, case: Case, facts: Facts, *, wants_officer: bool) -> CaseView:
    """Approve a new case, or save why an officer gets it. The published version says whether its service is automatic,
    so that switching it off also covers forms that were begun."""
    rule = tx.catalogue.get(case.item).automatic
    if rule is None:
        return case_view(tx, case)
    subject = load_subject(tx, case.number)
    # this lock comes before all reads of other cases, so that one of two simultaneous filings sees the other
    lock_holder(tx, find_holder(tx, case, subject))
    listing = claim_listing(tx, case, subject) if rule.is_listed else Listing()
    if wants_officer:
        listing = replace(listing, reasons=("officer-wanted", *listing.reasons))
    try:
        with tx.session.begin_nested():
            findings = checks.examine(tx, case, subject, rule, facts, listing)
            reasons = findings.reasons
            if not reasons:
                return _approve(tx, case, listing.granted, findings.grounds)
    except InvalidInput as refusal:
        is_about_granted = any(fault["pointer"].startswith(_GRANTED) for fault in refusal.faults)
        reasons = ["granted" if is_about_granted else "warning", *listing.reasons]
    except Exception:
        log.exception("the automatic approval of case %s failed, so it goes to an officer", case.number)
        reasons = ["error", *listing.reasons]
    cases.save_referral(tx.session, case.number, reasons)
    return case_view(tx, case)


def _approve(tx: Transaction, case: Case, granted: Mapping[str, Any], grounds: Grounds) -> CaseView:
    """Decide as an officer who confirms no warning, and who displaces no newer certificate."""
    cases.mark_automatic(tx.session, case.number)
    outbox.amend(tx.session, with_responsible(tx.session, case.event(CaseSubmitted, decision="approved")), sequence=1)
    officer = replace(
        SYSTEM, channel=case.channel, roles=(OFFICER,), department=case.department, successors=tx.places.successors
    )
    details = {"granted": dict(granted)}
    grounds = replace(grounds, values=dict.fromkeys(granted, Ground(Source.LIST)))
    deciding = replace(tx, actor=officer, automatic_grounds=grounds)
    return decide_at_once(deciding, case.number, "accept_and_approve", details=details, versions=ANY_VERSION)

"""The one rule for who reads a record or a list inside an application.

Everybody with a role in a case reads its other evidence. A record says more than an application needs, and a list shows
all that somebody owns. So only the person and the department that decides read these. Others learn "provided".
"""

from __future__ import annotations

from dataclasses import replace

from chassis.domain.silent_sign_in import require_usual_sign_in
from onehall.contracts import regions
from onehall.contracts.actors import ARCHIVE_SCOPE, Actor, is_company
from onehall.contracts.errors import TooManyAttempts
from onehall.contracts.record_access import can_read_record
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence.domain import Content, Evidence
from services.cases.documents.records import access
from services.cases.documents.records.registers import load_sources
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case


def can_read_as_applicant(actor: Actor, applicant: str) -> bool:
    """Only such an actor may consent, too."""
    return actor.subject == applicant and can_read_record(actor)


def can_fetch_list(actor: Actor, applicant: str) -> bool:
    """A company's documents are no person's secret, so whoever files for it may list them."""
    if is_company(applicant):
        return actor.subject == applicant
    return can_read_as_applicant(actor, applicant)


def can_read_as_department(actor: Actor, case: Case) -> bool:
    """Return whether the actor is an officer of the department that decides, its system that has the case, or its
    archive. A department that only handles one step, or gives an opinion, does not decide."""
    if not roles.is_api_client(actor):
        return roles.is_competent(actor, case)
    if not regions.is_competent(actor, case.department, case.region, case.item):
        return False
    has_case = actor.is_case_system and case.system == actor.subject and bool(roles.roles_of(actor, case))
    return has_case or actor.has_scope(ARCHIVE_SCOPE)


def withhold_from_silent(tx: Transaction, content: Content, case: Case | None = None) -> Content:
    """A register's document may state an address or an account, so a silent session reads none. In a draft, which has
    no `case`, the person has to check it. So this raises `SignInTooOld` there."""
    if not (tx.actor.is_silent and content.fields):
        return content
    if case is None:
        require_usual_sign_in(tx.actor)
    return replace(content, fields={})


def open_list(tx: Transaction, evidence: Evidence, content: Content, case: Case | None = None) -> bool:
    """Do what `open_copy` does for a list, or for the document that was picked from it."""
    return is_company(evidence.applicant) or open_copy(tx, evidence, content, case)


def open_copy(tx: Transaction, evidence: Evidence, content: Content, case: Case | None = None) -> bool:
    """Return whether the actor may read restricted content now, and note the applicant's reading.

    `case` is None in a draft. The caller logs the reading of a department, as for all evidence.
    """
    if case is not None and can_read_as_department(tx.actor, case):
        return True
    if not can_read_as_applicant(tx.actor, evidence.applicant):
        return False
    if tx.actor.act is None:
        access.log_access(tx)
        return True
    if content.record_type and not access.is_offered(tx.actor, load_sources(tx.session).get(content.record_type)):
        return False
    try:
        with tx.session.begin_nested():
            access.note_reading(tx, evidence.id)
    except TooManyAttempts:
        # the clerk's limit for today hides the copy, but must not stop the application
        return False
    return True

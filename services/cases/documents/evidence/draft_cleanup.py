"""Ends the evidence of drafts that are deleted, expire or are filed."""

from __future__ import annotations

from chassis.db.database import Session
from chassis.util import clock
from services.cases.documents.evidence import store
from services.cases.documents.evidence_sources import commands as source_commands


def end_of_drafts(session: Session, applicant: str, draft: str | None = None, item: str | None = None) -> None:
    """Delete the evidence for a draft, or for all drafts of the applicant, and end the consents.

    Only the record of each consent is kept. If `item` is given, a draft of another item keeps its evidence.
    """
    now = clock.now()
    for evidence in store.end_of_drafts(session, applicant, draft, item):
        store.end_consent(session, evidence, store.DRAFT_ENDED, now)
        source_commands.withdraw(session, evidence, now)

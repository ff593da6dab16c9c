"""Saves a register's response to an enquiry that was made for an application."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Session
from chassis.domain.responses.records import EnquiryStatus, Record
from services.cases.core import draft_access
from services.cases.documents.evidence import domain, store
from services.cases.documents.records import enquiry_store
from services.cases.documents.records.enquiry_store import ClaimedEnquiry


def deliver(
    session: Session,
    cipher: DataCipher,
    enquiry: ClaimedEnquiry,
    status: EnquiryStatus,
    record: Record | None,
    now: datetime,
) -> None:
    """The response is dropped if it is late, or if the consent was withdrawn or repeated, or the draft has ended."""
    if enquiry.evidence is None or now >= enquiry.asked_at + enquiry_store.DEADLINE:
        return
    found = store.load(session, cipher, enquiry.evidence)
    if found is None or found[0].draft is None:
        return
    draft_access.hold(session, found[0].draft, found[0].applicant)
    evidence, content = store.load(session, cipher, enquiry.evidence, for_update=True) or found
    if evidence.status != domain.ASKED or evidence.asked_at != enquiry.asked_at or content.is_lost:
        return
    result = status if status in domain.RESULTS else domain.NEEDS_CITIZEN
    store.save(session, domain.answered(evidence, domain.Answer(result), now))
    store.save_content(session, cipher, evidence.id, replace(content, record=record))

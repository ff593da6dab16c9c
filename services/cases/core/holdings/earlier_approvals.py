"""For whom a reopened case was approved. They may have been paid, whomever the case names after a correction.

Results and form versions already record this, also for the cases of earlier releases.
"""

from __future__ import annotations

import json
from dataclasses import replace
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from services.cases.core.encryption import Ciphers
from services.cases.core.for_whom.domain import ConcernedPerson, ForWhom, Relation
from services.cases.core.form_versions import store as form_versions
from services.cases.core.holdings.subject import Subject

# both are counted from the newest, because the oldest approvals may have no result
_APPROVALS: Final = text(
    """
    SELECT sequence, CAST(id AS text) AS result, content FROM (
        SELECT sequence, row_number() OVER (ORDER BY sequence DESC) AS age FROM case_history
        WHERE number = :number AND event = 'case.approved'
    ) AS approvals LEFT JOIN (
        SELECT id, content, row_number() OVER (ORDER BY serial DESC) AS age FROM results
        WHERE number = :number AND decision = 'approved'
    ) AS issued USING (age)
    """
)


def load_approved_subjects(session: Session, ciphers: Ciphers, number: str, current: Subject) -> list[Subject]:
    """Return the subject of a case as it was at each of its approvals."""
    approvals = session.execute(_APPROVALS, {"number": number}).all()
    if not approvals:
        return []
    corrections = sorted(form_versions.load_for_cases(session, ciphers.form_versions, [number]).items())
    subjects = []
    for approval in approvals:
        subject = Subject(current.item, current.answers)
        if approval.result:
            subject = replace(subject, for_whom=_read_result(ciphers, approval.result, approval.content))
        for (_, sequence), forms in corrections:
            if forms and sequence > approval.sequence:
                subject = replace(subject, answers=forms.before)
                break
        subjects.append(subject)
    return subjects


def _read_result(ciphers: Ciphers, result: str, content: bytes) -> ForWhom:
    """Read two keys of `documents.results.particulars`, a layer above. Results of releases up to 0.7 have none."""
    plain = ciphers.results.decrypt_or_none(bytes(content), result.encode())
    if plain is None:
        return ForWhom()
    particulars = json.loads(plain).get("particulars") or {}
    for_whom = ForWhom()
    if relation := particulars.get("relation"):
        for_whom = replace(for_whom, relation=Relation(relation))
    if person := particulars.get("concerned"):
        for_whom = replace(for_whom, person=ConcernedPerson(**person))
    return for_whom

"""For whom a reopened case was approved. They may have been paid, whomever the case names after a correction.

Results and form versions already record this. Their stores depend on this package, so the few keys are read here.
"""

from __future__ import annotations

import json
from dataclasses import replace
from typing import Any, Final

from sqlalchemy import text

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Session
from services.cases.core.encryption import Ciphers
from services.cases.core.for_whom.domain import ConcernedPerson, ForWhom, Relation
from services.cases.core.holdings.subject import Subject

# both are counted from the newest, because the oldest approvals may have no result
_APPROVALS: Final = text(
    """
    SELECT issued.id AS result_id, issued.content AS result, correction.id AS forms_id, correction.content AS forms
    FROM (
        SELECT sequence, row_number() OVER (ORDER BY sequence DESC) AS age FROM case_history
        WHERE number = :number AND event = 'case.approved'
    ) AS approvals LEFT JOIN (
        SELECT id, content, row_number() OVER (ORDER BY serial DESC) AS age FROM results
        WHERE number = :number AND decision = 'approved'
    ) AS issued USING (age) LEFT JOIN LATERAL (
        SELECT id, content FROM case_form_versions
        WHERE number = :number AND sequence > approvals.sequence ORDER BY sequence LIMIT 1
    ) AS correction ON true
    ORDER BY age
    """
)


def load_approved_subjects(session: Session, ciphers: Ciphers, number: str, current: Subject) -> list[Subject]:
    """Return the subject of a case as it was at each of its approvals, the latest first."""
    subjects = []
    for approval in session.execute(_APPROVALS, {"number": number}):
        result = _decrypt(ciphers.results, approval.result_id, approval.result)
        forms = _decrypt(ciphers.form_versions, approval.forms_id, approval.forms)
        subjects.append(Subject(current.item, forms.get("before", current.answers), _read_person(result)))
    return subjects


def _decrypt(cipher: DataCipher, row_id: object, content: bytes | None) -> dict[str, Any]:
    if content is None:
        return {}
    plain = cipher.decrypt_or_none(bytes(content), str(row_id).encode())
    return dict(json.loads(plain or "{}"))


def _read_person(result: dict[str, Any]) -> ForWhom:
    # a result without particulars names nobody else
    particulars = result.get("particulars") or {}
    for_whom = ForWhom()
    if relation := particulars.get("relation"):
        for_whom = replace(for_whom, relation=Relation(relation))
    if person := particulars.get("concerned"):
        for_whom = replace(for_whom, person=ConcernedPerson(**person))
    return for_whom

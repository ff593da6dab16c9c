"""Moves files, results, evidence and the checks of declarations to another account of the same person."""

from __future__ import annotations

from collections.abc import Collection

from sqlalchemy import text

from chassis.db.database import Session
from services.cases.core.account_merge import MovedCases

# tables without an index of the applicant are searched by draft, case or evidence
_FILES = text(
    """
    UPDATE attachments SET applicant = :account
    WHERE draft = ANY (CAST(:drafts AS uuid[])) OR number = ANY (CAST(:numbers AS text[]))
        OR joint = ANY (CAST(:joint AS text[]))
    """
)
_UPLOADS = text("UPDATE attachments SET uploaded_by = :account WHERE uploaded_by = :former")
_RESULTS = text("UPDATE results SET holder = :account WHERE holder = :former")
_EVIDENCE = text(
    """
    WITH moved AS (UPDATE evidence SET applicant = :account WHERE applicant = :former RETURNING id)
    UPDATE evidence_consents SET applicant = :account FROM moved WHERE evidence = moved.id
    """
)
_CHECKS = text("UPDATE declaration_checks SET applicant = :account WHERE number = ANY (CAST(:numbers AS text[]))")


def merge_accounts(session: Session, previous: str, account: str, drafts: Collection[str], moved: MovedCases) -> None:
    values = {
        "former": previous,
        "account": account,
        "drafts": list(drafts),
        "joint": moved.joint,
        "numbers": [number for number, _ in moved.cases],
    }
    for statement in (_FILES, _UPLOADS, _RESULTS, _EVIDENCE, _CHECKS):
        session.execute(statement, values)

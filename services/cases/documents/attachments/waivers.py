"""Finds the documents that an applicant need not hand in, because their account proves the same."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from chassis.domain import document_name_detection
from onehall.contracts.actors import is_company
from onehall.contracts.questions import Document


def list_waived(item: Mapping[str, Any], applicant: str, *, is_identified: bool = False) -> list[str]:
    """A company has an account only once a clerk or the register has confirmed its licence. A person who merely types
    its credit code is not that company."""
    documents = map(Document.of, item.get("documents", ()))
    if is_company(applicant):
        return [
            document.code
            for document in documents
            if document.is_own_licence or (is_identified and _is_members_card(document))
        ]
    if not is_identified:
        return []
    return [document.code for document in documents if document.is_own_id]


def _is_members_card(document: Document) -> bool:
    """A linked 工伤职工身份证 is the applicant's when the worker files, but not the member's when the employer does."""
    return document.is_own_id and (
        document.holder is None or document_name_detection.is_own_id(document.name["zh-Hans"])
    )

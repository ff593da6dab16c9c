"""Finds the documents that an applicant need not hand in, because their account proves the same."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any, Final

from chassis.domain import document_name_detection
from onehall.contracts.actors import is_company
from onehall.contracts.questions import Document

_PROOF_OF_IDENTITY: Final = re.compile("身份证明(?:文件|材料)?")
"""Asked of a company, this means its licence or the card of the member who submits, and both are verified."""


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
    if not document.is_own_id:
        return False
    if document.holder is None:
        return True
    return document_name_detection.is_own_id(_PROOF_OF_IDENTITY.sub("身份证", document.name["zh-Hans"]))

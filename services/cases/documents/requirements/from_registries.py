"""Finds the documents that the platform fetches from their sources although the applicant could also hand them in. Such
a document is not missing.

Most items have no such documents. For these items, the database is not queried.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from chassis.db.database import Session
from onehall.contracts.questions import Document
from services.cases.documents.evidence import store
from services.cases.documents.evidence.domain import FETCHED
from services.cases.documents.evidence.source_lookup import list_linked_types

Documents = Iterable[Mapping[str, Any]]


def of_case(session: Session, number: str, documents: Documents) -> set[str]:
    if not (known := _list_fetchable(documents)):
        return set()
    return {each.document for each in store.list_states(session, number) if each.status in FETCHED} & known


def of_joint(session: Session, joint: str, documents: Documents) -> set[str]:
    """Return the documents that are fetched for at least one part of the joint case. The other parts get them from that
    part."""
    if not (known := _list_fetchable(documents)):
        return set()
    return store.list_fetched_of_joint(session, joint, known)


def _list_fetchable(documents: Documents) -> set[str]:
    return {
        document.code
        for document in map(Document.of, documents)
        if document.source == "applicant" and (document.keys or list_linked_types(document))
    }

"""Finds the documents that the platform fetches from their sources although the applicant could also hand them in. Such
a document is not missing.

Most items have no such documents. For these items, the database is not queried.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from chassis.db.database import Session
from services.cases.documents.evidence import store
from services.cases.documents.evidence.domain import FETCHED
from services.cases.documents.evidence.source_lookup import either_way

Documents = Iterable[Mapping[str, Any]]


def of_case(session: Session, number: str, documents: Documents) -> set[str]:
    if not (known := either_way(documents)):
        return set()
    return {each.document for each in store.list_states(session, number) if each.status in FETCHED} & known


def of_joint(session: Session, joint: str, documents: Documents) -> set[str]:
    """Return the documents that are fetched for at least one part of the joint case. The other parts get them from that
    part."""
    if not (known := either_way(documents)):
        return set()
    statuses = store.list_statuses_of_joint(session, joint)
    return {document for (_, document), status in statuses.items() if status in FETCHED} & known

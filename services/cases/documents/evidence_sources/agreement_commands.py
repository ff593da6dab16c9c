"""Makes, extends and ends agreements with organisations outside government that provide evidence."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from chassis.db.database import Session
from onehall.contracts.errors import NotFound
from services.cases.catalogue.evidence_kinds import all_kinds
from services.cases.catalogue.in_memory import Catalogue
from services.cases.catalogue.registry_kinds import results_in
from services.cases.documents.evidence_sources import agreements, store
from services.cases.documents.evidence_sources.agreements import Agreement, Allowed, Known, Terms


class ReferenceTaken(Exception):
    """The source has an agreement with this reference already. The arguments are the source and the reference."""


def known_in(catalogue: Catalogue) -> Known:
    """Return the names that registers and agreements may use: kinds of evidence with their fields, items and
    departments."""
    items = catalogue.all()
    documents = {code: frozenset(kind.fields) for code, kind in all_kinds().items()}
    departments = {item.department for item in items}
    return Known(documents, {item.code for item in items}, departments, results_in(catalogue))


def allowed_for(session: Session, source: str, kind: str, item: str, now: datetime) -> Allowed | None:
    """Return what an organisation may say about this kind of evidence for this item now, or None."""
    return agreements.allowing(store.agreements_of(session, source), kind, item, now)


def add_agreement(
    session: Session, known: Known, source: str, reference: str, terms: Terms, now: datetime
) -> Agreement:
    """Add an agreement, so that an organisation outside government can be asked for evidence.

    Raise `InvalidInput` or `ReferenceTaken`.
    """
    agreements.require_terms(source, reference, terms, known, now)
    made = store.add_agreement(session, source, reference, terms, now)
    if made is None:
        raise ReferenceTaken(source, reference)
    return made


def extend_agreement(session: Session, source: str, reference: str, ends_at: datetime, now: datetime) -> Agreement:
    agreements.require_future(ends_at, now)
    extended = store.extend_agreement(session, source, reference, ends_at)
    if extended is None:
        raise NotFound("agreement", f"{source}/{reference}")
    return extended


def end_agreement(session: Session, source: str, reference: str, now: datetime) -> Agreement:
    """End an agreement. From now on, the source is no longer asked for evidence that only this agreement allows, and
    answers with it are refused."""
    ended = store.end_agreement(session, source, reference, now)
    if ended is None:
        raise NotFound("agreement", f"{source}/{reference}")
    return ended


def view(agreement: Agreement) -> dict[str, Any]:
    terms = agreement.terms
    return {
        "source": agreement.source,
        "reference": agreement.reference,
        "documents": {kind: None if fields is None else list(fields) for kind, fields in terms.documents.items()},
        "items": list(terms.items),
        "starts_at": _time(terms.starts_at),
        "ends_at": _time(terms.ends_at),
        "ended_at": _time(agreement.ended_at),
    }


def _time(at: datetime | None) -> str | None:
    return None if at is None else at.isoformat().replace("+00:00", "Z")

"""The use cases of agreements with partners, for operators."""

from __future__ import annotations

from datetime import datetime

from chassis.db.database import Session
from onehall.contracts.errors import Fault, InvalidInput, NotFound
from services.cases.catalogue.in_memory import Catalogue
from services.cases.core.partners import domain, store
from services.cases.core.partners.domain import FilingAgreement


class ReferenceTaken(Exception):
    """The partner has an agreement with this reference already. The arguments are the partner and the reference."""


def add_agreement(session: Session, catalogue: Catalogue, agreement: FilingAgreement, now: datetime) -> FilingAgreement:
    """Let a partner file cases of some items. Raise `InvalidInput` or `ReferenceTaken`."""
    items = [item for item in catalogue.all() if not item.is_joint]
    departments = {name for item in catalogue.all() for name in item.departments}
    domain.require_agreement(agreement, {item.code for item in items}, departments, now)
    made = store.add(session, agreement, now)
    if made is None:
        raise ReferenceTaken(agreement.partner, agreement.reference)
    return made


def extend_agreement(
    session: Session, partner: str, reference: str, ends_at: datetime, now: datetime
) -> FilingAgreement:
    if ends_at <= now:
        raise InvalidInput([Fault(pointer="/until", rule="future", value=ends_at.isoformat())])
    return _require(store.change(session, partner, reference, ends_at=ends_at), partner, reference)


def end_agreement(session: Session, partner: str, reference: str, now: datetime) -> FilingAgreement:
    """End an agreement now. The partner can still follow the cases that it has filed, and hand in what is missing."""
    return _require(store.change(session, partner, reference, ended_at=now), partner, reference)


def _require(agreement: FilingAgreement | None, partner: str, reference: str) -> FilingAgreement:
    if agreement is None:
        raise NotFound("agreement", f"{partner}/{reference}")
    return agreement

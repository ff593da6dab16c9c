"""The registers and the hospital's agreement for local runs. Scripts rely on these names."""

from __future__ import annotations

from datetime import datetime, timedelta

from chassis.db.database import Session
from services.cases.documents.evidence_sources import store
from services.cases.documents.evidence_sources.agreements import Terms
from services.cases.documents.evidence_sources.domain import Registry

_IN_LIBRARY = (
    "social-security-card",
    "marriage-certificate",
    "cn-residence-permit",
    "cn-driving-licence",
    "cn-disability-card",
    "cn-retirement-certificate",
    "cn-employment-card",
    "cn-credit-code-certificate",
    "cn-property-certificate",
    "cn-vehicle-licence",
    "cn-vehicle-registration",
    "cn-diploma",
    "cn-food-business-licence",
)
REGISTERS = {
    "hospital": ("city-hospital", False, ("birth-medical-certificate",)),
    "households": ("public-security", True, ("household-register", "resident-identity-card")),
    "licences": ("market-regulation", True, ("company-licence",)),
    "library": ("provincial-library", True, _IN_LIBRARY),
}
"""Map each register to its owner, whether that is a department, and its kinds of evidence. The name of a register is
also the path of its URL."""

_REFERENCE = "demo"
_YEARS = timedelta(days=3_650)


def seed_registers(session: Session, url: str | None, now: datetime) -> None:
    """Add the demo's registers and agreement. Repeated calls do not reopen an ended agreement or extend a running one.

    `url` is the URL of the demo's registers; without it, none are added.
    """
    if url is not None:
        for name, (owner, is_department, kinds) in REGISTERS.items():
            registry = Registry(name, owner, is_department, f"{url}/{name}", "onehall", kinds, name == "library")
            store.save_registry(session, registry, now)
    terms = Terms({"birth-medical-certificate": None}, ("birth-registration", "newborn-insurance"), now, now + _YEARS)
    store.add_agreement(session, "city-hospital", _REFERENCE, terms, now)

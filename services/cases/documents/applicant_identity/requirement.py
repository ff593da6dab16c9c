"""Which services demand a verified identity: the city's choice, unless an item makes an exception."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from onehall.contracts.errors import VERIFIED_APPLICANT, VERIFIED_IDENTITY, NotPermitted
from onehall.contracts.identity_verification import Requirement
from services.cases.catalogue.in_memory import Catalogue
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity.filer import describe_filer


def is_required(catalogue: Catalogue, code: str, city_choice: Requirement | None) -> bool:
    """The published version counts, also for a draft that was begun under an earlier one.

    A joint item demands what any of its parts does, because people must learn it before they choose the parts.
    """
    item = catalogue.get(code)
    parts = [catalogue.get(part.item) for part in item.parts if part.item in catalogue]
    return any(offered.description.get("verified_identity", city_choice) == "required" for offered in (item, *parts))


def require_verified(tx: Transaction, code: str, account: Mapping[str, Any] | None) -> None:
    """Raise `NotPermitted` if the item demands a verified identity, and the applicant or their agent has none."""
    if not is_required(tx.catalogue, code, tx.verified_identity):
        return
    filer = describe_filer(tx.actor, account, tx.now)
    if filer["identity"] == "verified":
        return
    is_represented = filer["route"] in ("agent", "written-authority")
    if is_represented and filer["person"] and filer["person"]["verification"] is None:
        raise NotPermitted("submit_case", VERIFIED_APPLICANT)
    raise NotPermitted("submit_case", VERIFIED_IDENTITY)

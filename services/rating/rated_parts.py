"""Remembers in which bundle a company's rated case was filed, so that a mandate for the bundle covers the rating.

Only companies need this, because a person's agents never read ratings. An anonymous rating leaves no row.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from sqlalchemy import text

from onehall.contracts.actors import is_company
from services.rating.transaction import Transaction

_SAVE: Final = text("INSERT INTO rated_parts (number, joint_item) VALUES (:number, :joint_item) ON CONFLICT DO NOTHING")
_LOAD: Final = text("SELECT joint_item FROM rated_parts WHERE number = :number")


def save(tx: Transaction, case: Mapping[str, Any]) -> None:
    """`case` is the rated case as the service `cases` has described it."""
    if case.get("joint_item") and is_company(case["applicant"]):
        tx.session.execute(_SAVE, {"number": case["number"], "joint_item": case["joint_item"]})


def load_joint_item(tx: Transaction, number: str | None) -> str | None:
    """Return the item of the case's bundle. It matters only under a mandate, so it is not read for other actors."""
    if tx.actor.mandate is None:
        return None
    return tx.session.execute(_LOAD, {"number": number}).scalar()

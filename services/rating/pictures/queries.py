"""Reads pictures for people who may read the rating or message that has them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from onehall.contracts.errors import NotFound
from onehall.contracts.files import JPEG, MEDIA_TYPES
from services.rating.pictures import store
from services.rating.pictures.commands import require_id
from services.rating.transaction import Transaction


def stored(tx: Transaction, owner_id: str, picture: str) -> dict[str, Any]:
    """Return where the gateway has stored a picture. The caller must have checked that the actor may see it."""
    row = store.get(tx.session, owner_id, require_id(picture))
    if row is None:
        raise NotFound("picture", str(picture)[:64])
    about = {"name": "", "media_type": MEDIA_TYPES[JPEG], "length": row.length, "sha256": row.sha256}
    return {"id": row.id, "parts": [[row.part, row.length]]} | about


def with_pictures(tx: Transaction, shown: Mapping[str, Any]) -> dict[str, Any]:
    """Return a citizen's message or a rectification after a bad rating with the pictures that belong to each entry of
    its `history`."""
    found = store.list_pictures(tx.session, [shown["id"]])
    history = [entry | {"pictures": found.get((shown["id"], entry["sequence"]), [])} for entry in shown["history"]]
    return {**shown, "history": history}

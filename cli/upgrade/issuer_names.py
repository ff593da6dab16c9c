"""Saves the name of its authority with each result of releases up to 0.4, so that the result keeps this name when the
directory changes."""

from __future__ import annotations

import json
import uuid
from collections.abc import Sequence
from typing import Final

from sqlalchemy import text

from cli.upgrade.cases_conversion import CasesConversion
from cli.upgrade.conversion import BATCH_SIZE, Batch
from services.cases.city.cross_region.issuing_authority import issuer_of
from services.cases.core.transaction import Transaction

_UNNAMED: Final = text(
    "SELECT CAST(id AS text) FROM results WHERE issuer_name IS NULL AND id > CAST(:after AS uuid)"
    " ORDER BY results.id LIMIT :most"
)
_LOAD: Final = text(
    """
    SELECT CAST(id AS text) AS id, item, item_version, department,
        (SELECT region FROM cases WHERE cases.number = results.number) AS region
    FROM results WHERE id = ANY (CAST(:ids AS uuid[]))
    """
)
_SAVE: Final = text(
    """
    UPDATE results SET issuer_name = CAST(named.name AS jsonb)
    FROM unnest(CAST(:ids AS uuid[]), CAST(:names AS text[])) AS named (id, name)
    WHERE results.id = ANY (CAST(:ids AS uuid[])) AND results.id = named.id
    """
)


class NameIssuers(CasesConversion):
    name = "name-issuers"

    @staticmethod
    def convert(tx: Transaction, cursor: str) -> Batch | None:
        after = cursor or str(uuid.UUID(int=0))
        ids = tx.session.execute(_UNNAMED, {"after": after, "most": BATCH_SIZE}).scalars().all()
        if not ids:
            return None
        save_issuer_names(tx, ids)
        return Batch(ids[-1], len(ids))


def save_issuer_names(tx: Transaction, results: Sequence[str]) -> None:
    names = {}
    for row in tx.session.execute(_LOAD, {"ids": list(results)}).all():
        item = tx.item(row.item, row.item_version)
        issuer = issuer_of(tx.places, tx.catalogue, item, row.region or "", row.department)
        names[row.id] = json.dumps(issuer.name or {})
    tx.session.execute(_SAVE, {"ids": list(names), "names": list(names.values())})

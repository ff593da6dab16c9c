"""Lists a hall's paired kiosks, and revokes a pairing. The pairing itself is a cookie that the gateway has encrypted,
so a kiosk is known here from its first use."""

from __future__ import annotations

from typing import Final

from sqlalchemy import text

from chassis.domain.responses.hall_board import PairedKiosk
from onehall.contracts.errors import NotFound
from services.cases.core.transaction import Transaction
from services.cases.hall_queue.tickets import require_clerk, require_issuer

_LIST: Final = text(
    "SELECT device, first_used_at, last_used_at FROM kiosks WHERE hall = :hall AND revoked_at IS NULL"
    " ORDER BY last_used_at DESC, device"
)
_REVOKE: Final = text(
    "UPDATE kiosks SET revoked_at = coalesce(revoked_at, :now) WHERE hall = :hall AND device = :device"
)


def confirm_kiosk(tx: Transaction, hall: str) -> None:
    """Raise `NotPermitted` if the calling kiosk's pairing was revoked."""
    require_issuer(tx, hall)


def get_kiosks(tx: Transaction) -> list[PairedKiosk]:
    rows = tx.session.execute(_LIST, {"hall": require_clerk(tx).code})
    return [
        PairedKiosk(device=device, first_used_at=first.isoformat(), last_used_at=last.isoformat())
        for device, first, last in rows
    ]


def revoke_kiosk(tx: Transaction, device: str) -> None:
    hall = require_clerk(tx)
    if not tx.session.execute(_REVOKE, {"hall": hall.code, "device": device, "now": tx.now}).rowcount:
        raise NotFound("kiosk", "")

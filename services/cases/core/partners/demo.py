"""The agreement with a partner for local runs. Scripts rely on these names."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Final

from chassis.db.database import Session
from services.cases.core.partners import store
from services.cases.core.partners.domain import FilingAgreement

PARTNER: Final = "city-bank"
_NAME: Final = {"zh-Hans": "市商业银行", "zh-Hant": "市商業銀行", "en": "City Bank"}
_ITEMS: Final = ("elderly-card", "residence-permit")
_YEARS: Final = timedelta(days=3_650)


def seed_partner(session: Session, now: datetime) -> None:
    """Add the demo's agreement. Repeated calls do not reopen an ended one or extend a running one."""
    store.add(session, FilingAgreement(PARTNER, "demo", _NAME, _ITEMS, now + _YEARS), now)

"""The table of postal addresses. They are encrypted (column `sealed`)."""

from __future__ import annotations

from sqlalchemy import Column, ForeignKey, LargeBinary, Table, Text

from services.identity.core.tables import Moment, metadata

postal_addresses = Table(
    "postal_addresses",
    metadata,
    Column("subject", Text, ForeignKey("accounts.subject"), primary_key=True),
    Column("sealed", LargeBinary, nullable=False),
    Column("changed_at", Moment, nullable=False),
)

"""The table of forms that people sent after their session had ended. Their contents are encrypted (column `sealed`)."""

from __future__ import annotations

from sqlalchemy import Column, ForeignKey, LargeBinary, Table, Text

from services.identity.core.tables import Moment, metadata

unsent_forms = Table(
    "unsent_forms",
    metadata,
    Column("id", Text, primary_key=True),
    Column("subject", Text, ForeignKey("accounts.subject"), nullable=False, index=True),
    Column("clerk", Text, ForeignKey("accounts.subject"), index=True),  # the clerk who typed the form at the counter
    Column("sealed", LargeBinary, nullable=False),
    Column("kept_at", Moment, nullable=False, index=True),
)

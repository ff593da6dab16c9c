"""The table of mandate requests (requests to act for another person)."""

from __future__ import annotations

from sqlalchemy import Column, ForeignKey, Index, LargeBinary, Table, Text
from sqlalchemy.dialects.postgresql import UUID

from services.identity.core.tables import Moment, metadata

mandate_requests = Table(
    "mandate_requests",
    metadata,
    Column("id", UUID(as_uuid=False), primary_key=True),
    Column("agent", Text, ForeignKey("accounts.subject"), nullable=False),
    # the blind index of the phone number, as in the table `identifiers`. At key rotation, it is replaced together with
    # the one there or in `invited_identifiers`
    Column("phone_index", LargeBinary, nullable=False),
    Column("named", Text, nullable=False),  # the number, masked
    Column("item", Text),  # null for everything
    Column("asked_at", Moment, nullable=False),
    Column("answered_at", Moment),
    Column("answer", Text),
    Column("principal", Text, ForeignKey("accounts.subject")),
    Column("mandate", UUID(as_uuid=False)),
    Index("mandate_requests_of_agent", "agent", "asked_at"),
    Index("mandate_requests_of_phone", "phone_index", "asked_at"),
    Index("mandate_requests_of_principal", "principal"),
)

"""The table of push endpoints, the browsers and chats in which a person gets notifications. Their addresses are
encrypted (column `sealed`)."""

from __future__ import annotations

from sqlalchemy import Column, ForeignKey, Index, LargeBinary, Table, Text

from services.identity.core.tables import Moment, metadata

endpoints = Table(
    "endpoints",
    metadata,
    Column("id", Text, primary_key=True),
    Column("subject", Text, ForeignKey("accounts.subject"), nullable=False, index=True),
    Column("channel", Text, nullable=False),
    Column("sealed", LargeBinary, nullable=False),
    Column("address_hash", Text, nullable=False),
    Column("sid", Text, nullable=False, index=True),  # the browser session, which may have expired since
    Column("browser", Text),
    Column("added_at", Moment, nullable=False),
)
Index("endpoints_address", endpoints.c.channel, endpoints.c.address_hash, unique=True)

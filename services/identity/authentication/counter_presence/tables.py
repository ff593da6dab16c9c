"""The tables of citizens' visits at a counter, and of the proofs that a citizen stands there."""

from __future__ import annotations

from sqlalchemy import Column, ForeignKey, Table, Text
from sqlalchemy.dialects.postgresql import UUID

from services.identity.core.tables import Moment, Words, metadata

presences = Table(
    "presences",
    metadata,
    Column("secret_hash", Text, primary_key=True),
    Column("subject", Text, ForeignKey("accounts.subject"), nullable=False),
    Column("clerk", Text, ForeignKey("accounts.subject"), nullable=False),
    Column("way", Text, nullable=False),
    Column("created_at", Moment, nullable=False),
    Column("expires_at", Moment, nullable=False),
)

# a citizen's visit at a counter. Its tokens belong to the token family of the clerk
visits = Table(
    "visits",
    metadata,
    Column("secret_hash", Text, primary_key=True),
    Column("subject", Text, ForeignKey("accounts.subject"), nullable=False),
    Column("clerk", Text, ForeignKey("accounts.subject"), nullable=False),
    Column("family_id", Text, ForeignKey("token_families.id", ondelete="CASCADE"), nullable=False, index=True),
    Column("scope", Text, nullable=False),
    Column("checks", Words, nullable=False),
    Column("began_at", Moment, nullable=False),
    Column("ends_at", Moment, nullable=False),
    Column("membership", UUID(as_uuid=False)),  # of the person at the counter, if the subject is a company
    Column("guardianship", UUID(as_uuid=False)),  # of the person at the counter, if the subject is their ward
)

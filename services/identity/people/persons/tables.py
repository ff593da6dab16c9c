"""The tables of unfinished registrations, of requests to the population register, and of messages to people whose
address somebody else has entered."""

from __future__ import annotations

from sqlalchemy import BigInteger, Column, ForeignKey, Identity, LargeBinary, Table, Text
from sqlalchemy.dialects.postgresql import JSONB

from services.identity.core.tables import Moment, Words, metadata

# a registration that a person has begun. The row is deleted when they have finished it, or when the time is over
registrations = Table(
    "registrations",
    metadata,
    Column("secret_hash", Text, primary_key=True),
    Column("addresses", LargeBinary, nullable=False),  # phone, mail; encrypted
    Column("locale", Text, nullable=False),
    Column("challenges", JSONB, nullable=False),  # kind -> the one-time code's challenge
    Column("proved", Words, nullable=False),  # kinds
    Column("expires_at", Moment, nullable=False, index=True),
)

# a request to the population register. The row is added before the register is asked
registry_checks = Table(
    "registry_checks",
    metadata,
    Column("id", BigInteger, Identity(always=True), primary_key=True),
    Column("subject", Text, ForeignKey("accounts.subject"), nullable=False, index=True),
    Column("asked_at", Moment, nullable=False),
    Column("outcome", Text),
)

# when a person was last notified that somebody else has entered their number or address. They are notified once a day
# at most
claim_notices = Table(
    "claim_notices",
    metadata,
    Column("subject", Text, ForeignKey("accounts.subject"), primary_key=True),
    Column("told_at", Moment, nullable=False),
)

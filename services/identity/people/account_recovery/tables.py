"""The tables for account recovery (password reset)."""

from __future__ import annotations

from sqlalchemy import Boolean, Column, ForeignKey, Table, Text, UniqueConstraint

from services.identity.core.tables import Moment, Words, metadata

# a person who says that an account is theirs. There is also a row if there is no such account
recovery_attempts = Table(
    "recovery_attempts",
    metadata,
    Column("secret_hash", Text, primary_key=True),
    Column("subject", Text, ForeignKey("accounts.subject"), index=True),
    Column("way", Text, nullable=False),
    Column("challenge", Text, nullable=False),
    Column("other_challenge", Text),  # the challenge of the code that was sent to the other address
    Column("proofs", Words, nullable=False),
    Column("begun_at", Moment, nullable=False),
    Column("expires_at", Moment, nullable=False, index=True),
    Column("locale", Text),  # the language of the page on which it began; null: the account's language
)

# a recovery that still waits, or that the person can finish with a link
recoveries = Table(
    "recoveries",
    metadata,
    Column("id", Text, primary_key=True),
    Column("subject", Text, ForeignKey("accounts.subject"), nullable=False),
    Column("way", Text, nullable=False),  # `mail`, `sms`, `counter` or `operator`
    Column("loses_factors", Boolean, nullable=False),
    Column("begun_at", Moment, nullable=False),
    Column("ready_at", Moment, nullable=False),
    Column("expires_at", Moment, nullable=False, index=True),
    Column("locale", Text),  # the same as in the attempt
    UniqueConstraint("subject", "way"),
)

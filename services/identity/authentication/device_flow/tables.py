"""The tables for signing in at a kiosk with a phone (device authorization). The secret code of the device and the code
that the person types in are stored only as hashes."""

from __future__ import annotations

from sqlalchemy import Column, ForeignKey, Integer, Table, Text

from services.identity.core.tables import Moment, Words, metadata

device_authorizations = Table(
    "device_authorizations",
    metadata,
    Column("device_code_hash", Text, primary_key=True),
    Column("user_code_hash", Text, nullable=False, unique=True),
    Column("client_id", Text, ForeignKey("clients.id"), nullable=False, index=True),
    Column("scope", Text, nullable=False),
    Column("device_name", Text),
    Column("created_at", Moment, nullable=False),
    Column("expires_at", Moment, nullable=False),
    Column("interval_seconds", Integer, nullable=False),
    Column("polled_at", Moment),
    Column("decision", Text),
    Column("subject", Text, ForeignKey("accounts.subject")),
    Column("signed_in_at", Moment),
    Column("amr", Words, nullable=False, server_default="{pwd}"),
)

# the rate limit of user codes: how many wrong codes were entered since the time window began. There is a row for each
# account, and the row `*` for all accounts together
user_code_tries = Table(
    "user_code_tries",
    metadata,
    Column("subject", Text, primary_key=True),
    Column("began_at", Moment, nullable=False),
    Column("wrong", Integer, nullable=False),
)

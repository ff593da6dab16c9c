"""The tables of upstreams: the external logins, who is linked with them, and people who came back and must still answer
a question."""

from __future__ import annotations

from sqlalchemy import Boolean, Column, ForeignKey, LargeBinary, Table, Text
from sqlalchemy.dialects.postgresql import JSONB

from services.identity.core.tables import Moment, metadata

upstreams = Table(
    "upstreams",
    metadata,
    Column("name", Text, primary_key=True),
    Column("kind", Text, nullable=False),
    Column("label", JSONB, nullable=False),  # its name on the button, by language
    Column("source", Text, nullable=False),  # whose ids `upstream_links.their_subject` are
    Column("options", LargeBinary, nullable=False),  # encrypted, because secrets are among them
    Column("is_open", Boolean, nullable=False),
    Column("added_at", Moment, nullable=False),
    Column("added_options", JSONB, nullable=False, server_default="{}"),  # see `base.added`
)

upstream_links = Table(
    "upstream_links",
    metadata,
    Column("upstream", Text, ForeignKey("upstreams.name", ondelete="CASCADE"), primary_key=True, index=True),
    Column("their_subject", Text, primary_key=True),
    Column("subject", Text, ForeignKey("accounts.subject"), nullable=False, index=True),
    Column("linked_at", Moment, nullable=False),
    Column("used_at", Moment, nullable=False),
    Column("tells_time", Boolean),  # whether the last response had the time of the sign-in; null if unknown
)

upstream_arrivals = Table(
    "upstream_arrivals",
    metadata,
    Column("secret_hash", Text, primary_key=True),
    Column("upstream", Text, ForeignKey("upstreams.name", ondelete="CASCADE"), nullable=False),
    Column("sealed", LargeBinary, nullable=False),
    Column("expires_at", Moment, nullable=False, index=True),
)

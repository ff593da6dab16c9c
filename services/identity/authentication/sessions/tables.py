"""The tables of clients that take part in browser sessions, and of clients that must still be notified that a session
has ended."""

from __future__ import annotations

from sqlalchemy import Column, ForeignKey, Index, Integer, Table, Text

from services.identity.core.tables import Moment, metadata

# each row is a client that has received tokens in a session. It is deleted when the session ends
client_sessions = Table(
    "client_sessions",
    metadata,
    Column("sid", Text, primary_key=True),
    Column("client_id", Text, ForeignKey("clients.id"), primary_key=True),
    Column("subject", Text, ForeignKey("accounts.subject"), nullable=False, index=True),
    Column("began_at", Moment, nullable=False),
)

# each row is a notice that a client has not accepted yet, which notifies it that a session has ended. Its token is
# signed when it is sent
logout_notices = Table(
    "logout_notices",
    metadata,
    Column("id", Text, primary_key=True),
    Column("client_id", Text, ForeignKey("clients.id"), nullable=False),
    Column("subject", Text, ForeignKey("accounts.subject"), nullable=False),
    Column("sid", Text, nullable=False),
    Column("created_at", Moment, nullable=False),
    Column("next_attempt_at", Moment, nullable=False),
    Column("attempts", Integer, nullable=False),
)

Index("logout_notices_due", logout_notices.c.client_id, logout_notices.c.next_attempt_at, logout_notices.c.id)

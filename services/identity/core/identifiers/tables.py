"""The tables of identifiers, such as ID numbers, and of changes to the levels of assurance, which say how well a
person's identity was checked. The column `sealed` has the encrypted value."""

from __future__ import annotations

from sqlalchemy import BigInteger, Column, ForeignKey, Identity, Index, LargeBinary, SmallInteger, Table, Text
from sqlalchemy.dialects.postgresql import UUID

from services.identity.core.tables import Moment, metadata

# only one account can have confirmed a value. Others may enter the same value without confirming it, but that does not
# stop the real owner from confirming it
identifiers = Table(
    "identifiers",
    metadata,
    Column("subject", Text, ForeignKey("accounts.subject"), primary_key=True),
    Column("kind", Text, primary_key=True),
    Column("sealed", LargeBinary, nullable=False),
    Column("blind_index", LargeBinary, nullable=False),
    Column("key_id", Text, nullable=False),
    Column("confirmed_at", Moment),
    Column("unreachable_at", Moment),  # email addresses only: when a message to it had a hard bounce
)
Index("ix_identifiers_blind_index", identifiers.c.blind_index)
Index("ix_identifiers_key_id", identifiers.c.key_id)
Index(
    "one_account_each",
    identifiers.c.kind,
    identifiers.c.blind_index,
    unique=True,
    postgresql_where=identifiers.c.confirmed_at.is_not(None),
)

invited_identifiers = Table(
    "invited_identifiers",
    metadata,
    Column("id", UUID(as_uuid=False), primary_key=True),
    Column("subject", Text, ForeignKey("accounts.subject"), nullable=False),  # the person or company that invites
    Column("kind", Text, nullable=False),
    Column("sealed", LargeBinary, nullable=False),
    Column("blind_index", LargeBinary, nullable=False),
    Column("key_id", Text, nullable=False),
    Column("expires_at", Moment, nullable=False),
)

# who has raised the level of an account, when and how. Rows of this table never change
assurance_changes = Table(
    "assurance_changes",
    metadata,
    Column("id", BigInteger, Identity(always=True), primary_key=True),
    Column("subject", Text, ForeignKey("accounts.subject"), nullable=False, index=True),
    Column("level", SmallInteger, nullable=False),
    Column("method", Text, nullable=False),  # `registry`, `counter` or `demo`
    Column("by", Text),  # the clerk's subject
    Column("at", Moment, nullable=False),
    Index("assurance_changes_by_method", "method"),
)

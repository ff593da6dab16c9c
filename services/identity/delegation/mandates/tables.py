"""The table of permissions to act for another person (mandates). A row stays after the permission has ended. So people
can see who could act for them, and until when."""

from __future__ import annotations

from sqlalchemy import Column, ForeignKey, Index, LargeBinary, Table, Text, text
from sqlalchemy.dialects.postgresql import UUID

from services.identity.core.tables import Moment, metadata

mandates = Table(
    "mandates",
    metadata,
    Column("id", UUID(as_uuid=False), primary_key=True),
    Column("kind", Text, nullable=False),
    Column("principal", Text, ForeignKey("accounts.subject"), nullable=False),
    # null if the person who was named has no account. The person who gives the permission does not learn this
    Column("agent", Text, ForeignKey("accounts.subject")),
    Column("named", Text),  # the name by which the principal named the agent, masked
    # while there is no agent: the blind index of the number or address whose holder can accept the offer
    Column("named_index", LargeBinary),
    Column("item", Text),
    Column("number", Text),
    Column("created_at", Moment, nullable=False),
    Column("accepted_at", Moment),
    Column("ends_at", Moment, nullable=False),
    Column("ended_at", Moment),
    Column("ended_by", Text),
    Column("confirmed_by", Text),  # the clerk who has confirmed the mandate
    # the client with which it was given. Null if that was not recorded
    Column("client", Text),
    Column("proof", Text),  # the kind of document by which a clerk has recorded a guardian
    Column("countersigned_by", Text),  # the second clerk of a guardianship
    Column("rests_since", Moment),
    Index(
        "guardianships_waiting",
        "created_at",
        "id",
        postgresql_where=text("kind = 'guardianship' AND accepted_at IS NULL AND ended_at IS NULL"),
    ),
    Index("mandates_of_named", "named_index", postgresql_where=text("named_index IS NOT NULL")),
    Index("mandates_of_principal", "principal", "created_at"),
    Index("mandates_of_agent", "agent", "created_at"),
)

"""The tables of companies and their members. A company's name is that of its account."""

from __future__ import annotations

from sqlalchemy import Boolean, Column, ForeignKey, Index, Integer, LargeBinary, Table, Text, text
from sqlalchemy.dialects.postgresql import UUID

from services.identity.core.tables import Moment, Words, metadata

companies = Table(
    "companies",
    metadata,
    Column("subject", Text, ForeignKey("accounts.subject"), primary_key=True),
    Column("credit_code", Text, nullable=False, unique=True),
    Column("address", Text, nullable=False),
    Column("is_deregistered", Boolean, nullable=False, server_default="false"),
    Column("checked_at", Moment, nullable=False),  # when the register was last asked
    # a new representative whom one clerk has confirmed, and who waits for a second one
    Column("candidate", Text),
    Column("candidate_clerk", Text),
    Column("candidate_at", Moment),
    Column("version", Integer, nullable=False, server_default="0"),  # of its last event `company.changed`
    Index("companies_by_check", "checked_at"),
)

company_members = Table(
    "company_members",
    metadata,
    Column("id", UUID(as_uuid=False), primary_key=True),
    Column("company", Text, ForeignKey("companies.subject"), nullable=False),
    Column("person", Text, ForeignKey("accounts.subject")),  # null if no account had the invited number
    Column("role", Text, nullable=False),
    Column("items", Words, nullable=False),
    # the invited number, masked and as a blind index, by which somebody who registers later finds the invitation
    Column("named", Text),
    Column("named_index", LargeBinary),
    Column("proof", Text),
    Column("needs_review", Boolean, nullable=False),
    Column("offered_at", Moment, nullable=False),
    Column("offered_by", Text, nullable=False),
    Column("accepted_at", Moment),
    Column("ended_at", Moment),
    Column("ended_by", Text),
    Index("company_members_of_company", "company"),
    Index("company_members_of_person", "person"),
    Index("company_members_invited", "named_index", postgresql_where=text("accepted_at IS NULL")),
    Index(
        "company_members_once",
        "company",
        "person",
        unique=True,
        postgresql_where=text("accepted_at IS NOT NULL AND ended_at IS NULL"),
    ),
    Index(
        "company_members_one_representative",
        "company",
        unique=True,
        postgresql_where=text("role = 'representative' AND ended_at IS NULL"),
    ),
)

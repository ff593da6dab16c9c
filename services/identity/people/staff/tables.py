"""The tables of offices whose upstream gives staff their roles, of these staff, and of new staff."""

from __future__ import annotations

from sqlalchemy import Boolean, Column, ForeignKey, Index, LargeBinary, Table, Text
from sqlalchemy.dialects.postgresql import ARRAY, JSONB, UUID

from services.identity.core.tables import Moment, metadata

offices = Table(
    "offices",
    metadata,
    Column("upstream", Text, ForeignKey("upstreams.name", ondelete="CASCADE"), primary_key=True),
    Column("rules", JSONB, nullable=False),  # group-to-role mapping (`role_mapping_rules`)
    Column("has_list", Boolean, nullable=False),  # whether the upstream lists who works there
    Column("read_at", Moment),  # when a process has last begun to read the list
)

office_posts = Table(
    "office_posts",
    metadata,
    Column("subject", Text, ForeignKey("accounts.subject"), primary_key=True),
    Column("upstream", Text, ForeignKey("offices.upstream", ondelete="CASCADE"), nullable=False, index=True),
    Column("groups", ARRAY(Text), nullable=False),
    Column("roles", ARRAY(Text), nullable=False),  # the roles that come from there
    Column("department", Text),
    Column("hall", Text),
    Column("renewal", LargeBinary),  # an encrypted refresh token, to check the person at the upstream
    Column("refused_at", Moment),  # since when the upstream no longer accepts that token
    Column("sign_out_hint", LargeBinary),  # the newest ID token, encrypted
    Column("check_error", Text),  # why the last check of this person had no result
)
"""When a link is deleted, a trigger clears the tokens and the groups that came with it."""

office_revocations = Table(
    "office_revocations",
    metadata,
    Column("upstream", Text, ForeignKey("offices.upstream", ondelete="CASCADE"), primary_key=True),
    Column("person_hash", LargeBinary, primary_key=True),  # SHA-256 of the person's id at the upstream
    Column("roles", ARRAY(Text), nullable=False),  # the roles that an operator has revoked
    Column("groups", ARRAY(Text), nullable=False),  # the person's groups at that time
    Column("post", Text, nullable=False),  # what these groups gave (`Post.words`)
)
"""It refers to no account, so that a revocation outlasts the account and the link."""

new_staff = Table(
    "new_staff",
    metadata,
    Column("id", UUID(as_uuid=False), primary_key=True),
    Column("at", Moment, nullable=False),
    Column("account", Text, nullable=False),
    Column("department", Text, nullable=False),
    Column("roles", ARRAY(Text), nullable=False),
    Column("added_by", Text),
    Column("reason", Text),  # null means that the row is about a role
    Index("new_staff_of_department", "department", "at", "id"),
)
"""It has no foreign key, so that closing the account does not remove the row."""

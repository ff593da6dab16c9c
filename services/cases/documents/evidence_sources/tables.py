"""The tables of registers, questions to them and agreements."""

from __future__ import annotations

from sqlalchemy import (
    ARRAY,
    Boolean,
    Column,
    DateTime,
    ForeignKey,
    Integer,
    LargeBinary,
    MetaData,
    SmallInteger,
    Table,
    Text,
    Uuid,
    func,
)
from sqlalchemy.dialects.postgresql import JSONB

metadata = MetaData()

_Moment = DateTime(timezone=True)

registries = Table(
    "registries",
    metadata,
    Column("name", Text, primary_key=True),
    Column("owner", Text, nullable=False),  # the department or organisation that it answers for
    Column("is_department", Boolean, nullable=False),
    Column("url", Text, nullable=False),
    Column("client_id", Text, nullable=False),
    Column("kinds", ARRAY(Text), nullable=False),
    Column("made_at", _Moment, nullable=False),
    Column("ended_at", _Moment),
    Column("failures", Integer, nullable=False, server_default="0"),
    Column("rests_until", _Moment),
    # a register of records has these, and no kinds
    Column("record_types", ARRAY(Text), nullable=False, server_default="{}"),
    Column("max_requests", Integer, nullable=False, server_default="4"),
    Column("region", Text),
    Column("at_counter", Boolean, nullable=False, server_default="false"),
    Column("for_applications", Boolean, nullable=False, server_default="false"),
    Column("gives_lists", Boolean, nullable=False, server_default="false"),
)

# one row for each question; its search keys are deleted when it is finished
registry_questions = Table(
    "registry_questions",
    metadata,
    Column("id", Uuid(as_uuid=False), primary_key=True),
    Column("registry", Text, ForeignKey("registries.name"), nullable=False),
    Column("evidence", Uuid(as_uuid=False), nullable=False),
    Column("number", Text, nullable=False),
    Column("asks", SmallInteger, nullable=False),
    Column("kind", Text, nullable=False),
    Column("item", Text, nullable=False),
    Column("keys", LargeBinary),  # encrypted
    Column("attempts", Integer, nullable=False, server_default="0"),
    Column("next_attempt_at", _Moment),
    Column("accepts_list", Boolean, nullable=False, server_default="false"),
    Column("taken_until", _Moment),  # the lease of the process that sends it
    Column("until", _Moment, nullable=False),
    Column("asked_at", _Moment, nullable=False),
    Column("outcome", Text),
    Column("finished_at", _Moment),
)

source_agreements = Table(
    "source_agreements",
    metadata,
    Column("id", Uuid(as_uuid=False), primary_key=True, server_default=func.gen_random_uuid()),
    Column("source", Text, nullable=False),
    Column("reference", Text, nullable=False),
    Column("documents", JSONB, nullable=False),
    Column("items", ARRAY(Text), nullable=False),
    Column("starts_at", _Moment, nullable=False),
    Column("ends_at", _Moment, nullable=False),
    Column("made_at", _Moment, nullable=False),
    Column("ended_at", _Moment),
)

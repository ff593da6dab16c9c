"""The tables of the audit log (`access_log`), and of citizens' disputes of a data access (`look_reports`).

The log is append-only: triggers, which a migration has set up, refuse to change or delete its entries. Columns named
`sealed` are encrypted; "unsealed" entries are not in the hash chain yet.
"""

from __future__ import annotations

from sqlalchemy import BigInteger, Boolean, Column, ForeignKey, Identity, Index, Integer, LargeBinary, Table, Text, text
from sqlalchemy.dialects.postgresql import UUID

from services.identity.core.tables import Moment, metadata

entries = Table(
    "access_log",
    metadata,
    Column("id", UUID(as_uuid=False), primary_key=True),
    Column("at", Moment, nullable=False),
    Column("account", Text, nullable=False),
    Column("viewer", Text, nullable=False),
    Column("client", Text, nullable=False),
    Column("role", Text, nullable=False),
    Column("department", Text),
    Column("channel", Text, nullable=False),
    Column("what", Text, nullable=False),
    Column("number", Text),
    Column("purpose", Text, nullable=False),
    Column("hall", Text),
    Column("detail", Text),
    # both are set once, when the entry gets its hash
    Column("position", BigInteger, unique=True),
    Column("hash", LargeBinary),
    Index("access_log_of_account", "account", "at", "id"),
    Index("access_log_of_viewer", "viewer", "at", "id"),
    Index("access_log_of_case", "number", "at", "id", postgresql_where=text("number IS NOT NULL")),
    Index("access_log_by_time", "at", "id"),
    Index("access_log_of_kind", "what", "at", "id"),
    Index("access_log_of_department", "department", "at", "id", postgresql_where=text("department IS NOT NULL")),
    Index("access_log_unsealed", "at", "id", postgresql_where=text("hash IS NULL")),
)

# counts the failures of the current window. It has no foreign key, which would lock the account against its owner
failed_sign_ins = Table(
    "failed_sign_ins",
    metadata,
    Column("account", Text, primary_key=True),
    Column("method", Text, primary_key=True),
    Column("role", Text, nullable=False),
    Column("department", Text),
    Column("channel", Text, nullable=False),
    Column("detail", Text, nullable=False),
    Column("attempts", Integer, nullable=False),
    Column("first_at", Moment, nullable=False),
    Column("last_at", Moment, nullable=False),
)

# this table has one row, the encrypted record of the log's last position and hash
head = Table(
    "access_log_head",
    metadata,
    Column("is_only", Boolean, primary_key=True),
    Column("sealed", LargeBinary, nullable=False),
)

# each row records one removal of old entries: which ones, and the hash from which that of the next entry is calculated
cuts = Table(
    "access_log_cuts",
    metadata,
    Column("number", Integer, primary_key=True),
    Column("first", BigInteger, nullable=False),
    Column("last", BigInteger, nullable=False, unique=True),
    Column("hash", LargeBinary, nullable=False),
    Column("before", Moment, nullable=False),
    Column("cut_at", Moment, nullable=False),
    Column("digest", LargeBinary, nullable=False),
    Column("sealed", LargeBinary, nullable=False),
)

# the results of the integrity checks of the hash chain. `fault` describes the first error
checks = Table(
    "access_log_checks",
    metadata,
    Column("id", BigInteger, Identity(always=True), primary_key=True),
    Column("checked_at", Moment, nullable=False),
    Column("position", BigInteger, nullable=False),
    Column("fault", Text),
)

# a report is deleted together with its entry. Its texts are encrypted, because people may name anybody in them
reports = Table(
    "look_reports",
    metadata,
    Column("id", UUID(as_uuid=False), primary_key=True),
    Column("entry", UUID(as_uuid=False), nullable=False, unique=True),
    Column("account", ForeignKey("accounts.subject"), nullable=False),
    Column("reason", LargeBinary, nullable=False),
    Column("reported_at", Moment, nullable=False),
    Column("due_at", Moment, nullable=False),
    Column("answer", LargeBinary),
    Column("answered_at", Moment),
    Column("answered_by", Text),
    Index("look_reports_of_account", "account"),
    Index("look_reports_open", "reported_at", "id", postgresql_where=text("answered_at IS NULL")),
    Index("look_reports_answered", "answered_at", "id", postgresql_where=text("answered_at IS NOT NULL")),
)

"""The table of one-time codes (OTP). A row stays for a day, because the codes of a day are counted. Its secret contents
are removed much earlier."""

from __future__ import annotations

from sqlalchemy import Boolean, Column, DateTime, Index, Integer, LargeBinary, Table, Text

from services.identity.core.tables import metadata

_Moment = DateTime(timezone=True)

one_time_codes = Table(
    "one_time_codes",
    metadata,
    Column("challenge", Text, primary_key=True),
    Column("purpose", Text, nullable=False),
    Column("subject", Text),
    Column("kind", Text),  # null if the code is for nobody
    Column("locale", Text),
    Column("address_hash", Text, nullable=False),
    Column("address", LargeBinary),  # encrypted; removed after use
    Column("code_hash", Text),
    Column("code", LargeBinary),  # encrypted; removed once the code is sent, used, replaced or expired
    Column("attempts", Integer, nullable=False),
    Column("issued_at", _Moment, nullable=False),
    Column("expires_at", _Moment, nullable=False),
    Column("used_at", _Moment),
    Column("is_claim", Boolean),  # true if somebody says that the address is theirs; null means no
    Column("series", Text),  # hash of who it is for and in which browser they asked; null if the browser is not known
    Column("asked_from", Text),  # key of the caller's rate limit bucket, refunded when the code is used
)

Index("one_time_codes_address", one_time_codes.c.address_hash, one_time_codes.c.issued_at)
Index(
    "one_time_codes_subject",
    one_time_codes.c.subject,
    one_time_codes.c.issued_at,
    postgresql_where=one_time_codes.c.subject.is_not(None),
)
Index("one_time_codes_series", one_time_codes.c.series, postgresql_where=one_time_codes.c.series.is_not(None))
Index("one_time_codes_issued", one_time_codes.c.issued_at)

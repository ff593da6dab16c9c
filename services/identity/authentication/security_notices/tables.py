"""The tables of security notices. They do not contain the codes, which are calculated from the notice's id when it is
sent (see the module `keys`)."""

from __future__ import annotations

from sqlalchemy import Boolean, Column, ForeignKey, LargeBinary, Table, Text

from services.identity.core.tables import Moment, metadata

security_notices = Table(
    "security_notices",
    metadata,
    Column("id", Text, primary_key=True),
    Column("subject", Text, ForeignKey("accounts.subject"), nullable=False, index=True),
    Column("change", Text, nullable=False),
    Column("told_at", Moment, nullable=False),
    Column("expires_at", Moment, nullable=False, index=True),
    Column("used_at", Moment),
    Column("code_hash", Text, unique=True),
    Column("sealed_code", LargeBinary),  # only after a key rotation, when the code can no longer be calculated
    Column("recovery", Text),  # the recovery to which the link belongs
    Column("locale", Text),  # null means the account's language
)

# the addresses to which a notice goes, as they were at the time of the change, encrypted. If somebody changes an
# address later, the notice still reaches the owner
security_notice_addresses = Table(
    "security_notice_addresses",
    metadata,
    Column("notice", Text, ForeignKey("security_notices.id", ondelete="CASCADE"), primary_key=True),
    Column("kind", Text, primary_key=True),
    Column("is_former", Boolean, primary_key=True),
    # whether the account has lost this address because somebody has answered "this was not me"
    Column("is_displaced", Boolean, primary_key=True, server_default="false"),
    Column("subject", Text, ForeignKey("accounts.subject"), nullable=False, index=True),
    Column("sealed", LargeBinary, nullable=False),
    Column("blind_index", LargeBinary, nullable=False),
    Column("key_id", Text, nullable=False),
    Column("confirmed_at", Moment),
)

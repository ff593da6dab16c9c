"""Lets a security notice have addresses that the account has lost because somebody has answered "this was not me"."""

from alembic import op

revision = "0042"
down_revision = "0041"

_KEY = "ALTER TABLE security_notice_addresses DROP CONSTRAINT security_notice_addresses_pkey, ADD PRIMARY KEY ({})"


def upgrade() -> None:
    op.execute("ALTER TABLE security_notice_addresses ADD is_displaced boolean NOT NULL DEFAULT false")
    op.execute(_KEY.format("notice, kind, is_former, is_displaced"))

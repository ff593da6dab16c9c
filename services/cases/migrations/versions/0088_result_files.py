"""Store the digest of the file that an office issues with an approval."""

from alembic import op

revision = "0088"
down_revision = "0087"


def upgrade() -> None:
    # not in the encrypted content, because release 0.4 cannot read one with an unknown key
    op.execute("ALTER TABLE results ADD COLUMN file_sha256 text")

"""Answer a second press with the first answer, and keep the public parts of former signing keys."""

import sqlalchemy as sa
from alembic import op
from sqlalchemy.dialects.postgresql import JSONB

revision = "0044"
down_revision = "0043"


def upgrade() -> None:
    op.add_column("pushed_requests", sa.Column("answer", sa.LargeBinary))
    op.create_table(
        "former_signing_keys",
        sa.Column("kid", sa.Text, primary_key=True),
        sa.Column("public_jwk", JSONB, nullable=False),
        sa.Column("removed_at", sa.DateTime(timezone=True), nullable=False),
    )

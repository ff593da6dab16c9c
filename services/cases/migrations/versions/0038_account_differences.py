"""Save which answers of a filed form differ from what the applicant's account has confirmed."""

import sqlalchemy as sa
from alembic import op
from sqlalchemy.dialects.postgresql import ARRAY

revision = "0038"
down_revision = "0037"


def upgrade() -> None:
    op.create_table(
        "account_differences",
        sa.Column("number", sa.Text, primary_key=True),
        sa.Column("item", sa.Text, primary_key=True),
        sa.Column("fields", ARRAY(sa.Text), nullable=False),
    )

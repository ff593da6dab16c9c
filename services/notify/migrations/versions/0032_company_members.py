"""Add the copy of the companies' members, who get the companies' notifications."""

from alembic import op

revision = "0032"
down_revision = "0031"


def upgrade() -> None:
    op.execute(
        "CREATE TABLE company_members (company text, account text, items text[] NOT NULL,"
        " PRIMARY KEY (company, account))"
    )

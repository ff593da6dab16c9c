"""Record the cases of closed accounts. `identity` announces all of these accounts again, which fills the table."""

from alembic import op

revision = "0182"
down_revision = "0181"


def upgrade() -> None:
    op.execute(
        "CREATE TABLE closed_account_cases (number text PRIMARY KEY REFERENCES cases (number), account text NOT NULL)"
    )

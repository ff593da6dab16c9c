"""Remember with which version an import has withdrawn a service. Any later version outdates the mark."""

from alembic import op

revision = "0141"
down_revision = "0140"


def upgrade() -> None:
    op.execute("CREATE TABLE import_withdrawals (code text PRIMARY KEY, version integer NOT NULL)")

"""Delete the rows that show who has got a message about the answer to an anonymous rating."""

from alembic import op

revision = "0020"
down_revision = "0019"

_FORMER = "event IN ('rater.answered', 'rater.asked')"


def upgrade() -> None:
    for table in ("deliveries", "messages"):
        op.execute(f"DELETE FROM {table} WHERE {_FORMER}")  # noqa: S608 - the names are our own

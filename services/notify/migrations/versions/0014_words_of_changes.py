"""Add a trigger that wakes the service when there is a new bulletin about a changed service item. The service then
writes the words by which a search finds it."""

from alembic import op

revision = "0014"
down_revision = "0013"


def upgrade() -> None:
    op.execute("CREATE TRIGGER wake AFTER INSERT ON bulletin_versions FOR EACH STATEMENT EXECUTE FUNCTION wake()")

"""Notify processes of changes: the one that asks registers when there are new questions, and those that cache the
catalogue when items are published."""

from alembic import op

from chassis.tables import wake_on_insert

revision = "0039"
down_revision = "0038"


def upgrade() -> None:
    wake_on_insert(op, "registry_questions")
    # publishing always updates the only row of this table
    op.execute("CREATE TRIGGER wake AFTER UPDATE ON catalogue_revision FOR EACH STATEMENT EXECUTE FUNCTION wake()")

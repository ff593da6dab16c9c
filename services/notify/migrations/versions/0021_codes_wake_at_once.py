"""Add a trigger by which a new one-time code wakes the sender with a notification of its own. Other messages may be
collected for a moment, but codes must not wait."""

from alembic import op

revision = "0021"
down_revision = "0020"


def upgrade() -> None:
    op.execute(
        """
        CREATE FUNCTION wake_for_code() RETURNS trigger LANGUAGE plpgsql AS
        $$ BEGIN PERFORM pg_notify('codes', ''); RETURN NULL; END $$
        """
    )
    op.execute(
        """
        CREATE TRIGGER wake_for_code AFTER INSERT ON deliveries FOR EACH ROW WHEN (NEW.channel LIKE 'code-%')
        EXECUTE FUNCTION wake_for_code()
        """
    )

"""Add a table of the electronic seals on results. It stays empty where there is no seal service."""

from alembic import op

revision = "0061"
down_revision = "0060"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE result_seals (
            result uuid PRIMARY KEY REFERENCES results,
            id uuid NOT NULL UNIQUE,
            next_at timestamptz,
            due_since timestamptz NOT NULL,
            tries smallint NOT NULL DEFAULT 0,
            asked_at timestamptz,
            valid_until date,
            identifier text,
            fault text,
            media_type text,
            length integer,
            sha256 bytea CHECK (length(sha256) = 32)
        )
        """
    )
    op.execute("CREATE INDEX result_seals_due ON result_seals (next_at) WHERE next_at IS NOT NULL")
    # a trigger, because a result ends in many ways, and replicas of the former release end some, too
    op.execute(
        """
        CREATE FUNCTION look_at_seal() RETURNS trigger LANGUAGE plpgsql AS
        $$ BEGIN
            UPDATE result_seals SET next_at = now(), due_since = now(), tries = 0
            WHERE result = NEW.id AND (asked_at IS NOT NULL OR next_at IS NULL);
            RETURN NULL;
        END $$
        """
    )
    op.execute(
        """
        CREATE TRIGGER look_at_seal AFTER UPDATE OF status, valid_until ON results FOR EACH ROW
        WHEN (OLD.status IS DISTINCT FROM NEW.status OR OLD.valid_until IS DISTINCT FROM NEW.valid_until)
        EXECUTE FUNCTION look_at_seal()
        """
    )

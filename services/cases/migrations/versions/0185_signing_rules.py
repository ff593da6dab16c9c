"""Store the offices' rules for review and signature, and the level that a transferred case keeps."""

from alembic import op

revision = "0185"
down_revision = "0184"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE signing_rules (
            serial integer PRIMARY KEY, revision text NOT NULL UNIQUE, department text NOT NULL, region text NOT NULL,
            level smallint NOT NULL, saved_at timestamptz NOT NULL, saved_by text NOT NULL, reviewers jsonb NOT NULL,
            signers jsonb NOT NULL, services jsonb NOT NULL, handovers jsonb NOT NULL
        )
        """
    )
    op.execute("CREATE INDEX signing_rules_by_department ON signing_rules (department)")
    op.execute("ALTER TABLE cases ADD IF NOT EXISTS signing_floor integer NOT NULL DEFAULT 1")
    op.execute(
        """
        CREATE OR REPLACE FUNCTION signing_revision_of(text) RETURNS text
        LANGUAGE plpgsql STABLE PARALLEL SAFE AS $$
        BEGIN
            RETURN (
                SELECT revision FROM signing_rules
                WHERE EXISTS (SELECT FROM signing_rules WHERE department = $1)
                    OR EXISTS (SELECT FROM successors WHERE $1 IN (department, successor))
                ORDER BY serial DESC LIMIT 1
            );
        END $$
        """
    )

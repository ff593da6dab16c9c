"""Let the parts of a joint case know one document under different codes."""

from alembic import op

revision = "0095"
down_revision = "0094"


def upgrade() -> None:
    op.execute("ALTER TABLE joint_parts ADD COLUMN IF NOT EXISTS documents jsonb NOT NULL DEFAULT '{}'")
    # If the part uses a joint code for another document, the result begins with a hyphen, as no real code does.
    op.execute(
        """
        CREATE OR REPLACE FUNCTION code_in_part(case_number text, code text) RETURNS text LANGUAGE plpgsql STABLE AS $$
        DECLARE
            stem text := split_part(code, '--', 1);
            codes jsonb := (
                SELECT p.documents FROM cases c JOIN joint_parts p USING (joint, item) WHERE c.number = case_number
            );
        BEGIN
            RETURN coalesce(
                (SELECT min(key) FROM jsonb_each_text(codes) WHERE value = stem) || substr(code, length(stem) + 1),
                CASE WHEN codes ? stem THEN '-' || code ELSE code END
            );
        END
        $$
        """
    )

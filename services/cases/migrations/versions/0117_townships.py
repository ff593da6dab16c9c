"""Record which cases and officers belong to a township. Existing cases stay with the whole county."""

from alembic import op

revision = "0117"
down_revision = "0116"


def upgrade() -> None:
    op.execute("ALTER TABLE cases ADD COLUMN is_for_township boolean NOT NULL DEFAULT false")
    op.execute("ALTER TABLE case_staff ADD COLUMN township text")
    # a function with a low cost, so that the worklists of all other officers keep their index-only plans
    op.execute(
        """
        CREATE FUNCTION township_of_case(text) RETURNS text LANGUAGE sql STABLE PARALLEL SAFE COST 1 AS
        $$ SELECT left(region, 9) FROM cases WHERE number = $1 AND is_for_township AND length(region) > 6 $$
        """
    )

"""Note the last announcement of the city, and the name of the authority that has issued each result."""

from alembic import op

from chassis.tables import build_index

revision = "0086"
down_revision = "0085"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE IF NOT EXISTS city_announcement (
            id boolean PRIMARY KEY DEFAULT true CHECK (id),
            edition bigint NOT NULL,
            revision bigint NOT NULL,
            digest text NOT NULL,
            announced_at timestamptz NOT NULL
        )
        """
    )
    # null marks a result of a previous release, whose name `cases` saves in the background
    op.execute("ALTER TABLE results ADD COLUMN IF NOT EXISTS issuer_name jsonb")
    with op.get_context().autocommit_block():
        build_index(op, "results_without_issuer", "results (id) WHERE issuer_name IS NULL")

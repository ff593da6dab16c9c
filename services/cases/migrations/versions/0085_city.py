"""Store the city's directory and site settings in versions, and their pictures."""

from alembic import op

revision = "0085"
down_revision = "0084"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE city_versions (
            revision integer PRIMARY KEY,
            directory jsonb,
            is_declared boolean NOT NULL,
            undeclared_halls text[] NOT NULL,
            site jsonb NOT NULL,
            saved_at timestamptz NOT NULL,
            saved_by text NOT NULL
        )
        """
    )
    op.execute("CREATE TABLE city_pictures (digest text PRIMARY KEY, content bytea NOT NULL)")
    # a platform that has run before has shown the shipped places. A version without a directory stands for them
    op.execute(
        "INSERT INTO city_versions SELECT 1, NULL, false, '{}', '{}', now(), 'upgrade'"
        " WHERE EXISTS (SELECT FROM item_versions)"
    )

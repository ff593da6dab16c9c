"""Let a site name a person who has consented to its reports, by the `sub` that it knows."""

from alembic import op

revision = "0074"
down_revision = "0073"


def upgrade() -> None:
    op.execute("ALTER TABLE consents ADD COLUMN reported_sub text")
    op.execute(
        "CREATE UNIQUE INDEX consents_by_reported_sub ON consents (client_id, reported_sub)"
        " WHERE reported_sub IS NOT NULL"
    )

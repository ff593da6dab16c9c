"""Take messages off the public pages that got a further answer after they were published. Staff can publish them again,
with that answer."""

from alembic import op

revision = "0043"
down_revision = "0042"


def upgrade() -> None:
    op.execute(
        """
        WITH outdated AS (
            DELETE FROM published_messages AS published WHERE EXISTS (
                SELECT FROM matter_entries
                WHERE matter = published.id AND action = 'answer' AND at > published.published_at
            ) RETURNING id
        )
        UPDATE messages SET publication = 'wished' WHERE id IN (SELECT id FROM outdated)
        """
    )

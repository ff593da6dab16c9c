"""Record which department has served, which one a rectification counts for, and to which township work belongs.

Published answers get the name of the department that wrote them.
"""

from alembic import op

revision = "0027"
down_revision = "0026"


def upgrade() -> None:
    op.execute("SELECT lock_ratings()")
    op.execute("ALTER TABLE encounters ADD COLUMN responsible text, ADD COLUMN township text")
    op.execute("ALTER TABLE ratings ADD COLUMN responsible text, ADD COLUMN township text")
    op.execute("ALTER TABLE matters ADD COLUMN counted_for text, ADD COLUMN township text")
    op.execute("UPDATE matters SET township = '-' WHERE kind = 'message' AND number IS NULL AND length(region) > 6")
    op.execute(
        """
        UPDATE published_messages SET department = answers.department FROM (
            SELECT DISTINCT ON (id) id, matter_entries.department
            FROM published_messages JOIN matter_entries ON matter = id
            WHERE action = 'answer' AND at <= published_at ORDER BY id, sequence DESC
        ) AS answers
        WHERE answers.id = published_messages.id AND answers.department <> published_messages.department
        """
    )

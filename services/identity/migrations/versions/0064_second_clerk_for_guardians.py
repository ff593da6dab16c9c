"""Add a guardianship's second clerk, and let the guardianships without a proof rest.

ID numbers are encrypted, so this cannot tell who is an adult. It lists each guardianship for
`cli.upgrade.guardianships`, which resumes those of children.
"""

from alembic import op

revision = "0064"
down_revision = "0063"


def upgrade() -> None:
    op.execute("ALTER TABLE mandates ADD COLUMN countersigned_by text, ADD COLUMN rests_since timestamptz")
    op.execute(
        """
        WITH resting AS (
            UPDATE mandates SET accepted_at = NULL, rests_since = now()
            WHERE kind = 'guardianship' AND proof IS NULL AND ended_at IS NULL AND ends_at > now()
            RETURNING id
        )
        INSERT INTO schedule (name, key, due_at, next_at, data)
        SELECT 'review-guardianship', id::text, now(), now(), '{}' FROM resting
        """
    )
    op.execute(
        "CREATE INDEX guardianships_waiting ON mandates (created_at, id)"
        " WHERE kind = 'guardianship' AND accepted_at IS NULL AND ended_at IS NULL"
    )

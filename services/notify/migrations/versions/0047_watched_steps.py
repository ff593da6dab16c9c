"""Index the notices of an applicant's step with the other messages that may need a call."""

from alembic import op

revision = "0047"
down_revision = "0046"


def upgrade() -> None:
    op.execute("DROP INDEX messages_watched")
    op.execute(
        """
        CREATE INDEX messages_watched ON messages (at) WHERE event IN (
            'question.asked', 'case.approved', 'case.refused', 'case.not-accepted', 'case.answered',
            'case.acknowledged', 'reminder.step-due'
        ) AND reach IS DISTINCT FROM 'reached'
        """
    )

"""Note for which request of staff a file was uploaded. Staff see it when the applicant has submitted the answer.

Replicas of the former release leave the column empty: their files are handed in at once.
"""

from alembic import op

revision = "0053"
down_revision = "0052"


def upgrade() -> None:
    op.execute("ALTER TABLE attachments ADD COLUMN answers integer")

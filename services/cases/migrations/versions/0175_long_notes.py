"""Leave the notes whose words were cut off to `index_notes`. Releases up to 0.9 indexed only the first 500."""

from alembic import op

revision = "0175"
down_revision = "0174"


def upgrade() -> None:
    op.execute("UPDATE case_notes SET words = NULL WHERE cardinality(words) = 500")
    op.execute("DELETE FROM schedule WHERE name = 'reindex-long-notes'")

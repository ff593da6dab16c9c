"""Save which certificate has replaced which. `0055` fills this in for older ones.

`preferred_at` is set if an officer has decided that an older application counts more than a newer one.
"""

from alembic import op

revision = "0054"
down_revision = "0053"


def upgrade() -> None:
    op.execute("ALTER TABLE results ADD COLUMN replaced_by uuid, ADD COLUMN preferred_at timestamptz")

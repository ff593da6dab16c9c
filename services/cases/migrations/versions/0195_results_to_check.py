"""Let `onehall doctor` find the results that it checks without reading all others. A new result enters neither
index."""

from alembic import op

revision = "0195"
down_revision = "0194"


def upgrade() -> None:
    op.execute(
        "CREATE INDEX results_renewed ON results (valid_until) WHERE status = 'superseded' AND end_reason = 'renewed'"
    )
    op.execute(
        "CREATE INDEX results_without_company ON results (number)"
        " WHERE starts_with(holder, 'company:') AND company IS NULL AND decision = 'approved' AND status = 'valid'"
    )

"""Store which approvals are known to have a paper whose collection the office has to announce."""

from alembic import op

revision = "0196"
down_revision = "0195"


def upgrade() -> None:
    op.execute("ALTER TABLE cases ADD IF NOT EXISTS has_paper boolean NOT NULL DEFAULT false")
    op.execute(
        "CREATE INDEX cases_to_announce ON cases (department, number)"
        " WHERE has_paper AND collection = 'unannounced' AND delivered_by IS NULL"
    )

"""Store the region that has issued each result, because a reopened case can be transferred to another one."""

from alembic import op

revision = "0181"
down_revision = "0180"

# the next transfer says where the case was when the result was issued
_FILL = """
    UPDATE results SET region = coalesce((
        SELECT details ->> 'giver_region' FROM case_history
        WHERE number = results.number AND event = 'case.transferred' AND at > results.issued_at
        ORDER BY sequence LIMIT 1
    ), cases.region)
    FROM cases WHERE cases.number = results.number
"""


def upgrade() -> None:
    op.execute("ALTER TABLE results ADD COLUMN region text")
    op.execute(_FILL)
    op.execute("ALTER TABLE results ALTER region SET NOT NULL")
    op.execute("CREATE INDEX results_of_office ON results (department, item, region) WHERE decision = 'approved'")

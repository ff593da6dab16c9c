"""Store which papers have to be posted or sent to a hall, and which documents have to follow a transfer."""

from alembic import op

from chassis.tables import request_conversions

revision = "0183"
down_revision = "0182"

# up to release 1.0, what the first office had received counted as received by the next one
_UNCONFIRMED = """
    UPDATE cases SET papers = 'under-way'
    WHERE papers = 'received' AND status NOT IN ('closed', 'not_accepted', 'withdrawn', 'lapsed') AND (
        SELECT event FROM case_history
        WHERE number = cases.number AND event IN ('case.transferred', 'case.papers-received')
        ORDER BY sequence DESC LIMIT 1
    ) = 'case.transferred'
"""


def upgrade() -> None:
    op.execute(_UNCONFIRMED)
    op.execute(
        "CREATE INDEX cases_to_dispatch ON cases (department, number) WHERE collection IN ('to-send', 'post')"
        " AND delivered_by IS NULL AND papers IS DISTINCT FROM 'result-under-way'"
    )
    request_conversions(op, "route-papers")

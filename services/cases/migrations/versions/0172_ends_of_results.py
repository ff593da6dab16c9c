"""Store how results have ended, where older releases left that to be worked out on each read."""

from alembic import op

revision = "0172"
down_revision = "0171"

# only another approval replaces an approval, but releases up to 0.4 stored `superseded` after a refusal, too
_REVOKE = """
    UPDATE results SET status = 'revoked'
    WHERE status = 'superseded' AND end_reason = 'reopened' AND decision = 'approved'
        AND NOT EXISTS (SELECT FROM cases WHERE cases.number = results.number AND cases.decision = 'approved')
"""
# releases up to 0.3 did not write `replaced_by`: there a certificate ends when the next one is issued
_LINK = """
    UPDATE results AS former SET replaced_by = (
        SELECT next.id FROM results AS next
        WHERE next.holder = former.holder AND next.issued_at = former.ended_at AND next.paper = former.paper
            AND next.id <> former.id
        ORDER BY next.number, next.serial LIMIT 1
    )
    WHERE replaced_by IS NULL AND end_reason = 'renewed'
"""


def upgrade() -> None:
    op.execute(_REVOKE)
    op.execute(_LINK)

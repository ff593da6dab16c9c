"""Add what the home page needs: indexes of one person's open cases and expiring certificates, and a table of the offers
that people have switched off."""

from alembic import op

from chassis.tables import build_index

revision = "0036"
down_revision = "0035"

_OPEN = "'submitted', 'accepted', 'provisionally_accepted', 'correction_requested', 'suspended'"


def upgrade() -> None:
    # if this migration was interrupted while it built an index, the table is already there
    op.execute(
        """
        CREATE TABLE IF NOT EXISTS declined_offers (
            subject text NOT NULL,
            item text NOT NULL,
            declined_at timestamptz NOT NULL,
            PRIMARY KEY (subject, item)
        )
        """
    )
    with op.get_context().autocommit_block():
        build_index(op, "cases_of_applicant_open", f"cases (applicant, due_on, number) WHERE status IN ({_OPEN})")
        build_index(op, "results_ending", "results (holder, valid_until) WHERE status = 'valid'")
        build_index(op, "evidence_unseen", "evidence (applicant) WHERE status = 'provided'")

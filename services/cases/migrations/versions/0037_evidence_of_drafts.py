"""Evidence can belong to a draft, until the draft is filed."""

from alembic import op

revision = "0037"
down_revision = "0036"

_REASONS = "'withdrawn', 'asked-anew', 'case-ended'"


def upgrade() -> None:
    # evidence without a case or a draft is only the record of the consent, so it must not have the source's answer any
    # more
    op.execute(
        """
        ALTER TABLE evidence
            ALTER COLUMN number DROP NOT NULL,
            ADD COLUMN draft uuid REFERENCES drafts ON DELETE SET NULL,
            ADD CONSTRAINT evidence_owner CHECK (
                num_nonnulls(number, draft) = 1
                OR (num_nonnulls(number, draft) = 0 AND status = 'ended' AND content IS NULL))
        """
    )
    op.execute("CREATE UNIQUE INDEX evidence_of_draft ON evidence (draft, document) WHERE draft IS NOT NULL")
    _reasons(f"{_REASONS}, 'draft-ended'")


def _reasons(reasons: str) -> None:
    op.execute("ALTER TABLE evidence_consents DROP CONSTRAINT evidence_consents_end_reason_check")
    op.execute(
        "ALTER TABLE evidence_consents ADD CONSTRAINT evidence_consents_end_reason_check"
        f" CHECK (end_reason IN ({reasons}))"
    )

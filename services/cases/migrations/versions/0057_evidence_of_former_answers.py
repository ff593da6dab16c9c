"""End evidence when the answers change by which it was found, and find what earlier corrections have left.

What evidence was found by is sealed, so a conversion reads it
(`cli.upgrade.outdated_evidence`). Replicas of the former release keep such evidence when
they correct a form, so a trigger notes these cases, too.
"""

from alembic import op

revision = "0057"
down_revision = "0056"

_REASONS = "'withdrawn', 'asked-anew', 'case-ended', 'draft-ended'"


def upgrade() -> None:
    op.execute("ALTER TABLE evidence ADD COLUMN asks_before smallint NOT NULL DEFAULT 0")
    _reasons(f"{_REASONS}, 'answers-changed'")
    # `doubted_at` is set if a decision may rest on somebody else's document, so that an officer has to look at the
    # case; `sequence` is its last entry at that time
    op.execute(
        """
        CREATE TABLE evidence_to_recheck (
            number text PRIMARY KEY REFERENCES cases,
            doubted_at timestamptz,
            sequence integer
        )
        """
    )
    op.execute("CREATE INDEX evidence_to_recheck_waiting ON evidence_to_recheck (number) WHERE doubted_at IS NULL")
    op.execute(
        """
        INSERT INTO evidence_to_recheck (number)
        SELECT DISTINCT number FROM evidence JOIN case_history USING (number)
        WHERE content IS NOT NULL AND event IN ('case.corrected', 'case.supplied', 'case.form-corrected')
        """
    )
    op.execute(
        """
        CREATE FUNCTION recheck_evidence() RETURNS trigger LANGUAGE plpgsql AS
        $$ BEGIN
            INSERT INTO evidence_to_recheck (number)
            SELECT NEW.number WHERE EXISTS (SELECT FROM evidence WHERE number = NEW.number AND content IS NOT NULL)
            ON CONFLICT (number) DO UPDATE SET doubted_at = NULL, sequence = NULL;
            RETURN NULL;
        END $$
        """
    )
    op.execute(
        "CREATE TRIGGER recheck_evidence AFTER UPDATE OF form ON cases FOR EACH ROW"
        " WHEN (OLD.form IS DISTINCT FROM NEW.form) EXECUTE FUNCTION recheck_evidence()"
    )


def _reasons(reasons: str) -> None:
    op.execute("ALTER TABLE evidence_consents DROP CONSTRAINT evidence_consents_end_reason_check")
    op.execute(
        "ALTER TABLE evidence_consents ADD CONSTRAINT evidence_consents_end_reason_check"
        f" CHECK (end_reason IN ({reasons}))"
    )

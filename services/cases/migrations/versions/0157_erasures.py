"""Add the requests to erase a file or a text of a case. A finished one is the record of the gap."""

from alembic import op

revision = "0157"
down_revision = "0156"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE erasures (
            id uuid PRIMARY KEY,
            number text NOT NULL REFERENCES cases,
            target text NOT NULL,
            place jsonb NOT NULL,
            reason text NOT NULL,
            status text NOT NULL,
            asked_at timestamptz NOT NULL,
            asked_by text,
            decided_at timestamptz,
            decided_by text,
            erased_at timestamptz,
            sent_with text,
            CONSTRAINT erasures_take_two CHECK (status NOT IN ('agreed', 'erased') OR (asked_by <> decided_by) IS TRUE)
        )
        """
    )
    op.execute("CREATE UNIQUE INDEX erasures_of_case ON erasures (number, target) WHERE status <> 'dropped'")
    op.execute("CREATE INDEX erasures_waiting ON erasures (number) WHERE status IN ('proposed', 'asked')")
    # erasing something internal leaves no entry in the history, and archives must fetch the case again
    op.execute(
        "CREATE TRIGGER case_file_changed AFTER UPDATE ON erasures FOR EACH ROW WHEN (NEW.status = 'erased')"
        " EXECUTE FUNCTION record_case_file_change()"
    )

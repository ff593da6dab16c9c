"""Add a table by which staff find other cases with the same number of an invoice or of another paper.

The service fills it for older cases while people work (`services.cases.core.duplicate_claims`).
"""

from alembic import op

revision = "0051"
down_revision = "0050"


def upgrade() -> None:
    op.execute("CREATE TABLE counted_answers (number text PRIMARY KEY, made_by text NOT NULL, hashes text[] NOT NULL)")
    op.execute("CREATE INDEX counted_answers_hashes ON counted_answers USING gin (hashes) WITH (fastupdate = off)")
    op.execute("CREATE INDEX counted_answers_unread ON counted_answers (number) WHERE made_by = ''")
    # replicas of the former release correct forms, too, and do not know this table: the service then reads them again
    op.execute(
        """
        CREATE FUNCTION count_anew() RETURNS trigger LANGUAGE plpgsql AS
        $$ BEGIN
            UPDATE counted_answers SET made_by = '', hashes = '{}' WHERE number = NEW.number;
            RETURN NULL;
        END $$
        """
    )
    op.execute(
        "CREATE TRIGGER count_anew AFTER UPDATE OF form ON cases FOR EACH ROW"
        " WHEN (OLD.form IS DISTINCT FROM NEW.form) EXECUTE FUNCTION count_anew()"
    )

"""Add the blind index that leads from an ID number to the cases of services that pay or license.

The service fills it for older cases while people work (`services.cases.core.holdings`).
"""

from alembic import op

revision = "0129"
down_revision = "0128"


def upgrade() -> None:
    op.execute("CREATE TABLE case_holders (number text PRIMARY KEY, made_by text NOT NULL, hashes text[] NOT NULL)")
    op.execute("CREATE INDEX case_holders_hashes ON case_holders USING gin (hashes) WITH (fastupdate = off)")
    op.execute("CREATE INDEX case_holders_unread ON case_holders (number) WHERE made_by = ''")
    # whoever corrects a form without knowing this table has the service read it again
    op.execute(
        """
        CREATE FUNCTION reindex_holder() RETURNS trigger LANGUAGE plpgsql AS
        $$ BEGIN
            UPDATE case_holders SET made_by = '' WHERE number = NEW.number;
            RETURN NULL;
        END $$
        """
    )
    op.execute(
        "CREATE TRIGGER reindex_holder AFTER UPDATE OF form ON cases FOR EACH ROW"
        " WHEN (OLD.form IS DISTINCT FROM NEW.form) EXECUTE FUNCTION reindex_holder()"
    )

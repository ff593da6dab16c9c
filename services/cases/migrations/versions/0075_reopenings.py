"""Note each reopening until the figures no longer count the decision that it revoked.

The reopenings of all years are noted now, so the same process corrects the existing figures. A trigger notes new ones,
because replicas of the former release reopen cases, too.
"""

from alembic import op

revision = "0075"
down_revision = "0074"


def upgrade() -> None:
    with op.get_context().autocommit_block():
        op.execute(
            """
            CREATE TABLE IF NOT EXISTS reopenings (
                number text NOT NULL,
                sequence integer NOT NULL,
                PRIMARY KEY (number, sequence)
            )
            """
        )
        op.execute(
            """
            CREATE OR REPLACE FUNCTION note_reopening() RETURNS trigger LANGUAGE plpgsql AS
            $$ BEGIN
                INSERT INTO reopenings (number, sequence) VALUES (NEW.number, NEW.sequence) ON CONFLICT DO NOTHING;
                RETURN NULL;
            END $$
            """
        )
        op.execute(
            """
            CREATE OR REPLACE TRIGGER note_reopening AFTER INSERT ON case_history FOR EACH ROW
            WHEN (NEW.event = 'case.reopened') EXECUTE FUNCTION note_reopening()
            """
        )
        # the trigger is there already, so no reopening is missed
        op.execute(
            """
            INSERT INTO reopenings (number, sequence)
            SELECT number, sequence FROM case_history WHERE event = 'case.reopened' ON CONFLICT DO NOTHING
            """
        )

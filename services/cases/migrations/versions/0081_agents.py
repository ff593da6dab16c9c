"""Store with each case the guardians and agents who have acted in it, so that they cannot work on it as staff.

A trigger adds new ones, because replicas of the previous release write the history, too. Cases that were
reopened after an approval also get their new round of correction.
"""

from alembic import op

revision = "0081"
down_revision = "0080"


def upgrade() -> None:
    with op.get_context().autocommit_block():
        op.execute("ALTER TABLE cases ADD COLUMN IF NOT EXISTS agents text")
        op.execute(
            """
            CREATE OR REPLACE FUNCTION note_agent() RETURNS trigger LANGUAGE plpgsql AS
            $$ BEGIN
                UPDATE cases SET agents = concat_ws(' ', agents, NEW.actor_subject) WHERE number = NEW.number
                    AND NEW.actor_subject <> ALL (string_to_array(coalesce(agents, ''), ' '));
                RETURN NULL;
            END $$
            """
        )
        op.execute(
            """
            CREATE OR REPLACE TRIGGER note_agent AFTER INSERT ON case_history FOR EACH ROW
            WHEN (NEW.actor = 'agent') EXECUTE FUNCTION note_agent()
            """
        )
        # an agent whom the trigger has added meanwhile is kept; being named twice does no harm
        op.execute(
            """
            UPDATE cases SET agents = concat_ws(' ', cases.agents, acted.agents) FROM (
                SELECT number, string_agg(DISTINCT actor_subject, ' ') AS agents FROM case_history
                WHERE actor = 'agent' GROUP BY number
            ) AS acted WHERE cases.number = acted.number
            """
        )
        op.execute(
            """
            UPDATE cases SET asked_at = NULL WHERE reopened_at > asked_at AND EXISTS (
                SELECT FROM case_history AS entry WHERE entry.number = cases.number AND entry.event = 'case.approved'
                    AND entry.at BETWEEN cases.asked_at AND cases.reopened_at
            )
            """
        )

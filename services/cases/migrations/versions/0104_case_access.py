"""Store with each case the item of its joint case, because a mandate for this item covers the part.

The indexes find the few cases in which a member of staff has a conflict of interest.
"""

from alembic import op

from chassis.tables import build_index

revision = "0104"
down_revision = "0103"


def upgrade() -> None:
    with op.get_context().autocommit_block():
        op.execute("ALTER TABLE cases ADD COLUMN IF NOT EXISTS joint_item text")
        # Release 0.5 files parts without `joint_item`. Migration 0124 drops the trigger.
        op.execute(
            """
            CREATE OR REPLACE FUNCTION fill_joint_item() RETURNS trigger LANGUAGE plpgsql AS
            $$ BEGIN
                NEW.joint_item := (SELECT item FROM joint_cases WHERE number = NEW.joint);
                RETURN NEW;
            END $$
            """
        )
        op.execute(
            """
            CREATE OR REPLACE TRIGGER fill_joint_item BEFORE INSERT ON cases FOR EACH ROW
            WHEN (NEW.joint IS NOT NULL AND NEW.joint_item IS NULL) EXECUTE FUNCTION fill_joint_item()
            """
        )
        # Each part commits by itself: holding the locks of two could deadlock with a withdrawal of their joint case.
        op.execute(
            """
            DO $$ DECLARE part record; BEGIN
                FOR part IN
                    SELECT c.number, j.item FROM cases c JOIN joint_cases j ON j.number = c.joint
                    WHERE c.joint_item IS NULL
                LOOP
                    SET LOCAL synchronous_commit = off;
                    UPDATE cases SET joint_item = part.item WHERE number = part.number;
                    COMMIT;
                END LOOP;
            END $$
            """
        )
        build_index(op, "cases_of_stated_company", "cases (stated_company) WHERE stated_company IS NOT NULL")
        build_index(
            op,
            "cases_of_agent",
            "cases USING gin (string_to_array(agents, ' ')) WITH (fastupdate = off) WHERE agents IS NOT NULL",
        )
        # Without statistics, the planner takes this new column for filled, and would read the whole table.
        op.execute("ANALYZE cases (stated_company)")

"""Schedule the cases whose limits must be counted again (`cli.upgrade.deadline_replay`).

The former release counted time in which the applicant was awaited, and could leave less than one whole working day.
"""

from alembic import op

revision = "0056"
down_revision = "0055"

_SCHEDULE = "INSERT INTO schedule (name, key, due_at, next_at, data) SELECT 'case-recount', {}, now(), now(), '{{}}'"


def upgrade() -> None:
    # replicas of the former release do not know this event, so they leave it to the others
    op.execute(
        f"""
        {_SCHEDULE.format("number")} FROM cases
        WHERE status IN ('submitted', 'accepted', 'provisionally_accepted', 'correction_requested', 'suspended')
            AND (status = 'provisionally_accepted' OR EXISTS (
                SELECT FROM case_history WHERE case_history.number = cases.number
                AND event IN ('case.corrected', 'case.supplied', 'case.resumed')
            ))
        ON CONFLICT DO NOTHING
        """
    )
    op.execute(
        f"""
        CREATE FUNCTION recount_limits() RETURNS trigger LANGUAGE plpgsql AS
        $$ BEGIN
            {_SCHEDULE.format("NEW.number")} ON CONFLICT DO NOTHING;
            RETURN NULL;
        END $$
        """
    )
    # only replicas of the former release save such cases: the clock runs although the applicant is awaited, it stands
    # although the department is, or the limit ends on the day on which the clock has started
    op.execute(
        """
        CREATE TRIGGER recount_limits AFTER UPDATE OF clock_from, status ON cases FOR EACH ROW
        WHEN (NEW.due_on IS NOT NULL AND (
            (NEW.status = 'provisionally_accepted' AND NEW.clock_from IS NOT NULL)
            OR (NEW.status = 'accepted' AND NEW.clock_from IS NULL)
            OR (NEW.status IN ('submitted', 'accepted') AND NEW.due_on = NEW.clock_from)
        ))
        EXECUTE FUNCTION recount_limits()
        """
    )

"""Add the functions by which every query of cases reads what has become of their results."""

from alembic import op

revision = "0180"
down_revision = "0179"

# a licence can be changed while its renewal is open, so the application may name a predecessor with the same last day
FUNCTIONS = """
    CREATE OR REPLACE FUNCTION result_state_of_case(text) RETURNS text LANGUAGE plpgsql STABLE PARALLEL SAFE AS $$
    DECLARE
        newest record;
    BEGIN
        SELECT status, end_reason, holder, paper, valid_until INTO newest
        FROM results WHERE number = $1 ORDER BY serial DESC LIMIT 1;
        IF newest.status = 'superseded' THEN
            RETURN 'replaced';
        ELSIF newest.status = 'revoked' THEN
            RETURN CASE newest.end_reason WHEN 'at-request' THEN 'cancelled' ELSE 'revoked' END;
        ELSIF newest.valid_until IS NULL THEN
            RETURN NULL;
        END IF;
        RETURN (
            SELECT 'renewing' FROM cases JOIN results AS held ON held.number = split_part(cases.held_licence, '-', 1)
            WHERE cases.applicant = newest.holder AND cases.held_licence IS NOT NULL AND cases.decision IS NULL
                AND cases.status IN
                    ('submitted', 'accepted', 'provisionally_accepted', 'correction_requested', 'suspended')
                AND held.paper = newest.paper AND held.valid_until = newest.valid_until
                AND (held.number = $1 OR held.status = 'superseded')
            LIMIT 1
        );
    END $$;
    CREATE OR REPLACE FUNCTION last_day_of_case(text) RETURNS date LANGUAGE plpgsql STABLE PARALLEL SAFE AS $$
    BEGIN
        RETURN (SELECT valid_until FROM results WHERE number = $1 AND status = 'valid');
    END $$
"""


def upgrade() -> None:
    op.execute(FUNCTIONS)
    op.execute(
        "CREATE INDEX cases_about_licences ON cases (applicant) WHERE held_licence IS NOT NULL AND decision IS NULL"
    )

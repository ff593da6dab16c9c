"""Record who was responsible for each entry of a history, and when each handover was in force. Add the tables into
which the statistics are counted again by that department.

The announcements of the city that are still in the event history date the existing handovers. A trigger dates new ones,
because release 0.6 saves them, too.
"""

import json

from alembic import op
from sqlalchemy import text

revision = "0133"
down_revision = "0132"

_EDITIONS = """
    SELECT min(created_at) AS at, CAST(string_agg(data ->> 'content', '' ORDER BY sequence) AS json) -> 'handovers'
    FROM (
        SELECT subject, sequence, created_at, CAST(body AS json) -> 'data' AS data FROM outbox
        WHERE subject > 'city-0' AND subject < 'city-a' AND starts_with(routing_key, 'city.announced.')
    ) AS parts
    GROUP BY subject HAVING count(*) = max(CAST(data ->> 'parts' AS integer)) ORDER BY 1, subject
"""
_TURNS = "'case.submitted', 'case.accepted', 'case.provisionally-accepted', 'case.supplied', 'case.reopened'"
# Releases up to 0.3 called cases overdue that waited for their applicant, or whose limit was corrected afterwards. The
# next transfer says where a case was when it became late.
_LATE_CASES = f"""
    WITH late AS (
        SELECT number, min(sequence) AS sequence,
            date_trunc('month', min(at) AT TIME ZONE 'Asia/Shanghai')::date AS month
        FROM case_history AS overdue WHERE event = 'case.overdue' AND sequence > 0 AND (
            SELECT event FROM case_history WHERE number = overdue.number AND sequence < overdue.sequence
            AND event IN ({_TURNS}) ORDER BY sequence DESC LIMIT 1
        ) IS DISTINCT FROM 'case.provisionally-accepted' AND (
            SELECT event FROM case_history WHERE number = overdue.number AND sequence > overdue.sequence
            AND (event IN ({_TURNS}) OR (event = 'case.limit-moved' AND details ->> 'due_on' IS NOT NULL))
            ORDER BY sequence LIMIT 1
        ) IS DISTINCT FROM 'case.limit-moved'
        GROUP BY number
    )
    INSERT INTO event_counts (department, month, region, item, channel, event, count)
    SELECT coalesce(transfer.details ->> 'giver', department), month,
        coalesce(transfer.details ->> 'giver_region', region), item, channel, 'late', count(*)
    FROM late JOIN cases USING (number) CROSS JOIN counting_position LEFT JOIN LATERAL (
        SELECT details FROM case_history WHERE number = late.number AND sequence > late.sequence
        AND event = 'case.transferred' ORDER BY sequence LIMIT 1
    ) AS transfer ON true
    WHERE month <= carried_month AND NOT EXISTS (
        SELECT FROM outbox WHERE subject = late.number AND sequence = late.sequence
        AND (outbox.position IS NULL OR outbox.position > carried_position)
    )
    GROUP BY 1, 2, 3, 4, 5
"""  # noqa: S608


def upgrade() -> None:
    _add_periods()
    _add_counts()
    _carry_over_dropped_months()
    # last, because it locks the table until the commit
    op.execute("ALTER TABLE case_history ADD COLUMN responsible text")


def _add_periods() -> None:
    op.execute(
        """
        CREATE TABLE handover_periods (
            id integer GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            department text NOT NULL,
            region text NOT NULL,
            item text NOT NULL,
            successor text NOT NULL,
            since timestamptz NOT NULL,
            until timestamptz
        )
        """
    )
    op.execute(
        """
        CREATE FUNCTION date_handovers(in_force jsonb, at timestamptz) RETURNS void LANGUAGE sql AS $$
            UPDATE handover_periods SET until = at WHERE until IS NULL
                AND jsonb_build_array(department, region, item, successor)
                    NOT IN (SELECT jsonb_array_elements(in_force));
            INSERT INTO handover_periods (department, region, item, successor, since)
            SELECT value ->> 0, value ->> 1, value ->> 2, value ->> 3, at FROM jsonb_array_elements(in_force)
            EXCEPT SELECT department, region, item, successor, at FROM handover_periods WHERE until IS NULL;
        $$
        """
    )
    in_force = "(SELECT jsonb_agg(jsonb_build_array(department, region, item, successor)) FROM successors)"
    op.execute(
        f"""
        CREATE FUNCTION note_handovers() RETURNS trigger LANGUAGE plpgsql AS
        $$ BEGIN PERFORM date_handovers({in_force}, now()); RETURN NULL; END $$
        """
    )
    # each save deletes all handovers, and then inserts those in force with one statement, even if there are none
    op.execute(
        "CREATE TRIGGER note_handovers AFTER INSERT ON successors FOR EACH STATEMENT EXECUTE FUNCTION note_handovers()"
    )
    connection = op.get_bind()
    for at, handovers in connection.execute(text(_EDITIONS)).all():
        values = {"handovers": json.dumps(handovers or []), "at": at}
        connection.execute(text("SELECT date_handovers(CAST(:handovers AS jsonb), :at)"), values)
    op.execute(f"SELECT date_handovers({in_force}, now())")


def _add_counts() -> None:
    op.execute(
        """
        CREATE TABLE event_counts (
            LIKE event_figures, PRIMARY KEY (department, month, region, item, channel, event) INCLUDE (count)
        );
        CREATE INDEX event_counts_by_month ON event_counts (month);
        CREATE TABLE decision_counts (
            LIKE decision_figures, PRIMARY KEY (department, month, region, item, days, kept) INCLUDE (count)
        );
        CREATE INDEX decision_counts_by_month ON decision_counts (month);
        CREATE INDEX document_figures_by_month ON document_figures (month);
        CREATE INDEX finding_figures_by_month ON finding_figures (month);
        CREATE TABLE counting_position (
            id boolean PRIMARY KEY DEFAULT true CHECK (id),
            position bigint NOT NULL DEFAULT 0,
            carried_month date NOT NULL DEFAULT '-infinity',
            carried_position bigint NOT NULL DEFAULT 0,
            has_restarted_reports boolean NOT NULL DEFAULT false
        );
        INSERT INTO counting_position DEFAULT VALUES
        """
    )


def _carry_over_dropped_months() -> None:
    """Copy the months that cannot be counted again. The oldest month of the event history is one of them: its first
    eight hours were in the partition before."""
    if not op.get_bind().execute(text("SELECT dropped FROM history")).scalar():
        return
    op.execute(
        """
        UPDATE counting_position SET carried_position = (SELECT position FROM figures_counted FOR UPDATE),
            carried_month = date_trunc('month', coalesce(
                (SELECT created_at FROM outbox WHERE position IS NOT NULL ORDER BY position LIMIT 1), now()
            ) AT TIME ZONE 'Asia/Shanghai');
        INSERT INTO event_counts SELECT event_figures.* FROM event_figures, counting_position
        WHERE month <= carried_month;
        INSERT INTO decision_counts SELECT decision_figures.* FROM decision_figures, counting_position
        WHERE month <= carried_month
        """
    )
    op.execute(_LATE_CASES)

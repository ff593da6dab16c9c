"""Add the table of encrypted texts. A marker takes the place of each text that has moved there.

The history stays append-only, except that an entry's texts may be replaced by markers once `case_texts` has their row.
"""

from alembic import op

from chassis.tables import build_index

revision = "0156"
down_revision = "0155"

_COLUMNS = (
    ("case_notes", "text"),
    ("opinions", "question"),
    ("opinions", "answer"),
    ("second_officer_requests", "note"),
)
# A restore builds the index with an empty search path, so `has_plain_text` calls no function of ours. Its cost makes
# the planner prefer the partial index, although it has no statistics for the condition.
_FUNCTIONS = """
    CREATE OR REPLACE FUNCTION has_plain_text(note text, details jsonb) RETURNS boolean
    LANGUAGE plpgsql IMMUTABLE COST 1000 AS $$ BEGIN
        RETURN (
            note NOT IN ('', '[encrypted]')
            OR details ->> 'tracking' NOT IN ('', '[encrypted]')
            OR details ->> 'former_step' NOT IN ('', '[encrypted]')
            OR details #>> '{appointment,place}' NOT IN ('', '[encrypted]')
            OR details #>> '{appointment,who}' NOT IN ('', '[encrypted]')
            OR details @? '$.missing[*].text ? (@ != null && @ != "" && @ != "[encrypted]" && @ != "收款账户")'
        ) IS TRUE;
    END $$;

    CREATE OR REPLACE FUNCTION mask_text(typed text) RETURNS text LANGUAGE sql IMMUTABLE
    AS $$ SELECT CASE WHEN typed <> '' THEN '[encrypted]' ELSE typed END $$;

    CREATE OR REPLACE FUNCTION mask_details(details jsonb) RETURNS jsonb LANGUAGE plpgsql IMMUTABLE STRICT AS $$
    DECLARE
        path text[];
    BEGIN
        FOR path IN
            VALUES (ARRAY['tracking']), ('{former_step}'), ('{appointment,place}'), ('{appointment,who}')
            UNION ALL SELECT ARRAY['missing', CAST(place - 1 AS text), 'text']
            FROM jsonb_path_query(details, '$.missing[*]') WITH ORDINALITY AS missing (thing, place)
            WHERE thing ->> 'text' <> '收款账户'
        LOOP
            IF details #>> path <> '' THEN
                details := jsonb_set(details, path, '"[encrypted]"');
            END IF;
        END LOOP;
        RETURN details;
    END $$;

    CREATE OR REPLACE FUNCTION refuse_change() RETURNS trigger LANGUAGE plpgsql AS $$
    DECLARE
        masked record := OLD;
    BEGIN
        masked.note := mask_text(OLD.note);
        masked.details := mask_details(OLD.details);
        IF TG_OP = 'UPDATE' AND NEW IS NOT DISTINCT FROM masked
            AND EXISTS (SELECT FROM case_texts WHERE key = 'entry ' || OLD.number || ' ' || OLD.sequence)
        THEN
            RETURN NEW;
        END IF;
        RAISE EXCEPTION 'the case history is append-only';
    END $$
"""


def upgrade() -> None:
    with op.get_context().autocommit_block():
        op.execute("CREATE TABLE IF NOT EXISTS case_texts (key text PRIMARY KEY, number text NOT NULL, content bytea)")
        op.execute("ALTER TABLE case_notes ADD IF NOT EXISTS hashed_with text")
        op.execute(_FUNCTIONS)
        build_index(op, "case_history_plain", "case_history (number, sequence) WHERE has_plain_text(note, details)")
        for table, column in _COLUMNS:
            build_index(op, f"{table}_plain_{column}", f"{table} (id) WHERE {column} NOT IN ('', '[encrypted]')")

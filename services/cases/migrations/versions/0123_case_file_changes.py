"""Let archives find the cases that have ended or changed since their last run.

Triggers record the changes that leave no entry in the case's history: another case replaces or extends its result, a
seal arrives, or staff add a note. The table has no key, so that these transactions take no further lock.
"""

from alembic import op

from chassis.tables import build_index

revision = "0123"
down_revision = "0122"

_ENDED = "status IN ('not_accepted', 'withdrawn', 'lapsed', 'closed')"


def upgrade() -> None:
    op.execute("CREATE TABLE IF NOT EXISTS case_file_changes (number text NOT NULL, at timestamptz NOT NULL)")
    op.execute("CREATE INDEX IF NOT EXISTS case_file_changes_by_time ON case_file_changes (at)")
    op.execute(
        f"""
        CREATE OR REPLACE FUNCTION record_case_file_change() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            IF TG_TABLE_NAME = 'result_seals' THEN
                INSERT INTO case_file_changes SELECT number, now() FROM results WHERE id = NEW.result;
            ELSE
                INSERT INTO case_file_changes SELECT number, now() FROM cases
                WHERE number = NEW.number AND {_ENDED};
            END IF;
            RETURN NULL;
        END $$
        """  # noqa: S608
    )
    for event, condition in (
        ("INSERT ON case_notes", "true"),
        ("UPDATE OF sha256 ON result_seals", "OLD.sha256 IS NULL AND NEW.sha256 IS NOT NULL"),
        (
            "UPDATE OF status, valid_until ON results",
            "OLD.status <> NEW.status OR OLD.valid_until IS DISTINCT FROM NEW.valid_until",
        ),
    ):
        # one table at a time, because running transactions lock them in any order
        with op.get_context().autocommit_block():
            op.execute(
                f"CREATE OR REPLACE TRIGGER case_file_changed AFTER {event} FOR EACH ROW WHEN ({condition})"
                " EXECUTE FUNCTION record_case_file_change()"
            )
    with op.get_context().autocommit_block():
        build_index(op, "cases_ended_by_update", f"cases (updated_at) WHERE {_ENDED}")

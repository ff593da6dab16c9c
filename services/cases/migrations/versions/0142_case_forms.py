"""Add the table of encrypted forms. The plain columns may now be empty.

The triggers cannot compare ciphertexts, so a correction of an encrypted form raises `form_revision`. Encrypting a form
is no change of its answers.
"""

from alembic import op

from chassis.tables import build_index

revision = "0142"
down_revision = "0141"

_IS_CHANGED = "OLD.form IS DISTINCT FROM NEW.form"
_IS_WAITING = "number IS NULL AND withdrawn_at IS NULL"


def upgrade() -> None:
    # one table at a time, because running transactions lock them in any order
    with op.get_context().autocommit_block():
        op.execute(
            "CREATE TABLE IF NOT EXISTS case_forms"
            " (id uuid PRIMARY KEY, key text NOT NULL UNIQUE, content bytea, request bytea)"
        )
        op.execute(
            "ALTER TABLE cases ALTER form DROP NOT NULL, ADD IF NOT EXISTS held_licence text,"
            " ADD IF NOT EXISTS form_revision integer NOT NULL DEFAULT 0"
        )
        _replace_triggers(
            "form, form_revision", f"NEW.form IS NOT NULL AND {_IS_CHANGED} OR OLD.form_revision <> NEW.form_revision"
        )
        _replace_check(f"form IS NULL OR {_IS_WAITING}")
        build_index(op, "cases_plain", "cases (number) WHERE form IS NOT NULL OR request_digest <> ''")
        build_index(op, "joint_cases_plain", "joint_cases (number) WHERE request_digest <> ''")
        build_index(op, "joint_parts_plain", "joint_parts (joint, item) WHERE form IS NOT NULL")


def _replace_triggers(columns: str, condition: str) -> None:
    for name in ("count_anew", "recheck_evidence", "reindex_holder"):
        op.execute(
            f"CREATE OR REPLACE TRIGGER {name} AFTER UPDATE OF {columns} ON cases FOR EACH ROW WHEN ({condition})"
            f" EXECUTE FUNCTION {name}()"
        )


def _replace_check(condition: str) -> None:
    op.execute(
        "ALTER TABLE joint_parts DROP CONSTRAINT joint_parts_check,"
        f" ADD CONSTRAINT joint_parts_check CHECK ({condition})"
    )

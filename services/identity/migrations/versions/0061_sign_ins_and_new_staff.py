"""Count staff's failed sign-ins, remember who is new in a department, and let auditors search the access log."""

from alembic import op

from chassis.tables import build_index

revision = "0061"
down_revision = "0060"


def upgrade() -> None:
    # building the indexes may take minutes. If this migration was interrupted then, the tables already exist
    op.execute(
        """
        CREATE TABLE IF NOT EXISTS failed_sign_ins (
            account text NOT NULL,
            method text NOT NULL,
            role text NOT NULL,
            department text,
            channel text NOT NULL,
            detail text NOT NULL,
            attempts integer NOT NULL,
            first_at timestamptz NOT NULL,
            last_at timestamptz NOT NULL,
            PRIMARY KEY (account, method)
        );
        CREATE TABLE IF NOT EXISTS new_staff (
            id uuid PRIMARY KEY,
            at timestamptz NOT NULL,
            account text NOT NULL,
            department text NOT NULL,
            roles text[] NOT NULL,
            added_by text
        );
        CREATE INDEX IF NOT EXISTS new_staff_of_department ON new_staff (department, at, id)
        """
    )
    with op.get_context().autocommit_block():
        build_index(op, "access_log_by_time", "access_log (at, id)")
        build_index(op, "access_log_of_viewer", "access_log (viewer, at, id)")
        build_index(op, "access_log_of_failures", "access_log (at, id) WHERE what = 'sign-in-failed'")

"""Keep the answers that a correction replaces, and the files of withdrawn seals."""

from alembic import op

revision = "0100"
down_revision = "0099"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE case_form_versions (
            id uuid PRIMARY KEY,
            number text REFERENCES cases (number),
            sequence integer,
            part_entry bigint UNIQUE REFERENCES joint_part_history (id),
            content bytea NOT NULL,
            UNIQUE (number, sequence),
            CHECK ((number IS NULL) = (sequence IS NULL) AND (number IS NULL) <> (part_entry IS NULL))
        )
        """
    )
    op.execute(
        """
        CREATE TABLE withdrawn_seals (
            id uuid PRIMARY KEY,
            result uuid NOT NULL REFERENCES results (id),
            sha256 bytea NOT NULL,
            length integer NOT NULL,
            media_type text NOT NULL,
            reason text NOT NULL,
            at timestamptz NOT NULL
        )
        """
    )
    op.execute("CREATE INDEX withdrawn_seals_of_result ON withdrawn_seals (result)")

"""Save which officer asks a colleague to confirm something that takes back what an applicant has."""

from alembic import op

revision = "0052"
down_revision = "0051"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE second_officer_requests (
            id uuid PRIMARY KEY,
            number text NOT NULL REFERENCES cases,
            act text NOT NULL,
            reason text,
            note text NOT NULL,
            asked_by text NOT NULL,
            asked_at timestamptz NOT NULL,
            department text NOT NULL,
            region text NOT NULL,
            ended_at timestamptz,
            ended_by text,
            outcome text
        )
        """
    )
    op.execute("CREATE UNIQUE INDEX second_officer_waiting ON second_officer_requests (number) WHERE ended_at IS NULL")
    op.execute(
        "CREATE INDEX second_officer_of_department ON second_officer_requests (department, asked_at, number)"
        " WHERE ended_at IS NULL"
    )
    op.execute("CREATE INDEX second_officer_of_case ON second_officer_requests (number) WHERE outcome = 'confirmed'")

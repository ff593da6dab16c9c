"""Add the cases that other sites report."""

from alembic import op

revision = "0189"
down_revision = "0188"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE external_cases (
            number text PRIMARY KEY,
            key bytea NOT NULL UNIQUE,
            client text NOT NULL,
            applicant text NOT NULL,
            sub_hash bytea NOT NULL,
            item text NOT NULL,
            site jsonb NOT NULL,
            department text NOT NULL,
            region text NOT NULL,
            kind text NOT NULL,
            version bigint NOT NULL,
            status text NOT NULL,
            decision text,
            steps jsonb NOT NULL,
            is_notified boolean NOT NULL,
            is_rated boolean NOT NULL,
            submitted_at timestamptz NOT NULL,
            changed_at timestamptz NOT NULL,
            closed_at timestamptz,
            has_rectification boolean NOT NULL,
            reviewer text,
            sequence integer NOT NULL,
            content bytea NOT NULL
        )
        """
    )
    op.execute("CREATE INDEX external_cases_of_applicant ON external_cases (applicant, changed_at, number)")
    op.execute("CREATE TABLE removed_external_cases (key bytea PRIMARY KEY, number text UNIQUE)")

"""Adds the table of requests to act for another person, which wait for the owner of a phone number.

From now on, a permission to act can also cover everything, if a clerk has confirmed it. All others are for one service
item or one case.
"""

from alembic import op

revision = "0038"
down_revision = "0037"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE mandate_requests (
            id uuid PRIMARY KEY,
            agent text NOT NULL REFERENCES accounts (subject),
            phone_index bytea NOT NULL,
            named text NOT NULL,
            item text,
            asked_at timestamptz NOT NULL,
            answered_at timestamptz,
            answer text,
            principal text REFERENCES accounts (subject),
            mandate uuid
        )
        """
    )
    op.execute("CREATE INDEX mandate_requests_of_agent ON mandate_requests (agent, asked_at)")
    op.execute("CREATE INDEX mandate_requests_of_phone ON mandate_requests (phone_index, asked_at)")
    op.execute("CREATE INDEX mandate_requests_of_principal ON mandate_requests (principal)")
    op.execute(
        """
        ALTER TABLE mandates
            DROP CONSTRAINT mandates_check1,
            DROP CONSTRAINT mandates_check2,
            ADD CONSTRAINT mandates_scope CHECK (
                item IS NULL AND number IS NULL AND confirmed_by IS NOT NULL
                OR kind = 'authorisation' AND (item IS NULL) <> (number IS NULL) AND confirmed_by IS NULL
            ) NOT VALID
        """
    )
    op.execute("ALTER TABLE mandates VALIDATE CONSTRAINT mandates_scope")

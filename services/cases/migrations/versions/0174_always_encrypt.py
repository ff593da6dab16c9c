"""Request the encryption of plain forms and texts, and drop the record of whether encryption has begun."""

from alembic import op

from chassis.tables import request_conversions

revision = "0174"
down_revision = "0173"


def upgrade() -> None:
    op.execute("""
        DROP TABLE first_release;
        ALTER TABLE encryption_keys DROP is_verified_for_texts, DROP encrypts_texts;
        ALTER TABLE converted_tables DROP filenode;
        ALTER TABLE cases ALTER request_digest SET DEFAULT '';
        ALTER TABLE joint_cases ALTER request_digest SET DEFAULT ''
    """)
    request_conversions(op, "encrypt-forms", "encrypt-texts")


def downgrade() -> None:
    op.execute("""
        CREATE TABLE first_release (version text PRIMARY KEY);
        ALTER TABLE encryption_keys
            ADD is_verified_for_texts boolean NOT NULL DEFAULT false,
            ADD encrypts_texts boolean NOT NULL DEFAULT false;
        ALTER TABLE converted_tables ADD filenode bigint NOT NULL DEFAULT 0;
        ALTER TABLE cases ALTER request_digest DROP DEFAULT;
        ALTER TABLE joint_cases ALTER request_digest DROP DEFAULT
    """)

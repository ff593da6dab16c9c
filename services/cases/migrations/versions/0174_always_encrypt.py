"""Request the encryption of plain forms and texts, and drop the record of whether encryption has begun."""

from alembic import op

from chassis.tables import request_conversions

revision = "0174"
down_revision = "0173"

# Release 0.8 encrypted forms without listing their tables for the rewrite that removes the plain text. Only a platform
# that began with 0.8 or later has a `first_release`, and never had plain forms.
_MARK_FOR_REWRITE = """
    INSERT INTO converted_tables (name, filenode) SELECT unnest(ARRAY['cases', 'joint_cases', 'joint_parts']), 0
    WHERE EXISTS (SELECT FROM cases) AND NOT EXISTS (SELECT FROM first_release)
    ON CONFLICT DO NOTHING
"""


def upgrade() -> None:
    op.execute(_MARK_FOR_REWRITE)
    op.execute("""
        DROP TABLE first_release;
        ALTER TABLE encryption_keys DROP is_verified_for_texts, DROP encrypts_texts;
        ALTER TABLE converted_tables DROP filenode;
        ALTER TABLE cases ALTER request_digest SET DEFAULT '';
        ALTER TABLE joint_cases ALTER request_digest SET DEFAULT ''
    """)
    request_conversions(op, "encrypt-forms", "encrypt-texts")

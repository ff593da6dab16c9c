"""Request the encryption of texts with the own key, and drop the record of whether encryption has begun."""

from alembic import op

from chassis.tables import request_conversions

revision = "0038"
down_revision = "0037"


def upgrade() -> None:
    op.execute("""
        DROP TABLE first_release;
        ALTER TABLE encryption_keys DROP is_verified_for_texts, DROP encrypts_texts;
        ALTER TABLE converted_tables DROP filenode
    """)
    request_conversions(op, "move-ratings-to-own-key", "encrypt-ratings")

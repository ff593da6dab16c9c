"""Save the standard texts of departments, and the language in which the applicant of a case reads them.

`texts` has a title and a text for each language. A text without `item` fits all service items. A text without
`used_for` fits everything that officers write.
"""

from alembic import op

revision = "0049"
down_revision = "0048"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE standard_texts (
            id uuid PRIMARY KEY,
            department text NOT NULL,
            item text,
            used_for text,
            texts jsonb NOT NULL,
            revision integer NOT NULL,
            changed_at timestamptz NOT NULL,
            changed_by text NOT NULL
        )
        """
    )
    op.execute("CREATE INDEX standard_texts_of_department ON standard_texts (department)")
    op.execute("ALTER TABLE cases ADD language text")

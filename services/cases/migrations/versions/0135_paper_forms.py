"""Add the forms that editors make of blanks: their drafts, what is published for which document, and layouts."""

from alembic import op

revision = "0135"
down_revision = "0134"


def upgrade() -> None:
    op.execute("CREATE TABLE form_layouts (sha256 text PRIMARY KEY, layout json NOT NULL)")
    op.execute(
        "CREATE TABLE checked_forms"
        " (id text PRIMARY KEY, form json NOT NULL, proposal json NOT NULL, questions integer NOT NULL)"
    )
    op.execute(
        """
        CREATE TABLE form_links (
            item text NOT NULL,
            document text NOT NULL,
            file_name text NOT NULL,
            file text NOT NULL,
            form text NOT NULL REFERENCES checked_forms,
            published_at timestamptz NOT NULL,
            PRIMARY KEY (item, document)
        )
        """
    )
    op.execute(
        """
        CREATE TABLE form_drafts (
            department text NOT NULL,
            file text NOT NULL,
            revision integer NOT NULL,
            status text NOT NULL,
            proposal json,
            previous json,
            unreadable text NOT NULL,
            questions integer NOT NULL,
            doubts integer NOT NULL,
            authors text[] NOT NULL,
            review json NOT NULL,
            PRIMARY KEY (department, file)
        )
        """
    )

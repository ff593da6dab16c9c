"""Add applicants' reasons for lacking a document, and the statistics of how documents have arrived."""

from alembic import op

revision = "0110"
down_revision = "0109"


def upgrade() -> None:
    # `number` is that of a case or of a joint case
    op.execute(
        """
        CREATE TABLE absent_documents (
            id uuid PRIMARY KEY,
            draft uuid REFERENCES drafts ON DELETE CASCADE,
            number text,
            document text NOT NULL,
            reason bytea NOT NULL,
            UNIQUE (draft, document),
            UNIQUE (number, document)
        )
        """
    )
    shared = """
        month date NOT NULL,
        department text NOT NULL,
        region text NOT NULL,
        item text NOT NULL,
        document text NOT NULL,
        outcome text NOT NULL
    """
    op.execute(f"CREATE TABLE document_outcomes (number text NOT NULL, {shared}, PRIMARY KEY (number, document))")
    op.execute(
        f"""
        CREATE TABLE document_figures (
            {shared}, count integer NOT NULL, PRIMARY KEY (item, month, department, region, document, outcome)
        )
        """
    )
    op.execute("CREATE TABLE document_figures_counted (id boolean PRIMARY KEY CHECK (id), position bigint NOT NULL)")

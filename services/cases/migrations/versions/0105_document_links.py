"""Add the links from materials' names to document types, and a city's own types."""

from alembic import op

revision = "0105"
down_revision = "0104"


def upgrade() -> None:
    op.execute("CREATE TABLE document_types (code text PRIMARY KEY, name jsonb NOT NULL)")
    # an empty `item` means all items, and empty `types` the answer "no link"
    op.execute(
        """
        CREATE TABLE document_links (
            name text NOT NULL,
            item text NOT NULL,
            types text[] NOT NULL,
            holder text NOT NULL,
            confirmed_by text NOT NULL,
            confirmed_at timestamptz NOT NULL,
            PRIMARY KEY (name, item)
        )
        """
    )

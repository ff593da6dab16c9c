"""Remember which imported lists have a service."""

from alembic import op

revision = "0134"
down_revision = "0133"


def upgrade() -> None:
    op.execute("CREATE TABLE listed_items (code text, list_name text, PRIMARY KEY (code, list_name))")

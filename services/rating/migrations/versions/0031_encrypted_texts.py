"""Give each column with free text an encrypted twin, and index the rows that are still plain."""

from alembic import op

from chassis.tables import build_index

revision = "0031"
down_revision = "0030"

TABLES = (
    ("ratings", "number", ["comment"]),
    ("encounter_ratings", "number, encounter", ["comment"]),
    ("waiting_ratings", "id", ["comment"]),
    ("anonymous_ratings", "id", ["comment"]),
    ("matter_entries", "matter, sequence", ["text"]),
    ("messages", "id", ["latitude", "longitude", "address", "competent", "request"]),
    ("said_groups", "month, department, area, about, topic", ["sentences"]),
)


def upgrade() -> None:
    # one table is locked at a time, so this cannot deadlock with people's work
    with op.get_context().autocommit_block():
        for table, key, columns in TABLES:
            changes = (
                f"ADD COLUMN IF NOT EXISTS encrypted_{column} bytea, ALTER COLUMN {column} DROP NOT NULL"
                for column in columns
            )
            op.execute(f"ALTER TABLE {table} {', '.join(changes)}")
            is_plain = " OR ".join(f"{column} IS NOT NULL" for column in columns)
            build_index(op, f"{table}_plain", f"{table} ({key}) WHERE {is_plain}")
        # the planner's samples would outlive the row
        op.execute("ALTER TABLE waiting_ratings ALTER COLUMN encrypted_comment SET STATISTICS 0")

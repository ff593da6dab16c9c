"""Add the copy of the companies, the company that a person's form states, and the company that holds a result."""

from alembic import op

from chassis.tables import build_index

revision = "0103"
down_revision = "0102"


def upgrade() -> None:
    # each statement commits, because locking two busy tables at once could deadlock with a decision
    with op.get_context().autocommit_block():
        op.execute(
            """
            CREATE TABLE IF NOT EXISTS companies (
                account text PRIMARY KEY,
                credit_code text NOT NULL UNIQUE,
                name text NOT NULL,
                former_names text[] NOT NULL DEFAULT '{}',
                address text NOT NULL,
                is_deregistered boolean NOT NULL,
                members text[] NOT NULL,
                version integer NOT NULL
            )
            """
        )
        op.execute("ALTER TABLE cases ADD IF NOT EXISTS stated_code text, ADD IF NOT EXISTS stated_company text")
        op.execute("ALTER TABLE results ADD IF NOT EXISTS company jsonb")
        build_index(op, "cases_by_stated_code", "cases (stated_code, number) WHERE stated_code IS NOT NULL")

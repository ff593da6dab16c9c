"""Give staff the roles that their office's login says."""

from alembic import op

revision = "0047"
down_revision = "0046"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE offices (
            upstream text PRIMARY KEY REFERENCES upstreams (name) ON DELETE CASCADE,
            rules jsonb NOT NULL,
            has_list boolean NOT NULL,
            read_at timestamptz
        )
        """
    )
    op.execute(
        """
        CREATE TABLE office_posts (
            subject text PRIMARY KEY REFERENCES accounts (subject),
            upstream text NOT NULL REFERENCES offices (upstream) ON DELETE CASCADE,
            groups text[] NOT NULL,
            roles text[] NOT NULL,
            department text,
            hall text,
            renewal bytea,
            refused_at timestamptz
        )
        """
    )
    op.execute("CREATE INDEX ix_office_posts_upstream ON office_posts (upstream)")

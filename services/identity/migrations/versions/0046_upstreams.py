"""Let people sign in with an external login (an upstream).

Whoever is signed in there has not proved just now who they are. So a session, and a sign-in that still needs a second
factor, say when that was.
"""

from alembic import op

revision = "0046"
down_revision = "0045"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE upstreams (
            name text PRIMARY KEY,
            kind text NOT NULL,
            label jsonb NOT NULL,
            source text NOT NULL,
            options bytea NOT NULL,
            is_open boolean NOT NULL,
            added_at timestamptz NOT NULL
        )
        """
    )
    op.execute(
        """
        CREATE TABLE upstream_links (
            upstream text REFERENCES upstreams (name) ON DELETE CASCADE,
            their_subject text,
            subject text NOT NULL REFERENCES accounts (subject),
            linked_at timestamptz NOT NULL,
            used_at timestamptz NOT NULL,
            PRIMARY KEY (upstream, their_subject)
        )
        """
    )
    op.execute("CREATE INDEX ix_upstream_links_subject ON upstream_links (subject)")
    op.execute(
        """
        CREATE TABLE upstream_arrivals (
            secret_hash text PRIMARY KEY,
            upstream text NOT NULL REFERENCES upstreams (name) ON DELETE CASCADE,
            sealed bytea NOT NULL,
            expires_at timestamptz NOT NULL
        )
        """
    )
    op.execute("CREATE INDEX ix_upstream_arrivals_expires_at ON upstream_arrivals (expires_at)")
    op.execute("ALTER TABLE browser_sessions ADD COLUMN proved_at timestamptz")
    op.execute("ALTER TABLE pending_sign_ins ADD COLUMN proved_at timestamptz")

"""Add tables for bulletins with all their versions."""

from alembic import op

revision = "0013"
down_revision = "0012"


def upgrade() -> None:
    # `public` is the version that everybody reads
    op.execute(
        """
        CREATE TABLE bulletins (
            id uuid PRIMARY KEY,
            department text NOT NULL,
            revision integer NOT NULL DEFAULT 1,
            changed_at timestamptz NOT NULL DEFAULT now(),
            public integer,
            published_at timestamptz,
            updated_at timestamptz,
            withdrawn_at timestamptz,
            withdrawn_by text,
            reason text,
            CHECK ((public IS NULL) = (published_at IS NULL)),
            CHECK ((public IS NULL) = (updated_at IS NULL)),
            CHECK ((withdrawn_at IS NULL) = (reason IS NULL))
        )
        """
    )
    op.execute(
        "CREATE INDEX bulletins_latest ON bulletins (updated_at DESC, id DESC)"
        " WHERE public IS NOT NULL AND withdrawn_at IS NULL"
    )
    op.execute("CREATE INDEX bulletins_of_department ON bulletins (department, changed_at DESC, id DESC)")
    op.execute(
        """
        CREATE TABLE bulletin_versions (
            bulletin uuid NOT NULL REFERENCES bulletins ON DELETE CASCADE,
            version integer NOT NULL,
            status text NOT NULL CHECK (status IN ('draft', 'submitted', 'approved', 'published')),
            content jsonb NOT NULL,
            words text NOT NULL,
            authors text[] NOT NULL,
            approver text,
            published_at timestamptz,
            PRIMARY KEY (bulletin, version),
            CHECK (approver <> ALL (authors)),
            CHECK ((status = 'published') = (published_at IS NOT NULL))
        )
        """
    )

"""Pause the roles of staff whom their external login refuses, remember revoked roles, and store settings of external
logins that the previous release does not know."""

from alembic import op

revision = "0049"
down_revision = "0048"

# so far, a revocation was only the difference between what the office gives and what the account has
EARLIER_REVOCATIONS = """
    INSERT INTO office_revocations (upstream, person_hash, roles, groups, post)
    SELECT post.upstream, sha256(convert_to(link.their_subject, 'UTF8')),
        ARRAY(SELECT unnest(post.roles) EXCEPT SELECT unnest(account.roles)), post.groups,
        concat_ws(' ', array_to_string(post.roles, ','), coalesce(post.department, '-'), coalesce(post.hall, '-'))
    FROM office_posts AS post
    JOIN accounts AS account ON account.subject = post.subject
    JOIN upstream_links AS link ON link.subject = post.subject AND link.upstream = post.upstream
    WHERE NOT post.roles <@ account.roles
"""


def upgrade() -> None:
    op.execute("ALTER TABLE upstreams ADD COLUMN added_options jsonb NOT NULL DEFAULT '{}'")
    op.execute("ALTER TABLE accounts ADD COLUMN paused_roles text[] NOT NULL DEFAULT '{}'")
    op.execute("ALTER TABLE office_posts ADD COLUMN sign_out_hint bytea, ADD COLUMN check_error text")
    op.execute(
        """
        CREATE TABLE office_revocations (
            upstream text REFERENCES offices (upstream) ON DELETE CASCADE,
            person_hash bytea,
            roles text[] NOT NULL,
            groups text[] NOT NULL,
            post text NOT NULL,
            PRIMARY KEY (upstream, person_hash)
        )
        """
    )
    op.execute(EARLIER_REVOCATIONS)
    # a trigger, because links are removed in many places, also by replicas of the previous release
    op.execute(
        """
        CREATE FUNCTION forget_office_token() RETURNS trigger LANGUAGE plpgsql AS $$
        BEGIN
            UPDATE office_posts SET renewal = NULL, sign_out_hint = NULL, groups = '{}'
            WHERE subject = OLD.subject AND upstream = OLD.upstream;
            RETURN NULL;
        END $$
        """
    )
    op.execute(
        "CREATE TRIGGER forget_office_token AFTER DELETE ON upstream_links"
        " FOR EACH ROW EXECUTE FUNCTION forget_office_token()"
    )

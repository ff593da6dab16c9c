"""Record every change that ends or narrows somebody's access, for the gateways to poll.

Triggers do this, because these rows are changed in many places, also by the command line.
"""

from alembic import op

revision = "0065"
down_revision = "0064"

# the arguments are the kind of the key, and the column with its id
RECORD = """
    CREATE FUNCTION record_access_change() RETURNS trigger LANGUAGE plpgsql SET client_min_messages = notice AS $$
    BEGIN
        INSERT INTO access_changes (key) VALUES (TG_ARGV[0] || ':' || (to_jsonb(coalesce(NEW, OLD)) ->> TG_ARGV[1]));
        RAISE NOTICE 'onehall: access changed';
        RETURN NULL;
    END $$
"""

ACCOUNT_NARROWED = """
    NOT OLD.roles <@ NEW.roles OR NOT NEW.paused_roles <@ OLD.paused_roles OR NEW.assurance < OLD.assurance
    OR (OLD.roles <> '{}' AND (
        OLD.department IS DISTINCT FROM NEW.department OR OLD.hall IS DISTINCT FROM NEW.hall
        OR OLD.region IS DISTINCT FROM NEW.region
    ))
    OR (OLD.closed_at IS NULL AND NEW.closed_at IS NOT NULL)
    OR (OLD.disabled_at IS NULL AND NEW.disabled_at IS NOT NULL)
"""
CLIENT_NARROWED = """
    (NEW.is_disabled AND NOT OLD.is_disabled) OR NOT OLD.scopes <@ NEW.scopes
    OR OLD.department IS DISTINCT FROM NEW.department OR OLD.organisation IS DISTINCT FROM NEW.organisation
    OR OLD.hall IS DISTINCT FROM NEW.hall OR OLD.ends_at IS DISTINCT FROM NEW.ends_at
    OR OLD.generation <> NEW.generation
"""
WAS_IN_FORCE = "OLD.accepted_at IS NOT NULL AND OLD.ended_at IS NULL"
REVOKED = "OLD.revoked_at IS NULL AND NEW.revoked_at IS NOT NULL"

TRIGGERS = (
    ("accounts", "UPDATE", ACCOUNT_NARROWED, "account", "subject"),
    ("clients", "UPDATE", CLIENT_NARROWED, "client", "id"),
    ("mandates", "UPDATE OR DELETE", WAS_IN_FORCE, "delegation", "id"),
    ("company_members", "UPDATE OR DELETE", WAS_IN_FORCE, "delegation", "id"),
    ("token_families", "UPDATE OF revoked_at", REVOKED, "family", "id"),
    ("revoked_access_tokens", "INSERT", "true", "token", "jti"),
    ("visits", "DELETE", "true", "visit", "secret_hash"),
)


def upgrade() -> None:
    op.execute("ALTER TABLE clients ADD COLUMN generation integer NOT NULL DEFAULT 0")
    op.execute(
        """
        CREATE TABLE access_changes (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            key text NOT NULL,
            transaction_id xid8 NOT NULL DEFAULT pg_current_xact_id(),
            changed_at timestamptz NOT NULL DEFAULT clock_timestamp()
        )
        """
    )
    op.execute("CREATE INDEX access_changes_by_transaction ON access_changes (transaction_id)")
    op.execute(RECORD)
    for table, event, condition, kind, column in TRIGGERS:
        op.execute(
            f"CREATE TRIGGER record_access_change AFTER {event} ON {table} FOR EACH ROW WHEN ({condition})"
            f" EXECUTE FUNCTION record_access_change('{kind}', '{column}')"
        )

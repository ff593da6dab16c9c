"""Save for which company a member gets a notification, and index the questions and decisions that may need a call."""

from alembic import op

from chassis.tables import build_index

revision = "0034"
down_revision = "0033"

TABLES = ("messages", "deliveries")

# Replicas of release 0.5 leave the column null. Ours write '' for a person, which skips the trigger
FILL = """
    CREATE OR REPLACE FUNCTION fill_on_behalf_of() RETURNS trigger LANGUAGE plpgsql AS $$
    BEGIN
        SELECT recipient INTO NEW.on_behalf_of FROM messages
        WHERE event_id = NEW.event_id AND starts_with(recipient, 'company:') AND recipient <> NEW.recipient;
        RETURN NEW;
    END $$
"""
TRIGGER = """
    CREATE OR REPLACE TRIGGER fill_on_behalf_of BEFORE INSERT ON {table}
    FOR EACH ROW WHEN (NEW.on_behalf_of IS NULL) EXECUTE FUNCTION fill_on_behalf_of()
"""
BACKFILL = """
    UPDATE {table} AS member SET on_behalf_of = own.recipient FROM messages AS own
    WHERE own.event_id = member.event_id AND starts_with(own.recipient, 'company:')
        AND own.recipient <> member.recipient AND member.on_behalf_of IS NULL
"""


def upgrade() -> None:
    # each statement commits, because locking two busy tables at once could deadlock with a notification
    with op.get_context().autocommit_block():
        op.execute(
            "CREATE TABLE IF NOT EXISTS company_names"
            " (company text PRIMARY KEY, name text NOT NULL, version bigint NOT NULL)"
        )
        op.execute("CREATE TABLE IF NOT EXISTS bundle_parts (number text PRIMARY KEY, bundle text NOT NULL)")
        op.execute(FILL)
        for table in TABLES:
            op.execute(f"ALTER TABLE {table} ADD COLUMN IF NOT EXISTS on_behalf_of text")
            op.execute(TRIGGER.format(table=table))
            op.execute(BACKFILL.format(table=table))
        build_index(
            op,
            "messages_unconfirmed",
            "messages (at) WHERE event IN ('question.asked', 'case.approved', 'case.refused', 'case.not-accepted')"
            " AND reach IS DISTINCT FROM 'reached'",
        )
        build_index(op, "deliveries_bounced", "deliveries (created_at) WHERE last_error LIKE 'undelivered%'")

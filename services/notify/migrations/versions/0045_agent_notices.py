"""Mark the messages that wait to be copied to agents, and find a person's copies."""

from alembic import op

from chassis.tables import build_index

revision = "0045"
down_revision = "0044"


def upgrade() -> None:
    with op.get_context().autocommit_block():
        op.execute("ALTER TABLE messages ADD COLUMN IF NOT EXISTS awaits_agents boolean NOT NULL DEFAULT false")
        build_index(op, "messages_awaiting_agents", "messages (at, id) WHERE awaits_agents")
        build_index(op, "messages_on_behalf", "messages (on_behalf_of) WHERE on_behalf_of <> ''")
        build_index(op, "deliveries_on_behalf", "deliveries (on_behalf_of) WHERE on_behalf_of <> ''")

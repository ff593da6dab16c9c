"""Save the former filters of a subscription, and up to which position of the history each of them applies.

The id of a row comes from the same sequence as the ids of the outbox. The former filter applies to events with a
smaller id. `until` is null until the relay has published these events and changed the bindings.
"""

from alembic import op

revision = "0046"
down_revision = "0045"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE former_filters (
            id bigint PRIMARY KEY DEFAULT nextval('outbox_id_seq1'),
            queue text NOT NULL,
            patterns text[] NOT NULL,
            agreement uuid REFERENCES agreements,
            until bigint,
            changed_at timestamptz NOT NULL DEFAULT now()
        )
        """
    )
    op.execute("CREATE INDEX former_filters_of_queue ON former_filters (queue, until)")
    op.execute("CREATE INDEX former_filters_in_force ON former_filters (id) WHERE until IS NULL")

"""Keep events about ratings from partners.

Release 0.4 gave them the partner's routing key, so a replay would send them again. The triggers are for its replicas,
which run during an upgrade and after a rollback, and for events that already wait in the queue of a webhook.
"""

from alembic import op

revision = "0082"
down_revision = "0081"

_RATING = r"'^case\.(rated|rating-changed|rectification-[a-z-]+)(\.|$)'"
_OTHER_KEYS = """
    nullif(ARRAY(
        SELECT key FROM unnest({event}.other_keys) AS key
        WHERE split_part(key, '.', 3) NOT IN (SELECT partner FROM filing_agreements)
    ), ARRAY[]::text[])
"""
_OF_PARTNERS = "SELECT id FROM subscriptions WHERE owner IN (SELECT partner FROM filing_agreements)"


def upgrade() -> None:
    # creating a trigger locks its table until the commit, so the stored events are changed after that
    with op.get_context().autocommit_block():
        _create_triggers()
        op.execute(f"""
            UPDATE outbox SET other_keys = {_OTHER_KEYS.format(event="outbox")}
            WHERE subject IN (SELECT number FROM cases WHERE partner IS NOT NULL)
                AND other_keys IS NOT NULL AND routing_key ~ {_RATING}
        """)  # noqa: S608
        # the events of a case are sent one after the other, so the next one gets the turn of a deleted one
        op.execute(f"""
            DO $$ DECLARE gone record; BEGIN
                FOR gone IN WITH deleted AS (
                    DELETE FROM webhook_deliveries WHERE subscription IN ({_OF_PARTNERS}) AND type ~ {_RATING}
                    RETURNING subscription, subject, next_attempt_at
                ) SELECT * FROM deleted WHERE next_attempt_at IS NOT NULL LOOP
                    UPDATE webhook_deliveries SET next_attempt_at = now() WHERE id = (
                        SELECT min(id) FROM webhook_deliveries
                        WHERE subscription = gone.subscription AND subject = gone.subject AND status = 'pending'
                    );
                END LOOP;
            END $$
        """)  # noqa: S608


def _create_triggers() -> None:
    op.execute(f"""
        CREATE OR REPLACE FUNCTION drop_partner_keys() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            NEW.other_keys := {_OTHER_KEYS.format(event="NEW").strip()};
            RETURN NEW;
        END $$;
        DROP TRIGGER IF EXISTS withhold_ratings ON outbox;
        CREATE TRIGGER withhold_ratings BEFORE INSERT ON outbox FOR EACH ROW
        WHEN (NEW.other_keys IS NOT NULL AND NEW.routing_key ~ {_RATING}) EXECUTE FUNCTION drop_partner_keys()
    """)
    op.execute(f"""
        CREATE OR REPLACE FUNCTION drop_partner_delivery() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            IF NEW.subscription IN ({_OF_PARTNERS}) THEN
                RETURN NULL;
            END IF;
            RETURN NEW;
        END $$;
        DROP TRIGGER IF EXISTS withhold_ratings ON webhook_deliveries;
        CREATE TRIGGER withhold_ratings BEFORE INSERT ON webhook_deliveries FOR EACH ROW
        WHEN (NEW.type ~ {_RATING}) EXECUTE FUNCTION drop_partner_delivery()
    """)

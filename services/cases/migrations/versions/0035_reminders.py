"""Plan reminders for requests and certificates from the time before there were reminders."""

from alembic import op

revision = "0035"
down_revision = "0034"

# the same times as in `services.cases.casework.reminders.commands`: at nine in the morning, some days before
_PLAN = """
    INSERT INTO schedule (name, key, due_at, next_at, data)
    SELECT '{name}', number, at, at, '{{}}' FROM (
        SELECT number, ({day} + time '09:00') AT TIME ZONE 'Asia/Shanghai' AS at FROM {table} WHERE {condition}
    ) AS planned
    WHERE at > now()
    ON CONFLICT (name, key) DO NOTHING
"""
_REMINDERS = (
    ("remind-answer", "answer_by - 3", "cases", "status IN ('correction_requested', 'provisionally_accepted')"),
    ("remind-renewal", "valid_until - 30", "results", "status = 'valid'"),
)


def upgrade() -> None:
    for name, day, table, condition in _REMINDERS:
        op.execute(_PLAN.format(name=name, day=day, table=table, condition=condition))

"""Keep the monthly totals of departments and regions for the leaders' report, which then does not read the counts of
each service, window and channel. Triggers keep the totals equal to `figures`, whoever writes it."""
# ruff: noqa: S608 - the names are our own

from alembic import op

revision = "0046"
down_revision = "0045"

_KEY = "month, department, region, item, hall"
_FACTS = (
    *("served", "score_1", "score_2", "score_3", "score_4", "score_5", "opened", "answered", "unfounded", "settled"),
    *("in_time", "satisfied", "dissatisfied", "silent"),
)
"""Only the nightly job changes these. `by_default` is left out: the report does not show it, and the transactions of
citizens who rate would wait for a shared row."""


def upgrade() -> None:
    columns = "".join(f"{fact} bigint NOT NULL, " for fact in _FACTS)
    added = _select_changes("added", 1)
    removed = _select_changes("removed", -1)
    op.execute(
        f"""
        CREATE TABLE figure_totals (
            month date NOT NULL, department text NOT NULL, region text NOT NULL, item text NOT NULL, hall text NOT NULL,
            {columns}PRIMARY KEY ({_KEY})
        );
        {_upsert(_select_changes("figures", 1))};
        CREATE FUNCTION update_figure_totals() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            CASE TG_OP
                WHEN 'INSERT' THEN {_upsert(added)};
                WHEN 'UPDATE' THEN {_upsert(added, removed)};
                ELSE {_upsert(removed)};
            END CASE;
            RETURN NULL;
        END $$;
        CREATE TRIGGER total_inserted AFTER INSERT ON figures
            REFERENCING NEW TABLE AS added EXECUTE FUNCTION update_figure_totals();
        CREATE TRIGGER total_updated AFTER UPDATE ON figures
            REFERENCING OLD TABLE AS removed NEW TABLE AS added EXECUTE FUNCTION update_figure_totals();
        CREATE TRIGGER total_deleted AFTER DELETE ON figures
            REFERENCING OLD TABLE AS removed EXECUTE FUNCTION update_figure_totals();
        """
    )


def _select_changes(rows: str, factor: int) -> str:
    """Of item and hall, the report needs only whether there is an item, and whether the counts are pooled."""
    facts = ", ".join(f"{factor} * {fact} AS {fact}" for fact in _FACTS)
    return f"""SELECT month, department, region, CASE item WHEN '' THEN '' ELSE '-' END AS item,
        CASE hall WHEN '-' THEN '-' ELSE '' END AS hall, {facts} FROM {rows}"""


def _upsert(*changes: str) -> str:
    sums = ", ".join(f"sum({fact})" for fact in _FACTS)
    is_changed = " OR ".join(f"sum({fact}) <> 0" for fact in _FACTS)
    updates = ", ".join(f"{fact} = known.{fact} + excluded.{fact}" for fact in _FACTS)
    return f"""INSERT INTO figure_totals AS known ({_KEY}, {", ".join(_FACTS)})
        SELECT {_KEY}, {sums} FROM ({" UNION ALL ".join(changes)}) AS changes
        GROUP BY {_KEY} HAVING {is_changed} ORDER BY {_KEY}
        ON CONFLICT ({_KEY}) DO UPDATE SET {updates}"""

"""Keep monthly totals for reports on the whole city, which then read neither each service's counts nor each external
case. Triggers keep the totals equal to their source, whoever writes it."""
# ruff: noqa: S608 - the names are our own

from dataclasses import dataclass

from alembic import op

revision = "0192"
down_revision = "0191"


@dataclass(frozen=True)
class Totals:
    """`month` and `count` are expressions on a row of `source`. With ROLLUP, the empty department has the sum of
    all."""

    table: str
    source: str
    columns: dict[str, str]
    month: str = "month"
    count: str = "count"
    departments: str = "ROLLUP (department)"

    @property
    def key(self) -> str:
        return ", ".join(["month", "region", *self.columns])

    def upsert(self, *changes: str) -> str:
        """Return the statement that adds the rows of the queries `changes` to the totals."""
        # Rows are locked in one order, and not at all if their total stays.
        return f"""
            INSERT INTO {self.table} AS known (department, {self.key}, count)
            SELECT coalesce(department, ''), {self.key}, sum(count)
            FROM ({" UNION ALL ".join(changes)}) AS changes
            GROUP BY {self.key}, {self.departments}
            HAVING sum(count) <> 0
            ORDER BY 1, {self.key}
            ON CONFLICT (department, {self.key}) DO UPDATE SET count = known.count + excluded.count
        """

    def select_changes(self, rows: str, factor: int) -> str:
        """Return the query for what `rows` contribute: with the factor 1 if they are added, and -1 if removed."""
        columns = ", ".join(["department", "region", *self.columns])
        return f"SELECT {columns}, {self.month} AS month, {factor} * {self.count} AS count FROM {rows}"


_TOTALS = (
    Totals("event_totals", "event_counts", {"event": "text", "channel": "text"}),
    Totals("decision_totals", "decision_counts", {"days": "smallint", "kept": "smallint"}),
    Totals("document_totals", "document_figures", {"outcome": "text"}),
    # Sites write these rows themselves, and would all wait for a row that they shared.
    Totals(
        "external_totals",
        "external_cases",
        {},
        month="CAST(date_trunc('month', submitted_at AT TIME ZONE 'Asia/Shanghai') AS date)",
        count="1",
        departments="department",
    ),
)


def upgrade() -> None:
    for totals in _TOTALS:
        table = totals.table
        columns = "".join(f"{name} {kind} NOT NULL, " for name, kind in totals.columns.items())
        added = totals.select_changes("added", 1)
        removed = totals.select_changes("removed", -1)
        op.execute(
            f"""
            CREATE TABLE {table} (
                department text NOT NULL, month date NOT NULL, region text NOT NULL, {columns}count integer NOT NULL,
                PRIMARY KEY (department, {totals.key})
            );
            CREATE INDEX {table}_by_month ON {table} (month);
            {totals.upsert(totals.select_changes(totals.source, 1))};
            CREATE FUNCTION update_{table}() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                CASE TG_OP
                    WHEN 'INSERT' THEN {totals.upsert(added)};
                    WHEN 'UPDATE' THEN {totals.upsert(added, removed)};
                    ELSE {totals.upsert(removed)};
                END CASE;
                RETURN NULL;
            END $$;
            CREATE TRIGGER total_inserted AFTER INSERT ON {totals.source}
                REFERENCING NEW TABLE AS added EXECUTE FUNCTION update_{table}();
            CREATE TRIGGER total_updated AFTER UPDATE ON {totals.source}
                REFERENCING OLD TABLE AS removed NEW TABLE AS added EXECUTE FUNCTION update_{table}();
            CREATE TRIGGER total_deleted AFTER DELETE ON {totals.source}
                REFERENCING OLD TABLE AS removed EXECUTE FUNCTION update_{table}();
            """
        )
    op.execute("DROP INDEX external_cases_by_time")

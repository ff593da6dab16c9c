"""Invents the cases of a department's legacy system, in the tables that many Chinese systems have."""

from __future__ import annotations

import csv
import io
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta

from chassis.domain.working_days import LOCAL
from tests.support.factories.id_numbers import new_id_number

NOW = datetime(2026, 12, 24, 2, 0, tzinfo=UTC)
TABLES = {
    "up_pro_accept": (
        *("project_no", "task_code", "task_name", "applyer_name", "applyer_type", "applyer_page_type"),
        *(
            "applyer_page_code",
            "contact_name",
            "contact_mobile",
            "address",
            "apply_date",
            "accept_date",
            "promise_date",
        ),
        *("handle_user_name", "org_name", "cd_operation", "cd_time", "row_guid"),
    ),
    "up_pro_process": (
        *("project_no", "event_name", "process_name", "handle_user_name", "handle_explain"),
        *("event_start_time", "event_end_time", "row_guid"),
    ),
    "up_pro_special_procedure": (
        *("project_no", "special_type", "special_name", "special_time", "end_time", "special_reason", "result"),
        "row_guid",
    ),
    "up_pro_material": ("project_no", "material_name", "get_type", "get_num", "row_guid"),
    "up_pro_result": ("project_no", "result_date", "result_type", "result_cetr_name", "row_guid"),
}
"""The columns of each table, in its order."""

Rows = list[dict[str, str]]


@dataclass
class LegacySystem:
    """A legacy system with its tables. `now` is when it was exported."""

    now: datetime = NOW
    tables: dict[str, Rows] = field(default_factory=lambda: {name: [] for name in TABLES})

    def add(self, number: str, *, item: str = "居住证申领", days: int = 3, **changed: str) -> dict[str, str]:
        """Add a case that was accepted some days ago. `changed` are columns of its row."""
        filed = self.now - timedelta(days=days, hours=2)
        row = {
            "project_no": number,
            "task_name": item,
            "applyer_name": "欧阳晓兰",
            "applyer_type": "1",
            "applyer_page_type": "111",
            "applyer_page_code": new_id_number(),
            "contact_mobile": "13800000000",
            "address": "广安区思源大道2号",
            "apply_date": when(filed),
            "accept_date": when(filed + timedelta(hours=1)),
            "handle_user_name": "王建国",
        } | changed
        self.put("up_pro_accept", row)
        return row

    def put(self, table: str, *rows: dict[str, str]) -> None:
        self.tables[table] += [
            {"row_guid": f"{table}-{len(self.tables[table]) + n}"} | row for n, row in enumerate(rows)
        ]

    def files(self, encoding: str = "utf-8") -> dict[str, bytes]:
        """Return each table as a CSV file."""
        return {f"{name}.csv": as_csv(TABLES[name], rows).encode(encoding) for name, rows in self.tables.items()}


def when(at: datetime) -> str:
    """Return a time as databases write it, without a time zone."""
    return at.astimezone(LOCAL).strftime("%Y-%m-%d %H:%M:%S")


def as_csv(columns: Sequence[str], rows: Iterable[dict[str, str]], separator: str = ",") -> str:
    file = io.StringIO()
    writer = csv.DictWriter(file, columns, delimiter=separator, extrasaction="ignore", restval="")
    writer.writeheader()
    writer.writerows(rows)
    return file.getvalue()

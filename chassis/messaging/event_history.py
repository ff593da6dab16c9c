"""The event history, partitioned by month. It is the outbox, the table from which events are published, because
published events stay there.

The table has one partition for each month of `created_at` (UTC), and each partition has its own unique indexes. A
unique key over the whole table would have to contain `created_at`, and so would guarantee nothing. Within a month, the
indexes that we need for reading also keep sequences and positions unique. Across months, a locked row keeps sequences
unique, and the single leader keeps positions unique. Row ids come from a sequence, and event ids are random. Two more
indexes for them would cost more than everything else about a row.
"""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date

LAST_POSITION = "SELECT greatest((SELECT max(position) FROM outbox), (SELECT dropped FROM history))"
"""An SQL query for the position of the last event that the broker has confirmed. It also works if this event was
dropped from the history since. It returns 0 before the first event."""

MONTHS_AHEAD = 3
"""For how many months partitions are made in advance. If no relay (the process that publishes events) runs to make
them, the services can still work for this time."""


def partition(month: date) -> str:
    """Return the name of the partition for a month. `month` is its first day."""
    return f"outbox_{month:%Y_%m}"


def month_of(partition_name: str) -> date:
    """Return the month of a partition, as its first day, from the partition's name."""
    _, year, month = partition_name.split("_")
    return date(int(year), int(month), 1)


def after(month: date, count: int = 1) -> date:
    """Return the first day of the month that is `count` months after `month`, or before it if `count` is negative."""
    months = month.year * 12 + month.month - 1 + count
    return date(months // 12, months % 12 + 1, 1)


def months(first: date, last: date) -> Iterator[date]:
    """Return the first day of each month from that of `first` to that of `last`."""
    month = first.replace(day=1)
    while month <= last:
        yield month
        month = after(month)


def make_partition(month: date) -> tuple[str, ...]:
    """Return the SQL statements that make the partition for a month. They must run in one transaction. Attaching an
    empty table does not wait for inserts, and does not block them."""
    name = partition(month)
    bounds = f"FROM ('{month} 00:00+00') TO ('{after(month)} 00:00+00')"
    return (
        f"CREATE TABLE {name} (LIKE outbox INCLUDING DEFAULTS INCLUDING CONSTRAINTS)",
        f"ALTER TABLE {name} ADD PRIMARY KEY (subject, sequence), ADD UNIQUE (position)",
        f"ALTER TABLE outbox ATTACH PARTITION {name} FOR VALUES {bounds}",
    )


def first_partitions(today: date) -> Iterator[str]:
    """Return the SQL statements that make the partitions of a new history."""
    for month in months(today, after(today, MONTHS_AHEAD)):
        yield from make_partition(month)

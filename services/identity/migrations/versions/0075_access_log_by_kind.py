"""Let auditors search the access log by department and by any kind of entry, and `onehall doctor` find a verification
by the population register, without reading the other rows. `onehall upstream list` counts links in a small index."""

from alembic import op

revision = "0075"
down_revision = "0074"


def upgrade() -> None:
    op.execute("DROP INDEX access_log_of_counters, access_log_of_failures, access_log_of_staff")
    op.execute("CREATE INDEX access_log_of_kind ON access_log (what, at, id)")
    op.execute("CREATE INDEX access_log_of_department ON access_log (department, at, id) WHERE department IS NOT NULL")
    op.execute("CREATE INDEX assurance_changes_by_method ON assurance_changes (method)")
    op.execute("CREATE INDEX ix_upstream_links_upstream ON upstream_links (upstream)")

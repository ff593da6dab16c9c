"""Converts the findings of a service's tables to JSON and back, for the RPC `list_findings`."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Any

from chassis.diagnostics.findings import Finding, State
from chassis.domain.responses.diagnostics import FindingRecord


def to_record(finding: Finding) -> FindingRecord:
    """The code alone must select the texts: `what`, `says` and `hurt` are left out."""
    since = finding.since.isoformat() if finding.since else None
    record = FindingRecord(
        state=finding.state.value, code=finding.code, values={}, times={}, seconds={}, since=since, next=finding.next
    )
    for name, value in finding.values.items():
        if isinstance(value, datetime):
            record["times"][name] = value.isoformat()
        elif isinstance(value, timedelta):
            record["seconds"][name] = value.total_seconds()
        else:
            record["values"][name] = value
    return record


def from_record(record: FindingRecord) -> Finding:
    values: dict[str, Any] = dict(record["values"])
    values |= {name: datetime.fromisoformat(time) for name, time in record["times"].items()}
    values |= {name: timedelta(seconds=seconds) for name, seconds in record["seconds"].items()}
    since = datetime.fromisoformat(record["since"]) if record["since"] else None
    return Finding(State(record["state"]), record["code"], values, since, record["next"])

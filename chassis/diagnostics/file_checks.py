"""The findings about lost files and about the virus signatures, from the statuses of the processes."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, Final

from chassis.diagnostics import next_steps
from chassis.diagnostics.findings import Finding, State
from chassis.diagnostics.process_status import ProcessStatus
from chassis.observability import dependency_health, statusz
from chassis.util import clock

MAX_SIGNATURE_AGE: Final = timedelta(days=10)
"""A platform without internet access gets new signatures once a week. `SignaturesTooOld` has the same threshold."""

LOSS_SHOWN_FOR: Final = timedelta(hours=2)
"""Nothing says when a file is restored. `FilesLost` fires for the same time."""


def find(statuses: Sequence[ProcessStatus]) -> list[Finding]:
    responses = [process.status for process in statuses if process.status]
    return [*_about_lost_files(responses), *_about_signatures(responses)]


def _about_lost_files(responses: Sequence[Mapping[str, Any]]) -> Iterator[Finding]:
    entry = f"{statusz.LOST_FILE}_at"
    losses = [(datetime.fromisoformat(status[entry]), status["process"]) for status in responses if entry in status]
    if not losses:
        return
    noticed_at, process = max(losses)
    ago = clock.now() - noticed_at
    if ago < LOSS_SHOWN_FOR:
        yield Finding(State.WRONG, "files-lost", {"ago": ago, "process": process})


def _about_signatures(responses: Sequence[Mapping[str, Any]]) -> Iterator[Finding]:
    """Replicas may use different scanners, so the worst one counts."""
    dates = [status[statusz.SIGNATURES] for status in responses if statusz.SIGNATURES in status]
    if not dates:
        return
    step = next_steps.inspect_server(dependency_health.SCANNER)
    ages = [clock.now() - datetime.fromisoformat(built_at) for built_at in dates if built_at]
    if ages and max(ages) > MAX_SIGNATURE_AGE:
        yield Finding(State.WRONG, "signatures-old", {"age": max(ages)}, next=step)
    elif None in dates:
        yield Finding(State.NOTE, "signatures-undated", next=step)
    else:
        yield Finding(State.WELL, "signatures-recent", {"age": max(ages)})

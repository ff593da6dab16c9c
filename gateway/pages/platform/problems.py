"""Findings and alerts in the words of the Platform page: what is wrong, its effect, and what to do."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Final

from chassis.diagnostics import next_steps
from chassis.diagnostics.findings import Finding, State
from gateway.i18n import Catalogue
from gateway.pages.platform.monitoring import runbook
from gateway.pages.platform.monitoring.alerts import Alert
from gateway.pages.platform.monitoring.snapshot import Snapshot

MAX_SUBJECTS: Final = 8


@dataclass(frozen=True, slots=True)
class Problem:
    """`code` is that of the finding, or the name of the alert. The next step is a `command`, `advice` in words, or
    both. `dead_queue` names the queue whose dead letters are the problem."""

    state: State
    code: str
    title: str
    detail: str
    runbook: str
    since: datetime | None = None
    effect: str | None = None
    command: str | None = None
    advice: str | None = None
    dead_queue: str | None = None


def list_problems(snapshot: Snapshot, translate: Catalogue) -> list[Problem]:
    """Return all findings and alerts, with what is wrong first."""
    ours_first = sorted(snapshot.findings, key=lambda finding: bool(finding.more.get("is_theirs")))
    problems = [_describe_finding(finding, translate) for finding in ours_first]
    problems += _describe_alerts(snapshot.alerts, State.WRONG, translate)
    problems += _describe_alerts(snapshot.resolving, State.NOTE, translate)
    return sorted(problems, key=lambda problem: list(State).index(problem.state))


def _describe_finding(finding: Finding, translate: Catalogue) -> Problem:
    names = {key: translate.word(key, finding.values[key]) for key in ("department", "region") if key in finding.values}
    line = replace(finding, values={**finding.values, **names}).to_line(translate.language)
    return Problem(
        finding.state,
        finding.code,
        line.what,
        line.says,
        runbook.url_for_finding(finding.code, finding.values),
        line.since,
        line.hurt,
        command=finding.next and next_steps.pasteable(finding.next),
        advice=finding.find_remedy(translate.language) if finding.next else line.next,
        dead_queue=finding.values.get("queue") if finding.values.get("dead") else None,
    )


def _describe_alerts(alerts: Sequence[Alert], state: State, translate: Catalogue) -> Iterator[Problem]:
    """Yield one problem for all alerts of a name, since one rule may fire for hundreds of queues or offices."""
    by_name: defaultdict[str, list[Alert]] = defaultdict(list)
    for alert in alerts:
        by_name[alert.name].append(alert)
    for name, group in by_name.items():
        subjects = [alert.subject for alert in group[:MAX_SUBJECTS] if alert.subject]
        if len(group) > MAX_SUBJECTS:
            subjects.append(translate("platform.more", count=len(group) - MAX_SUBJECTS))
        effect = group[0].effect_key if state == State.WRONG else "platform.resolving"
        since = min(alert.since for alert in group)
        title = translate(group[0].title_key)
        yield Problem(state, name, title, ", ".join(subjects), runbook.url_for_alert(name), since, translate(effect))

"""Chooses the five things that most need attention, and words them.

They are ranked by the number of cases or ratings, with two exceptions. A broken promise has a place even beside larger
counts, since a city has far fewer bad ratings than missing documents. Filings at a counter come last, and only once:
they are the largest count of every service, and nobody has failed in them.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Final

from chassis.domain.responses.case_report import ReportFinding
from gateway.exports.leader_report.figures import BAD, GOOD_RATE, ON_TIME, SETTLED
from gateway.exports.leader_report.queries import Report, Row
from gateway.i18n import Catalogue
from gateway.usecases.monthly_findings import MIN_PEOPLE, list_facts, name_kind

MAX_CONCERNS: Final = 5

_BROKEN_PROMISES: Final = ("overdue", "late", "bad")
_COUNTER: Final = "counter"


@dataclass(frozen=True, slots=True)
class Concern:
    """`number` is `count` as it is printed, and `unit` says what it counts.
    `context` has the numbers with which to compare it."""

    kind: str
    count: int
    number: str
    unit: str
    title: str
    reason: str
    context: str
    responsible: str


def choose_concerns(report: Report) -> list[Concern]:
    translate = report.translate
    candidates = [concern for row in report.list_departments() for concern in _describe_department(row, report)]
    # a newer `cases` may find what this gateway has no words for
    findings = [finding for finding in report.cases["findings"] if f"finding.{name_kind(finding)}" in translate]
    candidates += [_describe_finding(finding, translate) for finding in findings]
    candidates.sort(key=_rank)
    worst = {concern.kind: concern for concern in reversed(candidates)}
    reserved = [worst[kind] for kind in _BROKEN_PROMISES if kind in worst and worst[kind].count >= MIN_PEOPLE]
    others = [
        concern
        for concern in candidates
        if concern not in reserved and (concern.kind != _COUNTER or concern is worst[_COUNTER])
    ]
    return sorted([*reserved, *others][:MAX_CONCERNS], key=_rank)


def _rank(concern: Concern) -> tuple[bool, int]:
    return concern.kind == _COUNTER, -concern.count


def _describe_department(row: Row, report: Report) -> Iterator[Concern]:
    translate = report.translate

    def describe(kind: str, count: int, before: str | None, **facts: str) -> Concern:
        return Concern(
            kind=kind,
            count=count,
            number=f"{count:,}",
            unit=translate(f"concern.{kind}-unit"),
            title=translate(f"concern.{kind}"),
            reason=translate(f"concern.{kind}-why", **facts),
            context=translate("figures.month-before", value=before) if before else "",
            responsible=row.name,
        )

    current, previous = row.current, row.previous
    if row.open_overdue and report.is_recent:
        yield describe("overdue", row.open_overdue, None, open=f"{row.open:,}")
    if late := current.cases["decided"] - current.cases["on_time"]:
        before = f"{previous.cases['decided'] - previous.cases['on_time']:,}"
        share = current.read(ON_TIME).format(ON_TIME)
        yield describe("late", late, before, decided=f"{current.cases['decided']:,}", share=share)
    if bad := current.read(BAD).exact:
        good, settled = (current.read(figure).format(figure) for figure in (GOOD_RATE, SETTLED))
        yield describe("bad", int(bad), previous.ratings and previous.read(BAD).format(BAD), good=good, settled=settled)


def _describe_finding(finding: ReportFinding, translate: Catalogue) -> Concern:
    kind = name_kind(finding)
    facts = list_facts(finding, translate)
    responsible = translate.pick(finding["department_name"]) or translate.word("department", finding["department"])
    if region := translate.pick(finding["region_name"]):
        responsible = translate("concern.in-region", department=responsible, region=region)
    if kind == "slow-department":
        responsible = translate("concern.awaited", awaited=facts["whom"], department=responsible)
    context = [translate("mend.of-filed", count=f"{finding['filed']:,}")]
    if finding["month_before"] is not None:
        context.insert(0, translate("figures.month-before", value=f"{finding['month_before']:,}"))
    return Concern(
        kind=kind,
        count=finding["count"],
        number=f"{finding['count']:,}",
        unit=translate("finding.unit-cases"),
        title=translate(f"finding.{kind}", **facts),
        reason=translate(f"finding.{kind}-why", **facts),
        context=" · ".join(context),
        responsible=responsible,
    )

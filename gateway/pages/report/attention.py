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
from chassis.domain.responses.rating_report import BadPlaceRatings
from gateway.pages.report.figures import BAD, DECIDED, GOOD_RATE, ON_TIME, RATED, SETTLED
from gateway.pages.report.queries import Report, Row
from gateway.usecases.monthly_findings import MIN_PEOPLE, list_facts, name_kind

MAX_CONCERNS: Final = 5

_BROKEN_PROMISES: Final = ("overdue", "late", "bad", "bad-places")
_COUNTER: Final = "counter"
_MAX_PLACES: Final = 5


@dataclass(frozen=True, slots=True)
class Concern:
    """`number` is `count` as it is printed, and `unit` says what it counts. `before` is the number of the month
    before, if that is known. `reasons` are sentences."""

    kind: str
    count: int
    number: str
    unit: str
    before: str
    title: str
    reasons: list[str]
    responsible: str


def choose_concerns(report: Report) -> list[Concern]:
    translate = report.translate
    candidates = [concern for row in report.departments for concern in _describe_department(row, report)]
    # a newer `cases` may find what this gateway has no words for
    findings = [finding for finding in report.cases["findings"] if f"finding.{name_kind(finding)}" in translate]
    candidates += [_describe_finding(finding, report) for finding in findings]
    if report.ratings:
        candidates += [_describe_places(each, report) for each in report.ratings.get("bad_places", [])]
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

    def describe(kind: str, count: int, before: str, *reasons: str) -> Concern:
        return Concern(
            kind=kind,
            count=count,
            number=f"{count:,}",
            unit=translate(f"concern.{kind}-unit"),
            before=before,
            title=translate(f"concern.{kind}"),
            reasons=list(reasons),
            responsible=row.name,
        )

    current = row.current
    previous = row.previous
    if row.open_overdue and report.is_recent:
        yield describe("overdue", row.open_overdue, "", translate("concern.overdue-why", open=f"{row.open:,}"))
    if current.decided_late:
        reason = translate("concern.late-why", decided=current.format(DECIDED), share=current.format(ON_TIME))
        before = f"{previous.decided_late:,}" if previous.cases["decided"] else ""
        yield describe("late", current.decided_late, before, reason)
    if bad := current.read(BAD).exact:
        reasons = []
        if current.read(GOOD_RATE).number is not None:
            reasons.append(translate("concern.bad-why", rated=current.format(RATED), good=current.format(GOOD_RATE)))
        if current.read(SETTLED).number is not None:
            reasons.append(translate("concern.settled", settled=current.format(SETTLED)))
        yield describe("bad", int(bad), previous.format(BAD) if previous.ratings else "", *reasons)


def _describe_places(rated: BadPlaceRatings, report: Report) -> Concern:
    translate = report.translate
    places = rated["places"]
    names = translate("list.separator").join(translate.pick(name) for name in places[:_MAX_PLACES])
    key = "concern.bad-place-some" if len(places) > _MAX_PLACES else "concern.bad-place"
    named = translate(key, names=names, total=len(places), each=rated["bad"] // len(places))
    return Concern(
        kind="bad-places",
        count=rated["bad"],
        number=f"≥{rated['bad']:,}",
        unit=translate("concern.bad-unit"),
        before="",
        title=translate("concern.bad-places"),
        reasons=[named, translate("concern.bad-places-why")],
        responsible=report.name_department(rated["department"]),
    )


def _describe_finding(finding: ReportFinding, report: Report) -> Concern:
    translate = report.translate
    kind = name_kind(finding)
    facts = list_facts(finding, translate)
    responsible = report.name_responsible(finding)
    if region := translate.pick(finding["region_name"]):
        responsible = translate("concern.in-region", department=responsible, region=region)
    if kind in ("slow-department", "slow-register"):
        responsible = translate("concern.awaited", awaited=facts["whom"], department=responsible)
    before = finding["month_before"]
    return Concern(
        kind=kind,
        count=finding["count"],
        number=f"{finding['count']:,}",
        unit=translate("finding.unit-cases"),
        before="" if before is None else f"{before:,}",
        title=translate(f"finding.{kind}", **facts),
        reasons=[translate(f"finding.{kind}-why", **facts), translate("concern.filed", filed=f"{finding['filed']:,}")],
        responsible=responsible,
    )

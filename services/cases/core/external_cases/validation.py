"""Checks what a site reports. This module uses no clock and no database."""

from __future__ import annotations

from datetime import UTC, datetime
from urllib.parse import urlsplit

from chassis.domain.external_sites import MAX_URL_LENGTH, ExternalSite
from chassis.domain.responses.external_cases import ExternalReport, ExternalStep
from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.external_cases import DECISIONS, FIRST_YEAR, MAX_AHEAD, MAX_STEPS, MAX_VERSION
from services.cases.core.external_cases.domain import Progress, Step
from services.cases.rules.workflow.states import CLOSED, STATUSES


def read_progress(report: ExternalReport, now: datetime) -> Progress:
    """Raise `InvalidInput` with everything that is wrong with the version and the steps."""
    faults = _check_sizes(report)
    steps: list[Step] = []
    for index, reported in enumerate(report["steps"][:MAX_STEPS]):
        pointer = f"/steps/{index}"
        faults += _check_status(reported, pointer)
        at = _read_time(reported["at"], now)
        if at is None:
            faults.append(Fault(pointer=f"{pointer}/at", rule="stepTime", value=FIRST_YEAR))
            continue
        if steps and at < steps[-1].at:
            faults.append(Fault(pointer=f"{pointer}/at", rule="stepOrder", value=None))
        steps.append(Step(reported["status"], at, reported.get("decision")))
    if faults:
        raise InvalidInput(faults)
    return Progress(report["version"], tuple(steps), report["notified"], report["rated"])


def describe_wrong_url(url: str, site: ExternalSite) -> InvalidInput:
    """Return the error for a URL that does not have the site's origin."""
    if len(url) > MAX_URL_LENGTH:
        return InvalidInput([Fault(pointer="/url", rule="maxLength", value=MAX_URL_LENGTH)])
    expected = urlsplit(site.url)
    return InvalidInput([Fault(pointer="/url", rule="siteOrigin", value=f"{expected.scheme}://{expected.netloc}")])


def _check_sizes(report: ExternalReport) -> list[Fault]:
    faults = []
    if report["version"] < 1:
        faults.append(Fault(pointer="/version", rule="minimum", value=1))
    if report["version"] > MAX_VERSION:
        faults.append(Fault(pointer="/version", rule="maximum", value=MAX_VERSION))
    if not report["steps"]:
        faults.append(Fault(pointer="/steps", rule="minItems", value=1))
    if len(report["steps"]) > MAX_STEPS:
        faults.append(Fault(pointer="/steps", rule="maxItems", value=MAX_STEPS))
    return faults


def _check_status(step: ExternalStep, pointer: str) -> list[Fault]:
    if step["status"] not in STATUSES:
        return [Fault(pointer=f"{pointer}/status", rule="enum", value=list(STATUSES))]
    decision = step.get("decision")
    if step["status"] == CLOSED and decision not in DECISIONS:
        return [Fault(pointer=f"{pointer}/decision", rule="enum", value=list(DECISIONS))]
    if step["status"] != CLOSED and decision is not None:
        return [Fault(pointer=f"{pointer}/decision", rule="closedOnly", value=None)]
    return []


def _read_time(text: str, now: datetime) -> datetime | None:
    try:
        at = datetime.fromisoformat(text)
    except ValueError:
        return None
    if at.tzinfo is None or not datetime(FIRST_YEAR, 1, 1, tzinfo=UTC) <= at <= now + MAX_AHEAD:
        return None
    return at.astimezone(UTC)

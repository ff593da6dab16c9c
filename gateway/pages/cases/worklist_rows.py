"""The rows of the worklist's table, in words. Python makes them, because a template is slow to read 50 dicts."""

from __future__ import annotations

from typing import NamedTuple

from chassis.domain.responses.cases import CaseRow
from chassis.domain.working_days import WORKING
from gateway.pages.cases.referral_reasons import describe_reasons
from gateway.web.dates import days_in_words
from gateway.web.page import Page


class Progress(NamedTuple):
    """The cells of an open case. `urgency` is `late`, `now`, `running`, `paused` or empty."""

    time_left: str
    urgency: str
    state: str
    officer: str


class Row(NamedTuple):
    case: CaseRow
    number: str
    tick_label: str
    item: str
    applicant: str
    filed: str
    progress: Progress | None


def rows_of(page: Page, cases: list[CaseRow], *, is_open: bool) -> list[Row]:
    """Return the rows. Only lists of open cases have the cells of `Progress`."""
    t, zone = page.translate, page.state.zone
    return [
        Row(
            case,
            case["number"],
            t("work.tick", number=case["number"]),
            t.pick(case["item_name"]),
            case.get("applicant_label") or t("filed-by.not-recorded"),
            t.date_of(case["submitted_at"], zone),
            _progress(page, case) if is_open else None,
        )
        for case in cases
    ]


def _progress(page: Page, case: CaseRow) -> Progress:
    return Progress(*_time_left(page, case), _state(page, case), _officer(page, case))


def _time_left(page: Page, case: CaseRow) -> tuple[str, str]:
    t = page.translate
    if appointment := case.get("appointment_on"):
        return t("under-way.appointment", day=t.day(appointment)), ""
    if case.get("needs_call"):
        return t("call.title"), "now"
    if case["status"] in ("correction_requested", "provisionally_accepted") or case.get("awaits_applicant"):
        return t("work.awaits-applicant"), "paused"
    days, state = case.get("working_days_left"), case["due"]["state"]
    if state == "stopped" or days is None:
        return t.office_word("due", "stopped" if state == "stopped" else "none"), "paused"
    if state in ("overdue", "escalated"):
        return t("work.days-late", days=-days) if days < 0 else t.office_word("due", state), "late"
    return (t("work.due-today"), "now") if days <= 0 else (days_in_words(days, WORKING, t), "running")


def _state(page: Page, case: CaseRow) -> str:
    t, notes = page.translate, []
    if licence_ends_on := case.get("licence_ends_on"):
        notes.append(t("renewal.licence-ends", day=t.day(licence_ends_on)))
    if question := case.get("question"):
        notes.append(t("ask.new-answer" if question == "answered" else "ask.awaited"))
    if lacking := case.get("lacking"):
        notes.append(t("work.lacking", papers=lacking))
    if ends_from := case.get("step_ends_from"):
        notes.append(t("step.ends-from", day=t.day(ends_from)))
    if case["status"] == "submitted" and not notes:
        notes = describe_reasons(case.get("referral_reasons", ()), {}, t)[:1]
    return " · ".join(notes) or t.office_word("status", case["status"])


def _officer(page: Page, case: CaseRow) -> str:
    assigned = case.get("assigned", "nobody")
    if assigned == "me":
        return page.translate("work.by-me")
    return "" if assigned == "nobody" else case.get("assigned_name") or page.translate("work.by-colleague")

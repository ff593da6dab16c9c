"""The rows of the worklist's table, in words. Python makes them, because a template is slow to read 50 dicts."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final, NamedTuple

from chassis.domain.responses.worklist import DoneRow, WaitingProposal, WorkRow
from chassis.domain.working_days import WORKING
from gateway.pages.cases.referral_reasons import describe_reasons
from gateway.web.dates import days_in_words, find_extended_day
from gateway.web.page import Page

_COLOURS: Final = {"submitted": "blue", "accepted": "teal"}
"""In every other status the officer waits, and waiting is grey."""


class Badge(NamedTuple):
    text: str
    colour: str
    icon: str | None = None


class Progress(NamedTuple):
    """The cells of an open case. `urgency` is `late`, `now`, `running`, `paused` or empty."""

    time_left: str
    urgency: str
    badges: list[Badge]
    officer: str
    has_come_back: bool


class ProposalCell(NamedTuple):
    """The state of a row in `to-confirm` that waits for the reader's review or signature."""

    badge: Badge
    summary: str
    time_left: str
    urgency: str


class Row(NamedTuple):
    case: WorkRow | DoneRow
    number: str
    tick_label: str
    item: str
    applicant: str
    filed: str
    progress: Progress | None
    proposal: ProposalCell | None


def rows_of(page: Page, cases: Sequence[WorkRow | DoneRow], *, is_open: bool) -> list[Row]:
    """Return the rows. Only lists of open cases have the cells of `Progress`."""
    t, zone = page.translate, page.state.zone
    rows = []
    for case in cases:
        applicant = progress = proposal = None
        if "event" not in case:
            applicant = case.get("applicant_label")
            if is_open:
                progress = _progress(page, case)
            else:
                proposal = _describe_proposal(page, case)
        rows.append(
            Row(
                case,
                case["number"],
                t("work.tick", number=case["number"]),
                t.pick(case["item_name"]),
                applicant or t("filed-by.not-recorded"),
                t.date_of(case["submitted_at"], zone),
                progress,
                proposal,
            )
        )
    return rows


def _describe_proposal(page: Page, case: WorkRow) -> ProposalCell | None:
    if "proposal" not in case:
        return None
    proposal = case["proposal"]
    t = page.translate
    summary = f"{t('work.proposed-' + proposal['action'])} · {proposal['proposed_by'] or t('work.by-colleague')}"
    return ProposalCell(_ask_to_act(page, proposal), summary, *_time_left(page, case))


def _ask_to_act(page: Page, proposal: WaitingProposal) -> Badge:
    return Badge(page.translate(f"work.for-{proposal['waits_for']}"), "orange")


def _progress(page: Page, case: WorkRow) -> Progress:
    news = _list_news(page, case)
    badges = news + _list_notes(page, case)
    if not badges:
        badges.append(_describe_status(page, case))
    return Progress(*_time_left(page, case), badges, _officer(page, case), has_come_back=bool(news))


def _time_left(page: Page, case: WorkRow) -> tuple[str, str]:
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
    if extended_to := find_extended_day(case["due"]):
        return t("work.extended-to", day=t.day(extended_to)), "now"
    if state in ("overdue", "escalated"):
        if days < 0:
            return t("work.days-late", days=days_in_words(-days, WORKING, t)), "late"
        return t.office_word("due", state), "late"
    return (t("work.due-today"), "now") if days <= 0 else (days_in_words(days, WORKING, t), "running")


def _list_news(page: Page, case: WorkRow) -> list[Badge]:
    """Return what has come back from the applicant, a reviewer or a signer since an officer worked on the case."""
    news = []
    if case.get("has_new_correction"):
        news.append(Badge(page.translate("work.correction-received"), "orange", "arrow-back-up"))
    if case.get("question") == "answered":
        news.append(Badge(page.translate("ask.new-answer"), "orange", "message"))
    if case.get("has_returned_proposal"):
        news.append(Badge(page.translate("work.proposal-returned"), "orange", "arrow-back-up"))
    return news


def _list_notes(page: Page, case: WorkRow) -> list[Badge]:
    t = page.translate
    notes = []
    if "proposal" in case:
        notes.append(_ask_to_act(page, case["proposal"]))
    elif case.get("is_proposed"):
        notes.append(Badge(t("work.proposed"), "grey"))
    if licence_ends_on := case.get("licence_ends_on"):
        notes.append(Badge(t("renewal.licence-ends", day=t.day(licence_ends_on)), "red"))
    if case.get("question") == "asked":
        notes.append(Badge(t("ask.awaited"), "grey"))
    if lacking := case.get("lacking"):
        notes.append(Badge(t("work.lacking", papers=lacking), "grey" if _is_waiting(case) else "yellow"))
    if ends_from := case.get("step_ends_from"):
        notes.append(Badge(t("step.ends-from", day=t.day(ends_from)), "grey"))
    return notes


def _describe_status(page: Page, case: WorkRow) -> Badge:
    status = case["status"]
    if status == "submitted" and (reasons := describe_reasons(case.get("referral_reasons", ()), {}, page.translate)):
        return Badge(reasons[0], "yellow")
    return Badge(page.translate.office_word("status", status), "grey" if _is_waiting(case) else _COLOURS[status])


def _is_waiting(case: WorkRow) -> bool:
    return case["status"] not in _COLOURS or bool(case.get("awaits_applicant"))


def _officer(page: Page, case: WorkRow) -> str:
    if office := case.get("helping_office"):
        return page.translate("work.with-office", office=page.translate.pick(office["name"]))
    assigned = case.get("assigned", "nobody")
    if assigned == "me":
        return page.translate("work.by-me")
    return "" if assigned == "nobody" else case.get("assigned_name") or page.translate("work.by-colleague")

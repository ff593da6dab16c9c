"""The page of a case for its applicant, or for somebody who acts for them. Staff have `cases/case_staff.html`."""

from __future__ import annotations

from typing import Any, Final

from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.cases import CaseView, HistoryEntry
from chassis.util import clock
from gateway.pages.cases import lead_card, live_updates, status_text, workflow_steps
from gateway.pages.cases.approval_banner import approval_banner_of
from gateway.pages.cases.next_step import Shown, next_step
from gateway.pages.cases.side_links import choose_links
from gateway.pages.documents.evidence import never_requested
from gateway.web.appointment_text import event_of
from gateway.web.page import Page
from onehall.contracts.encounters import tells_opinion

REDUNDANT_EVENT: Final = "case.closed"
"""An event that is left out of the history on the applicant's page, since the decision before it says the same."""

CITIZEN: Final = "citizen"
AGENT: Final = "agent"
"""The value of `actor` for entries in the history that were made by somebody who acted for the applicant."""

PARTNER: Final = "partner"
"""The value of `actor` for entries that were made by a partner, such as a bank, that has filed the case."""

_MIN_STEPS: Final = 2


def described(page: Page, file: CaseFile, common: dict[str, Any]) -> dict[str, Any]:
    """Return the data that the applicant's page of a case needs and the page for staff does not. `common` has what both
    pages need."""
    contacts = file["contacts"]
    can_rate = _can_rate(page, file, common)
    shown = Shown(file, common["evidence"], common["documents"], can_rate=can_rate, translate=page.translate)
    newest_first = sorted(file["history"], key=lambda entry: -int(entry["sequence"]))
    entries = [entry for entry in newest_first if entry["event"] != REDUNDANT_EVENT]
    if page.channel.name == "kiosk":
        # A kiosk shows only the last entries, so a rating and its follow-up would displace the decision.
        entries = [entry for entry in entries if not tells_opinion(entry["event"])]
    step = next_step(shown)
    request_card = lead_card.describe_request(file, step, page.translate)
    ending_card = lead_card.describe_ending(file, page.translate)
    has_lead_card = bool(request_card or ending_card)
    steps = workflow_steps.steps_of(file, page.translate) if common["is_open"] else []
    return {
        "stands": status_text.for_applicant(file, page.translate),
        "handover": status_text.handover_of(file, page.translate),
        "now": clock.now().isoformat(),
        "next_step": step,
        "request_card": request_card,
        "ending_card": ending_card,
        "side_links": choose_links(page, file, contacts["office"]["phone"], has_lead_card=has_lead_card),
        "can_rate": can_rate,
        "never_asked": never_requested(file, common["documents"], page.translate) if common["is_open"] else [],
        "history": [entry | _who(page, entry, file) for entry in entries],
        "good_news": approval_banner_of(file, page.translate) if page.channel.name != "visit" else None,
        "current_step": workflow_steps.current_of(file, page.translate),
        "way": _progress(steps),
        "ahead": [each.name for each in steps if each.state == "ahead"],
        "result": file["result"],
        "department": status_text.department_of(file, page.translate),
        "guide": file["item"].get("guide", {}),
        "office": contacts["office"],
        "halls": contacts["halls"][:1],
        "news_at": _live_updates_url(page, file["case"]),
    }


def _can_rate(page: Page, file: CaseFile, common: dict[str, Any]) -> bool:
    """Return whether the visitor can rate the case. Nobody can rate for somebody else, neither a clerk nor an agent."""
    is_closed = file["case"]["status"] == "closed"
    return is_closed and not common["is_rated"] and page.channel.name != "visit" and not page.acts_for_person


def partner_of(page: Page, file: CaseFile) -> str:
    """Return the name of the partner that has filed the case, or an empty string if none has."""
    filed = (entry.get("details") or {} for entry in file["history"] if entry["actor"] == PARTNER)
    return page.translate.pick(next((details["partner"] for details in filed if "partner" in details), None))


def _who(page: Page, entry: HistoryEntry, file: CaseFile) -> dict[str, str]:
    """Describe an entry of the history in words: what was done, and for whom. Readers themselves are called "you", and
    other people by their names."""
    event, agent, acting = event_of(entry), entry.get("agent"), page.acting
    happened = page.translate.word("happened", event)
    if step := workflow_steps.finished_in(file, page.translate, entry):
        return {"happened": page.translate("step.happened", step=step), "for_whom": _confirmed_by(page, entry, file)}
    if entry["actor"] == PARTNER:
        for_whom = page.translate("one-case.for-you") if acting is None and page.channel.name != "visit" else ""
        return {"happened": page.translate(f"acted.{event}", name=partner_of(page, file)), "for_whom": for_whom}
    if entry["actor"] not in (CITIZEN, AGENT) or f"acted.{event}" not in page.translate:
        return {"happened": happened, "for_whom": ""}
    if acting is None:
        if agent is None:
            return {"happened": happened, "for_whom": ""}
        name = page.signed_in.helpers.get(agent) or page.translate("one-case.helper")
        return {"happened": page.translate(f"acted.{event}", name=name), "for_whom": page.translate("one-case.for-you")}
    if agent is None:
        return {"happened": page.translate(f"acted.{event}", name=acting.name), "for_whom": ""}
    is_reader = agent == page.signed_in.actor.subject
    name = acting.colleagues.get(agent) or page.translate("one-case.helper-of", name=acting.name)
    text = happened if is_reader else page.translate(f"acted.{event}", name=name)
    return {"happened": text, "for_whom": page.translate("one-case.for", name=acting.name)}


def _confirmed_by(page: Page, entry: HistoryEntry, file: CaseFile) -> str:
    """Return who has confirmed a step of the applicant in their place, or an empty string."""
    if entry["actor"] == CITIZEN or entry["details"]["step"] not in file.get("steps", {}).get("of_applicant", ()):
        return ""
    if workflow_steps.is_visit(file, entry["details"]["step"]):
        return ""
    if entry["actor"] == PARTNER:
        name = partner_of(page, file)
    elif entry["actor"] == AGENT:
        name = page.signed_in.helpers.get(entry.get("agent", "")) or page.translate("one-case.helper")
    else:
        name = page.translate("step.staff")
    return page.translate("step.confirmed-by", name=name)


def _progress(steps: list[workflow_steps.ListedStep]) -> tuple[int, int] | None:
    """Return how far an open case is: the number of its present step, and the number of all steps. Return `None` if it
    has too few steps to count."""
    states = [step.state for step in steps]
    if "here" not in states or len(states) < _MIN_STEPS:
        return None
    return states.index("here") + 1, len(states)


def _live_updates_url(page: Page, case: CaseView) -> str:
    """Return the URL from which the page of a case learns that the case has changed, so that it can reload itself.
    Return an empty string for the response to a post, since reloading it would send the form again."""
    is_live = page.channel.name in live_updates.CHANNELS and page.request.method == "GET"
    return f"{page.channel.base}/cases/{case['number']}/news" if is_live else ""

"""The guide for staff: what to do in the situations that they meet at work.

The steps name buttons and pages. These names come from the same texts as the buttons themselves, so the guide is right
after one of them has changed.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Final

from starlette.responses import Response

from gateway.http.lazy_routes import Router
from gateway.i18n import Catalogue
from gateway.web.layout.navigation import GUIDE
from gateway.web.page import Page, ThisPage

router = Router()

MAX_STEPS: Final = 3


@dataclass(frozen=True, slots=True)
class Situation:
    """One situation in the guide for staff. Its heading and its steps are in the catalogues.

    `address` is the path of the page on which staff carry out the steps, and `key` is the key of that page's title.
    `named` maps the placeholders in the steps to the keys of texts, such as the label of a button.
    """

    name: str
    address: str
    key: str
    named: dict[str, str]

    def steps(self, translate: Catalogue) -> Iterator[str]:
        named = {name: translate(key) for name, key in self.named.items()}
        for number in range(1, MAX_STEPS + 1):
            if (step := f"staff-guide.{self.name}-{number}") in translate:
                yield translate(step, **named)


@dataclass(frozen=True, slots=True)
class Group:
    """The situations in the guide for staff who have one of the `roles`."""

    name: str
    roles: frozenset[str]
    situations: tuple[Situation, ...]


def _at_counter(name: str, **named: str) -> Situation:
    return Situation(name, "/hall/", "navigation.counter", named)


def _at_work(name: str, **named: str) -> Situation:
    return Situation(name, "/work", "work.title", named)


_OTHER: Final = "staff-case.other-actions"
_QUEUE: Final = "queue.title"
_CLERK, _OFFICER, _SUPERVISOR = (frozenset({role}) for role in ("clerk", "officer", "supervisor"))

GROUPS: Final = (
    Group(
        "counter",
        _CLERK,
        (
            _at_counter("calls-at-counter", callers="staff-case.callers-menu", end="hall.end", search="hall.begin"),
            _at_counter("complaint", write="counter-message.title", send="counter-message.send"),
            _at_counter("no-card", phone="hall.without-card"),
            _at_counter("for-another", authority="authority.title", begin="authority.begin"),
            _at_counter("no-papers", submit="counter.only-submit"),
            _at_counter("next-person", next="counter.next-anyway", go_on="counter-button.draft"),
            _at_counter("step-done", confirm="counter-button.finish_step"),
            _at_counter("wrong-entry", undo="undo.button"),
            Situation("password", "/hall/recovery", "hall-recovery.title", {"create": "hall-recovery.button"}),
            Situation("identity", "/hall/assurance", "hall-assurance.title", {"confirm": "hall-assurance.button"}),
        ),
    ),
    Group(
        "queue",
        _CLERK,
        (
            _at_counter(
                "call-next", queue=_QUEUE, use="queue.do-counter", next="queue.do-next", pause="queue.do-finish"
            ),
            _at_counter("not-here", again="queue.do-again", missed="queue.do-missed", back="queue.do-return"),
            _at_counter("priority", queue=_QUEUE, mark="queue.mark", tick="queue.issue-priority", issue="queue.issue"),
            _at_counter("booked", queue=_QUEUE, desk="booking.desk"),
            _at_counter("book-caller", queue=_QUEUE, desk="booking.desk", book="booking.book-a-time"),
            _at_counter("close-day", queue=_QUEUE, desk="booking.desk", close="booking.close"),
        ),
    ),
    Group(
        "cases",
        _OFFICER,
        (
            _at_work("calls", callers="staff-case.callers-menu"),
            _at_work(
                "wrong-decision",
                done="work.shown-done",
                other=_OTHER,
                reopen="action.reopen",
                ask="second-officer.ask",
            ),
            _at_work(
                "wrong-certificate",
                see="result.open-certificate",
                revoke="result.revoke",
                ask="second-officer.ask",
                alone="sure.revoke-button",
            ),
            _at_work("enquiry", answer="as-answer.action.accept_and_approve", effect="result-effect.answers"),
            _at_work("lacking", note="staff-case.note", correction="action.request_correction"),
            _at_work("unreached", tab="work.shown-to-call", informed="call.informed", attempted="call.attempted"),
            _at_work("later", other=_OTHER, accept="action.accept_provisionally"),
            _at_work("not-ours", other=_OTHER, transfer="action.transfer", delegate="action.delegate"),
            _at_work("advice", other=_OTHER, ask="opinion.ask", send="opinion.send-question"),
            _at_work("visit", other=_OTHER, make="appointment.make", tell="appointment.tell", resume="action.resume"),
            _at_work("step-again", note="staff-case.note", other=_OTHER, back="action.return_to_step"),
            _at_work("paper-ready", tab="work.shown-to-prepare", announce="action.announce_collection"),
            _at_work("applicants-step", refuse="action.refuse"),
            _at_work("no-time", other=_OTHER, suspend="action.suspend", assign="action.assign"),
            _at_work("relative", other=_OTHER, assign="action.assign"),
        ),
    ),
    Group(
        "people",
        _OFFICER,
        (
            _at_work("away", officers="work.officers", all="work.all-listed", give="work.give"),
            _at_work(
                "propose",
                propose="as-proposal.action.approve",
                refuse="as-proposal.action.refuse",
                withdraw="signing-desk.withdraw",
            ),
            _at_work(
                "sign",
                waiting="work.shown-to-confirm",
                review="signing-desk.pass",
                sign="signing-desk.sign",
                back="signing-desk.send-back",
                several="signing-desk.sign-several",
            ),
            _at_work("confirm", waiting="work.shown-to-confirm", decline="second-officer.decline"),
            Situation(
                "message",
                "/work/messages",
                "message.work",
                {"note": "message.note", "hand_on": "message-action.hand_on", "refer": "message-action.refer"},
            ),
            Situation(
                "bad-rating",
                "/work/rectifications",
                "rectification.list-title",
                {name: f"rectification-action.{name}" for name in ("verify", "answer", "appeal", "settle")},
            ),
        ),
    ),
    Group(
        "notices",
        _OFFICER,
        (
            Situation(
                "announce",
                "/department/bulletins",
                "bulletins-staff.title",
                {name: f"bulletins-staff.{name}" for name in ("new", "save", "submit", "approve")},
            ),
            Situation(
                "wrong-bulletin",
                "/department/bulletins",
                "bulletins-staff.title",
                {name: f"bulletins-staff.{name}" for name in ("correct", "submit", "withdraw")},
            ),
            Situation(
                "letter",
                "/department/letters",
                "letters.title",
                {"returned": "letters.returned", "note": "letters.note"},
            ),
            Situation(
                "same-words",
                "/department/texts",
                "standard-texts.title",
                {"new": "standard-texts.new", "texts": "staff-case.texts"},
            ),
        ),
    ),
    Group(
        "supervisors",
        _SUPERVISOR,
        (
            _at_work("overdue", escalated="work.shown-escalated", officers="work.officers", give="work.give"),
            _at_work("joins", unassigned="work.shown-unassigned"),
            Situation(
                "open-services",
                "/department/items",
                "opening.title",
                {
                    "open": "opening.open",
                    "tab": "opening-tab.guide",
                    "forms": "opening.forms",
                    "close": "opening.close",
                },
            ),
            Situation("improve", "/work/mend", "mend.title", {}),
        ),
    ),
)


@router.get(GUIDE)
async def show_staff_guide(page: ThisPage) -> Response:
    return page.render("department/staff_guide.html", groups=_groups_for(page))


def _groups_for(page: Page) -> list[Group]:
    """Return the groups of situations for the visitor's roles. Return all groups if none fits, or if nobody is signed
    in."""
    has_hall = page.state.settings.has_hall
    possible = [group for group in GROUPS if has_hall or group.roles != _CLERK]
    roles = page.visitor.actor.roles if page.visitor else ()
    return [group for group in possible if not group.roles.isdisjoint(roles)] or possible

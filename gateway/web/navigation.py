"""The links in the navigation, and the page that people see after signing in. Both depend on their roles."""

from __future__ import annotations

from typing import Final

from contracts.actors import Actor
from gateway.auth.channels import HALL_CHANNEL, VISIT_CHANNEL, WEB_CHANNEL, Channel
from gateway.auth.sessions import Visitor

COUNTER: Final = "/hall/"
GUIDE: Final = "/help/staff"
_AT_CASES: Final = frozenset({"clerk", "officer"})
_WORK: Final = (
    ({"officer"}, "/work", "work.title"),
    ({"clerk"}, COUNTER, "navigation.counter"),
    ({"clerk", "officer"}, "/cases", "cases-filter.of-department"),
    ({"officer"}, "/work/messages", "navigation.messages"),
    ({"officer"}, "/department/texts", "navigation.texts"),
    ({"officer"}, "/department/bulletins", "navigation.bulletins"),
    ({"officer"}, "/department/letters", "letters.title"),
    ({"supervisor"}, "/department/items", "opening.title"),
    ({"operator"}, "/operator/staff", "operator.title"),
    ({"operator"}, "/operator/city", "city.title"),
    ({"operator"}, "/operator/texts", "texts.title"),
    ({"operator"}, "/operator/checklist", "checklist.title"),
    ({"auditor"}, "/auditor/", "auditor.title"),
)
"""The work pages of staff, each with the roles that it is for, its path, and the key of its title. After signing in,
staff see the first page for their roles. Somebody who is both officer and clerk begins with the worklist, because its
cases have time limits."""
_OWN: Final = (("/cases", "cases.title"), ("/inbox", "inbox.title"))

Entry = tuple[str, str]
"""A link in the navigation: its path, and the key of its title in the catalogues."""


def start_of(actor: Actor, *, has_hall: bool) -> str:
    """Return the page that people see first after signing in, if they have not asked for another one."""
    if actor.has_role("operator"):
        # this path decides between the checklist and their first work page
        return "/operator/"
    return next((path for path, _ in _work_of(actor, has_hall=has_hall)), "/")


def entries(channel: Channel, visitor: Visitor | None, *, is_acting: bool, has_hall: bool) -> list[Entry]:
    """Return the links in the navigation. Staff first get their work pages, and then the pages that they have as
    citizens."""
    if channel not in (WEB_CHANNEL, HALL_CHANNEL):
        cases = "hall.their-cases" if channel is VISIT_CHANNEL else "cases.title"
        return [(f"{channel.base}/", "home.link"), (f"{channel.base}/cases", cases)] if visitor else []
    work = _work_of(visitor.actor, has_hall=has_hall) if visitor and not is_acting else []
    if not work:
        return [("/", "home.link"), *_OWN] if channel is WEB_CHANNEL else []
    shown = {path for path, _ in work}
    return [*work, ("/", "navigation.own"), *(entry for entry in _OWN if entry[0] not in shown)]


def entry_of(page: str, shown: list[Entry]) -> str | None:
    """Return the path of the navigation link that is highlighted on this page. If the page is below several of the
    linked ones, it is the longest path. Links to home pages are only highlighted on these pages themselves."""
    first = {"/", *(path for path, key in shown if key == "home.link")}
    above = [each for each, _ in shown if page == each or (each not in first and _is_below(page, each))]
    return max(above, key=len, default=None)


def guide_at(channel: Channel, visitor: Visitor | None) -> str:
    """Return the path of the guide for staff. It is empty for people who do not work on cases."""
    if channel in (HALL_CHANNEL, VISIT_CHANNEL):
        return f"{HALL_CHANNEL.base}{GUIDE}" if visitor else ""
    is_staff = channel is WEB_CHANNEL and visitor is not None and not _AT_CASES.isdisjoint(visitor.actor.roles)
    return GUIDE if is_staff else ""


def _work_of(actor: Actor, *, has_hall: bool) -> list[Entry]:
    return [
        (path, key) for roles, path, key in _WORK if not roles.isdisjoint(actor.roles) and (has_hall or path != COUNTER)
    ]


def _is_below(page: str, entry: str) -> bool:
    return page.startswith(f"{entry.rstrip('/')}/")

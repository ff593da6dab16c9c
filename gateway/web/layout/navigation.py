"""The links in the navigation, and the page that people see after signing in. Both depend on their roles."""

from __future__ import annotations

from functools import cache
from typing import Final, NamedTuple

from gateway import city
from gateway.auth.channels import HALL_CHANNEL, VISIT_CHANNEL, WEB_CHANNEL, Channel
from gateway.auth.sessions import Visitor
from onehall.contracts.actors import Actor
from onehall.contracts.city import Hall

COUNTER: Final = "/hall/"
QUEUE: Final = "/hall/queue"
PLATFORM: Final = "/operator/platform"
REPORT: Final = "/report"
SETUP: Final = "/department/setup"
SUBSCRIPTIONS: Final = "/department/"
GUIDE: Final = "/help/staff"
_AT_CASES: Final = frozenset({"clerk", "officer"})


class Link(NamedTuple):
    """A link in the staff's sidebar or on the page for setting up. `title` and `about` are keys in the catalogues."""

    group: str
    path: str
    title: str
    icon: str
    about: str = ""


_WORK: Final = (
    ({"officer"}, Link("work", "/work", "work.title", "list-check")),
    ({"clerk"}, Link("work", COUNTER, "navigation.counter", "user-check")),
    ({"clerk"}, Link("work", QUEUE, "queue.title", "users")),
    ({"clerk", "officer"}, Link("work", "/cases", "cases-filter.of-department", "folders")),
    ({"officer"}, Link("work", "/work/messages", "navigation.messages", "message")),
    ({"officer"}, Link("work", "/work/rectifications", "rectification.list-title", "star")),
    ({"officer"}, Link("work", "/work/evidence", "workplace.evidence", "certificate")),
    ({"officer"}, Link("work", "/department/letters", "letters.title", "mail")),
    ({"officer"}, Link("results", "/work/granted", "granted-cases.title", "download")),
    ({"officer"}, Link("results", "/work/statistics", "workplace.statistics", "chart-bar")),
    ({"supervisor"}, Link("results", "/work/mend", "mend.title", "bulb")),
    ({"editor"}, Link("department", "/department/items", "opening.title", "forms")),
    ({"officer"}, Link("department", SETUP, "setup.title", "settings")),
    ({"operator"}, Link("platform", PLATFORM, "platform.title", "activity")),
    ({"operator"}, Link("platform", "/operator/staff", "operator.title", "users")),
    ({"operator"}, Link("platform", "/operator/clients", "clients.title", "plug")),
    ({"operator"}, Link("platform", "/operator/city", "city.title", "map-pin")),
    ({"operator"}, Link("platform", "/operator/imports", "guide-import.title", "upload")),
    ({"operator"}, Link("platform", "/department/document-links", "links.title", "certificate")),
    ({"operator"}, Link("platform", "/operator/texts", "texts.title", "send")),
    ({"operator"}, Link("platform", "/operator/checklist", "checklist.title", "list-check")),
    ({"leader", "operator"}, Link("results", REPORT, "navigation.report", "chart-bar")),
    ({"auditor"}, Link("platform", "/auditor/", "auditor.title", "eye")),
    ({"auditor"}, Link("platform", "/auditor/log", "audit-search.title", "search")),
    ({"auditor"}, Link("platform", "/auditor/ratings", "marks.title", "star")),
)
"""The work pages of staff, each with the roles that it is for. After signing in, staff see the first page for their
roles. Somebody who is both officer and clerk begins with the worklist, because its cases have time limits."""

_SETUP: Final = (
    ({"officer"}, Link("setup.services", "/department/items", "opening.title", "forms", "setup.items")),
    ({"supervisor"}, Link("setup.services", "/department/document-links", "links.title", "certificate", "setup.links")),
    (
        {"supervisor"},
        Link("setup.services", "/department/document-links/families", "families.title", "folders", "setup.families"),
    ),
    ({"officer"}, Link("setup.services", "/department/offers", "list-offer.lists", "list-check", "setup.offers")),
    (
        {"editor", "supervisor"},
        Link("setup.services", "/department/blank-forms", "bulk-blanks.title", "upload", "setup.blanks"),
    ),
    (
        {"editor", "supervisor"},
        Link("setup.services", "/department/online-forms", "online-forms.title", "forms", "online-forms.setup"),
    ),
    ({"officer"}, Link("setup.services", "/department/places", "rated-places.title", "qrcode", "setup.places")),
    ({"officer"}, Link("setup.systems", SUBSCRIPTIONS, "subscriptions.title", "rss", "setup.subscriptions")),
    ({"officer"}, Link("setup.systems", "/work/systems", "workplace.systems", "plug", "setup.case-systems")),
    ({"supervisor"}, Link("setup.systems", "/department/archive", "archive.page-title", "download", "setup.archive")),
    ({"officer"}, Link("setup.texts", "/department/texts", "navigation.texts", "blockquote", "setup.standard-texts")),
    (
        {"officer"},
        Link("setup.texts", "/department/bulletins", "navigation.bulletins", "speakerphone", "setup.bulletins"),
    ),
    ({"supervisor"}, Link("setup.staff", "/department/signing", "signing-rule.title", "certificate", "setup.signing")),
    ({"supervisor"}, Link("setup.staff", "/department/new-staff", "new-staff.title", "users", "setup.new-staff")),
)
"""What a department sets up now and then. The sidebar has one link for all of it, and keeps to the daily work."""

SETUP_PATHS: Final = tuple(link.path for _, link in _SETUP)


def list_setup_pages(actor: Actor) -> list[Link]:
    links = [link for needed, link in _SETUP if not needed.isdisjoint(actor.roles)]
    # a subscription has the events of all regions, so staff of one region may not see it
    return [link for link in links if link.path != SUBSCRIPTIONS or not actor.region]


def start_of(actor: Actor, *, has_hall: bool) -> str:
    """Return the page that people see first after signing in, if they have not asked for another one."""
    if actor.has_role("operator"):
        # this path decides between the checklist and the Platform page
        return "/operator/"
    return next((link.path for link in work_of(frozenset(actor.roles), has_hall=has_hall)), "/")


def guide_at(channel: Channel, visitor: Visitor | None) -> str:
    """Return the path of the guide for staff. It is empty for people who do not work on cases."""
    if channel in (HALL_CHANNEL, VISIT_CHANNEL):
        return f"{HALL_CHANNEL.base}{GUIDE}" if visitor else ""
    is_staff = channel is WEB_CHANNEL and visitor is not None and not _AT_CASES.isdisjoint(visitor.actor.roles)
    return GUIDE if is_staff else ""


def find_queue_hall(actor: Actor) -> Hall | None:
    """Return the hall in which somebody works, if it has a queue."""
    hall = city.current().hall(actor.hall) if actor.hall else None
    return hall if hall and hall.get("lines") and not hall.get("closed") else None


@cache
def work_of(roles: frozenset[str], *, has_hall: bool, has_queue: bool = False) -> tuple[Link, ...]:
    is_shown = {COUNTER: has_hall, QUEUE: has_hall and has_queue}
    return tuple(link for needed, link in _WORK if needed & roles and is_shown.get(link.path, True))

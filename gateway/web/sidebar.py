"""Decides which pages have the staff's frame, and renders its sidebar."""

from __future__ import annotations

from dataclasses import dataclass
from functools import lru_cache
from itertools import groupby
from typing import TYPE_CHECKING, Final

from markupsafe import Markup

from gateway.auth.channels import HALL_CHANNEL, WEB_CHANNEL
from gateway.web import work_badges
from gateway.web.navigation import AT_CASES, GUIDE, Link, work_of
from gateway.web.templates import TEMPLATES

if TYPE_CHECKING:
    from gateway.web.page import Page

_WORK_AREAS: Final = ("/work/", "/department/", "/operator/", "/auditor/", "/hall/", "/inbox/", "/account/", GUIDE)
_CASE_AREAS: Final = ("/cases/", "/documents/")
_AS_APPLICANT: Final = ("cases/case.html", "cases/my_cases.html", "cases/correct.html", "cases/correct_row.html")
"""The templates of what staff have applied for themselves. These pages have the same paths as the cases of others."""
_OWN: Final = (Link("own", "/inbox", "inbox.title", "bell"), Link("own", "/", "navigation.own", "home"))


@dataclass(frozen=True, slots=True)
class Sidebar:
    links: tuple[Link, ...]
    counts: tuple[tuple[str, int], ...]
    has_search: bool

    def html(self, section: str, path: str, language: str, unread: int) -> Markup:
        """Render the links. The highlighted one has the longest path that `section` is below."""
        above = [each.path for each in self.links if f"{section}/".startswith(f"{each.path.rstrip('/')}/")]
        current = max((each for each in above if each != "/"), key=len, default=None)
        return _render(self, current, current == path, language, unread)


def work_links(page: Page) -> tuple[Link, ...]:
    """Return the visitor's work pages. Citizens have none, and neither have staff who act for somebody."""
    if page.visitor is None or page.acting or page.channel not in (WEB_CHANNEL, HALL_CHANNEL):
        return ()
    return work_of(frozenset(page.visitor.actor.roles), has_hall=page.request.app.state.settings.has_hall)


def sidebar_of(page: Page, work: tuple[Link, ...], template: str) -> Sidebar | None:
    """Return the sidebar with the links `work`, or `None` if the page has the citizens' frame."""
    if not work or page.visitor is None or template in _AS_APPLICANT:
        return None
    has_cases = not AT_CASES.isdisjoint(page.visitor.actor.roles)
    if not f"{page.request.url.path}/".startswith(_WORK_AREAS + _CASE_AREAS if has_cases else _WORK_AREAS):
        return None
    # the search is posted with the session of the web, which a clerk at the counter may not have
    return Sidebar(work + _OWN, tuple(work_badges.known(page).items()), has_cases and page.channel is WEB_CHANNEL)


@lru_cache(maxsize=256)
def _render(sidebar: Sidebar, current: str | None, is_exact: bool, language: str, unread: int) -> Markup:
    groups = [list(links) for _, links in groupby(sidebar.links, key=lambda link: link.group)]
    template = TEMPLATES[language].get_template("shared/sidebar.html")
    html = template.render(
        groups=groups, counts=dict(sidebar.counts), current=current, is_exact=is_exact, unread=unread
    )
    return Markup(html)  # noqa: S704 - the template has escaped it

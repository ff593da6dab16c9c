"""Decides which pages have the staff's frame, and renders its sidebar."""

from __future__ import annotations

from dataclasses import dataclass
from functools import lru_cache
from itertools import groupby
from typing import Final

from markupsafe import Markup

from gateway.web.layout.navigation import COUNTER, GUIDE, SETUP, SETUP_PATHS, Link
from gateway.web.templates import TEMPLATES

_WORK_AREAS: Final = (
    "/work/",
    "/department/",
    "/operator/",
    "/auditor/",
    "/hall/",
    "/inbox/",
    "/account/",
    "/report/",
    GUIDE,
)
_CASE_AREAS: Final = ("/cases/", "/documents/")
_AS_APPLICANT: Final = (
    "cases/case.html",
    "cases/my_cases.html",
    "cases/external_case.html",
    "cases/external_cases.html",
    "cases/correct.html",
    "cases/correct_row.html",
    "filing/second_attempt.html",
)
"""The templates of what staff have applied for themselves. These pages have the same paths as the cases of others."""
_TURNED_TO_CITIZEN: Final = "ratings/rating_screen.html"
"""The clerk turns the screen to the citizen for this page, so it shows nothing of the clerk."""
_OWN: Final = (Link("own", "/inbox", "inbox.title", "bell"), Link("own", "/", "navigation.own", "home"))


@dataclass(frozen=True, slots=True)
class Sidebar:
    links: tuple[Link, ...]
    counts: tuple[tuple[str, int], ...]
    has_search: bool

    def html(self, section: str, path: str, language: str, unread: int) -> Markup:
        """Render the links. The highlighted one leads to the longest path that `section` is below."""
        link_of = {link.path: link.path for link in self.links if link.path != "/"}
        if SETUP in link_of:
            link_of = dict.fromkeys(SETUP_PATHS, SETUP) | link_of
        above = [start for start in link_of if f"{section}/".startswith(f"{start.rstrip('/')}/")]
        current = link_of[max(above, key=len)] if above else None
        return _render(self, current, current == path, language, unread)


def sidebar_of(work: tuple[Link, ...], counts: dict[str, int], path: str, template: str) -> Sidebar | None:
    """Return the sidebar with the links `work`, or `None` if this page has the citizens' frame."""
    has_cases = any(link.path == "/cases" for link in work)
    is_at_counter = path.startswith(COUNTER)
    if template == _TURNED_TO_CITIZEN or (template in _AS_APPLICANT and not is_at_counter):
        return None
    if not f"{path}/".startswith(_WORK_AREAS + _CASE_AREAS if has_cases else _WORK_AREAS):
        return None
    # the search is posted with the session of the web, which a clerk at the counter may not have
    return Sidebar(work + _OWN, tuple(counts.items()), has_cases and not is_at_counter)


@lru_cache(maxsize=256)
def _render(sidebar: Sidebar, current: str | None, is_exact: bool, language: str, unread: int) -> Markup:
    groups = [list(links) for _, links in groupby(sidebar.links, key=lambda link: link.group)]
    template = TEMPLATES[language].get_template("shared/frames/sidebar.html")
    html = template.render(
        groups=groups, counts=dict(sidebar.counts), current=current, is_exact=is_exact, unread=unread
    )
    return Markup(html)  # noqa: S704 - the template has escaped it

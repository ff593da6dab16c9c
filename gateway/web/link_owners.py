"""Finds for whom a visitor can open a link that does not open as they act now.

Switching takes a press (a POST), because a link alone must not change in whose name the visitor files.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Final
from urllib.parse import quote

from starlette.responses import Response

from chassis.domain.responses.my_cases import LinkOwner
from gateway.rpc.calls import InternalError
from gateway.rpc.methods import cases, rating
from gateway.web.page import Page
from onehall.contracts import authorization
from onehall.contracts.errors import ServiceError

_KINDS: Final = {
    "cases": "case",
    "certificates": "case",
    "joint": "joint case",
    "drafts": "draft",
    "bookings": "booking",
    "documents": "attachment",
    "messages": "message",
}
"""What the second segment of a path names, by the first one."""


@dataclass(frozen=True, slots=True)
class Principal:
    """A person or company. A POST to `url` begins to act for them, and leads back to the link."""

    name: str
    url: str
    is_owner: bool = False
    """Whether the link is known to be theirs."""
    is_person: bool = False
    is_on_web: bool = False
    """The app has no way to act for a person, so `url` is a link to the same page of the website."""


async def list_principals(page: Page | None) -> list[Principal]:
    """Return the link's owner if the visitor may act for them, or it is the visitor. If the lookup fails, return all
    for whom they may act. Neither reveals that anybody else's case exists."""
    if page is None or page.visitor is None or not page.channel.is_own_device or page.request.method != "GET":
        return []
    if linked := page.linked_membership:
        return [_company(page, linked, is_owner=True)]
    if mandate := page.linked_mandate:
        return [_person(page, mandate)]
    section, _, rest = page.request.url.path.removeprefix(f"{page.channel.base}/").partition("/")
    key = rest.partition("/")[0]
    if section not in _KINDS or not key:
        return []
    if section == "certificates":
        key = key.partition("-")[0]
    if not (page.visitor.memberships or page.visitor.mandates or page.acting):
        return []
    try:
        owner = await _find_owner(page, _KINDS[section], key)
    except ServiceError, InternalError:
        # this runs in an error handler, which must not fail: without the answer, the visitor has to choose
        return _list_choices(page, _KINDS[section])
    return _list_owner(page, owner) if owner else []


def render_outside_mandate(page: Page, item: str) -> Response:
    """Return the page for a service that the mandate or membership in use does not cover."""
    start = f"{page.channel.base}/items/{quote(item)}/apply"
    if page.request.method == "GET":
        start = page.path_and_query
    mandate = page.signed_in.find_mandate(page.actor.subject, item)
    return page.render(
        "shared/errors/outside_mandate.html",
        status=403,
        as_oneself=_stop_url(page, start),
        ask=_stop_url(page, f"/account/mandates/ask?item={quote(item)}"),
        covering=mandate and _url(page, f"mandates/{mandate['id']}/act", start),
    )


async def _find_owner(page: Page, kind: str, key: str) -> LinkOwner | None:
    companies = {member["company"]: member["items"] for member in _list_other_memberships(page)}
    if kind == "message":
        writer = await page.call_as_oneself(rating.get_message_owner, key, companies)
        return LinkOwner(account=writer, mandate=None) if writer else None
    # The mandate in use comes first: if it covers the link, another one would not open the page either.
    principals = {}
    for mandate in sorted(page.signed_in.mandates, key=lambda mandate: not _is_in_use(page, mandate)):
        principals[mandate["id"]] = to_principal(mandate)
    return await page.call_as_oneself(cases.get_link_owner, kind, key, companies, principals)


def _list_owner(page: Page, owner: LinkOwner) -> list[Principal]:
    """Return the owner, unless the visitor acts for them already."""
    visitor = page.signed_in
    if page.acting and owner["account"] == visitor.actor.subject:
        return [Principal(visitor.name, _stop_url(page), is_owner=True)]
    for member in _list_other_memberships(page):
        if member["company"] == owner["account"]:
            return [_company(page, member, is_owner=True)]
    for mandate in visitor.mandates:
        if mandate["id"] == owner["mandate"] and not _is_in_use(page, mandate):
            return [_person(page, mandate)]
    return []


def _list_choices(page: Page, kind: str) -> list[Principal]:
    choices = [_company(page, member, is_owner=False) for member in _list_other_memberships(page)]
    if kind == "message" or page.channel.base:
        return choices
    for mandate in page.signed_in.mandates:
        if not _is_in_use(page, mandate):
            url = _url(page, f"mandates/{mandate['id']}/act")
            choices.append(Principal(mandate["name"], url))
    return choices


def _list_other_memberships(page: Page) -> list[dict[str, Any]]:
    return [member for member in page.signed_in.memberships if member["company"] != page.actor.subject]


def _is_in_use(page: Page, mandate: Mapping[str, Any]) -> bool:
    return page.acting is not None and page.acting.mandate == mandate["id"]


def to_principal(mandate: Mapping[str, Any]) -> authorization.Principal:
    items = [mandate["item"]] if mandate["item"] else []
    return authorization.Principal(account=mandate["account"], items=items, case=mandate["number"])


def _person(page: Page, mandate: Mapping[str, Any]) -> Principal:
    if page.channel.base:
        url = page.path_and_query.removeprefix(page.channel.base)
        return Principal(mandate["name"], url, is_owner=True, is_on_web=True)
    return Principal(mandate["name"], _url(page, f"mandates/{mandate['id']}/act"), is_owner=True, is_person=True)


def _company(page: Page, membership: dict[str, Any], *, is_owner: bool) -> Principal:
    return Principal(membership["name"], _url(page, f"companies/{membership['id']}/act"), is_owner)


def _stop_url(page: Page, next_url: str = "") -> str:
    return _url(page, "mandates/stop" if page.acts_for_person else "companies/stop", next_url)


def _url(page: Page, action: str, next_url: str = "") -> str:
    return f"{page.channel.base}/account/{action}?next={quote(next_url or page.path_and_query, safe='')}"

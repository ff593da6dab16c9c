"""The visitor's bookings, with those of the companies and relatives for whom the session says that they may act."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass
from typing import Any, Final

from chassis.domain.responses.bookings import OwnBooking
from chassis.domain.working_days import day_of
from chassis.util import clock
from gateway import city
from gateway.rpc.methods import cases
from gateway.web.link_owners import to_principal
from gateway.web.page import Page
from onehall.contracts.authorization import Principal
from onehall.contracts.errors import ServiceUnavailable

_OPEN: Final = ("booked", "waiting", "called", "serving", "missed")


@dataclass(frozen=True, slots=True)
class ListedBooking:
    """Somebody else's booking has their name, and opens by a POST to `act_url` where the channel can act for them."""

    booking: OwnBooking
    name: str = ""
    act_url: str = ""


def list_relatives(page: Page) -> list[Principal]:
    return [to_principal(mandate) for mandate in _list_mandates(page)]


async def load(page: Page) -> list[OwnBooking]:
    principals = list_relatives(page)
    for member in _list_memberships(page):
        principals.append(Principal(account=member["company"], items=member["items"], case=None))
    return await page.call(cases.get_own_bookings, principals)


async def load_today(page: Page) -> list[ListedBooking]:
    """For the account's page, which has to work without `cases`. A city without lines makes no call."""
    if page.visitor and city.current().has_lines:
        with suppress(ServiceUnavailable):
            return describe_today(page, await load(page))
    return []


def describe_today(page: Page, bookings: Iterable[OwnBooking]) -> list[ListedBooking]:
    """Who came late has a number, and no time any more."""
    today = day_of(clock.now()).isoformat()
    return [
        describe(page, booking)
        for booking in bookings
        if (booking["number"] or (booking["starts_at"] or "").startswith(today))
        and (booking["state"] in _OPEN or booking["conflict"])
    ]


def describe(page: Page, booking: OwnBooking) -> ListedBooking:
    base = page.channel.base
    act = f"act?next={base}/bookings/{booking['id']}"
    for member in _list_memberships(page):
        if member["company"] == booking["account"]:
            return ListedBooking(booking, member["name"], f"{base}/account/companies/{member['id']}/{act}")
    for mandate in sorted(_list_mandates(page), key=lambda mandate: mandate["number"] is not None):
        if mandate["account"] == booking["account"] and mandate["item"] in (None, booking["item"]):
            return ListedBooking(booking, mandate["name"], "" if base else f"/account/mandates/{mandate['id']}/{act}")
    # what remains of a relative's is the part of a bundle
    names = {mandate["account"]: mandate["name"] for mandate in _list_mandates(page)}
    return ListedBooking(booking, names.get(booking["account"], ""))


def _list_memberships(page: Page) -> list[dict[str, Any]]:
    if page.acts_for_person or not page.channel.is_own_device:
        return []
    return [member for member in page.signed_in.memberships if member["company"] != page.actor.subject]


def _list_mandates(page: Page) -> list[dict[str, Any]]:
    if page.acting or not page.channel.is_own_device:
        return []
    return page.signed_in.mandates

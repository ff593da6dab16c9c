"""Steps that register an account in a browser."""

from __future__ import annotations

import re
import secrets
from datetime import date

from playwright.sync_api import expect

from gateway.i18n import CATALOGUES
from tests.support.e2e.pages import follow
from tests.support.e2e.sent_messages import sent_subjects as subjects_of_mails
from tests.support.e2e.sent_messages import sent_texts as texts_to
from tests.support.factories.id_numbers import new_id_number
from tests.support.servers.processes import wait_until


def new_number(year: int) -> str:
    """Return a new ID number of somebody who was born in this `year`. The year decides what
    `cli.local.fakes.population_registry` answers about the person."""
    return new_id_number(date(year, 1, 1))


def begin(page, *kinds):
    """Enter a new address of each of these kinds (`phone`, `email`) on the first page of the registration. Return the
    addresses by their kinds."""
    new = {"phone": f"137{secrets.randbelow(10**8):08}", "email": f"{secrets.token_hex(6)}@example.org"}
    entered = {kind: new[kind] for kind in kinds}
    for field, value in entered.items():
        page.locator(f"#{field}").fill(value)
    follow(page.locator("form[action^='/register'] button"))
    page.wait_for_url("**/register/codes?**")
    return entered


def give_codes(page, platform, entered):
    received = {"email": subjects_of_mails, "phone": texts_to}
    for field, value in entered.items():
        address = f"+86{value}" if field == "phone" else value
        (text,) = wait_until(
            f"the code for {field} is there", lambda r=received[field], a=address: r(platform.state, a)
        )
        page.locator(f"#{field}").fill(re.search("[0-9]{6}", text)[0])
    follow(page.locator("form[action^='/register/codes?'] button"))
    page.wait_for_url("**/register/details**")


def give_details(page, id_number):
    """Type name, ID number and a new password. Return the password."""
    entered = {"name": "陈晓明", "id_number": id_number, "password": f"{secrets.token_hex(6)} {secrets.token_hex(4)}"}
    for field, value in entered.items():
        page.locator(f"#{field}").fill(value)
    follow(page.locator("form[action^='/register/details'] button"))
    return entered["password"]


def skip_identity_check(page):
    """Skip the last step of the registration, in which people can have their identity checked."""
    translate_here = CATALOGUES[page.locator("html").get_attribute("lang")]
    expect(page.locator("h1")).to_have_text(translate_here("identity.last-step"))
    follow(page.get_by_role("link", name=translate_here("identity.later")))

"""Fixtures and steps for browser tests of the installed app (PWA)."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page

from tests.support.checks.accessibility import PHONE
from tests.support.e2e.pages import QUICK, open_signed_in, speak
from tests.support.servers.processes import SLOW, wait_until

ITEM = "/app/items/residence-permit"
CACHED_FORMS = """async () => {
    const [name] = await caches.keys();
    const kept = name ? await (await caches.open(name)).keys() : [];
    return kept.filter(({ url }) => url.includes("/offline/items/")).length;
}"""
TYPED_HERE = """() => new Promise(resolve => {
    indexedDB.open("onehall-app", 1).onsuccess = ({ target: { result: database } }) => {
        database.transaction("drafts").objectStore("drafts").getAll().onsuccess = ({ target }) => {
            database.close();
            resolve(target.result.map(({ fields }) => fields.current_address?.[0]));
        };
    };
})"""
KNOWS_WHO = """() => new Promise(resolve => {
    indexedDB.open("onehall-app", 1).onsuccess = ({ target: { result: database } }) => {
        database.transaction("facts").objectStore("facts").get("account").onsuccess = ({ target }) => {
            database.close();
            resolve(target.result === document.getElementById("device").dataset.account);
        };
    };
})"""
OFFLINE_SCRIPTS = 'script[src$="/app/offline.js"], script[src$="/app/form.js"]'
"""The scripts that only the pages for people without a network have."""


@pytest.fixture
def phone(browser: Browser, base: str) -> Iterator[Page]:
    context = browser.new_context(
        base_url=base, viewport=PHONE, has_touch=True, is_mobile=True, locale="en", user_agent=QUICK
    )
    context.set_default_timeout(SLOW * 1000)
    speak(context, base, "en")
    yield context.new_page()
    context.close()


def open_item(page: Page, username: str) -> None:
    """Sign in to the app, and open a service item. Wait until the app has stored its empty form for later."""
    open_signed_in(page, f"/app/login?next={ITEM}", username)
    wait_until("the form is kept", lambda: page.evaluate(CACHED_FORMS))
    # the form may be there from the person before
    wait_until("the phone knows who has it", lambda: page.evaluate(KNOWS_WHO))


def come_online(phone: Page, url: str | None = None) -> None:
    """Let the phone have a network again, and load this URL or the present page from the gateway. A busy browser needs
    a moment to notice the network, and shows a cached page until then."""
    phone.context.set_offline(False)

    def is_online() -> bool:
        if url:
            phone.goto(url)
        else:
            phone.reload()
        return not phone.locator(OFFLINE_SCRIPTS).count()

    wait_until("the browser has noticed the network", is_online)


def drafts_of(people, username: str) -> list[str]:
    """Return the addresses that this person has typed into the forms of their drafts."""
    citizen = people.sign_in(username)
    drafts = citizen.get("/api/v1/drafts").raise_for_status().json()["items"]
    forms = [citizen.get(f"/api/v1/drafts/{each['id']}").json()["form"] for each in drafts]
    return [form["current_address"] for form in forms if "current_address" in form]

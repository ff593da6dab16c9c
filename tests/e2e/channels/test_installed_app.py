"""The installable app (PWA) in the real browser: it can be installed, and what is typed offline is neither lost nor
duplicated, and shown to nobody else."""

from __future__ import annotations

import re
from urllib.parse import quote

import pytest
from playwright.sync_api import Page, expect

from tests.harness.variants import long
from tests.support.checks.accessibility import PHONE
from tests.support.e2e.installed_app import CACHED_FORMS, ITEM, TYPED_HERE, come_online, drafts_of, open_item, phone
from tests.support.e2e.pages import (
    base,
    browser,
    follow,
    open_signed_in,
    press,
    sign_in,
    sign_out_online,
    submit,
    translate,
    visiting,
)
from tests.support.servers.processes import wait_until

__all__ = ("base", "browser", "phone")

pytestmark = [pytest.mark.slow, pytest.mark.long]

ADDRESS, OTHER, LATER, LOST, NEVER_SENT = "建安北路8号", "思源大道2号", "思源大道3号", "平安大道5号", "金安大道4号"
UNNOTICED = "建安南路6号"
MANIFEST = """async () => {
    const manifest = await (await fetch(document.querySelector("link[rel=manifest]").href)).json();
    const icons = manifest.icons.map(async ({ src }) => {
        const icon = Object.assign(new Image(), { src });
        await icon.decode();
        return `${icon.naturalWidth}x${icon.naturalHeight}`;
    });
    return [manifest, await Promise.all(icons)];
}"""
COPIED_DRAFTS = """async () => {
    const device = await import(new URL("device.js", document.querySelector("[data-not-sent]").src));
    return (await device.copiesOf(await device.lastAccount())).map(({ id }) => id);
}"""
NO_WORKER_COMES = "navigator.serviceWorker.register = () => new Promise(() => {})"
"""On a bad network, the browser may take minutes to check for a newer service worker."""


def begin_new_draft(page: Page) -> None:
    page.goto(f"{ITEM}/apply?anew=1")


def type_without_network(page: Page, address: str) -> None:
    page.context.set_offline(True)
    page.goto(f"{ITEM}/apply")
    page.locator("#current_address").fill(address)
    expect(page.locator("#kept")).to_have_text(translate("app.kept"))


def ask_to_sign_out(page: Page) -> None:
    page.get_by_role("button", name=translate("sign-out.button"), exact=True).click()
    expect(page.get_by_role("alert")).to_contain_text(translate("app.unsent"))


def test_browsers_can_install_the_app(phone):
    """Browsers ask for a manifest whose first page the service worker controls, and for icons in two sizes."""
    phone.goto("/app/")
    phone.evaluate("navigator.serviceWorker.ready")
    phone.reload()
    assert phone.evaluate("navigator.serviceWorker.controller.scriptURL").endswith("/app/worker.js")
    manifest, icons = phone.evaluate(MANIFEST)
    assert (manifest["start_url"], manifest["scope"], manifest["display"]) == ("/app/", "/app/", "standalone")
    assert manifest["name"]
    assert icons == [icon["sizes"] for icon in manifest["icons"]]
    assert {"192x192", "512x512"} <= set(icons)


def test_without_scripts_the_app_files_a_case(browser, base, people):
    with visiting(browser, base, scripts=False) as phone:
        phone.set_viewport_size(PHONE)
        phone.goto(f"{ITEM}/apply")
        sign_in(phone)
        submit(phone, people.example("residence-permit"))
        expect(phone).to_have_url(re.compile("/app/cases/[0-9]"))
        number = phone.locator(".oh-number").first.inner_text()
    assert [(entry["event"], entry["channel"]) for entry in people.history(number)] == [("case.submitted", "app")]


def test_a_form_begun_offline_is_synced_once_when_back_online(phone, people):
    open_item(phone, "citizen2")
    before = drafts_of(people, "citizen2")
    type_without_network(phone, ADDRESS)
    # the app is closed and opened again, still without a network
    phone.goto("/app/cases")
    follow(phone.locator("[data-begun] a"))
    expect(phone.locator("#current_address")).to_have_value(ADDRESS)
    phone.goto("/app/cases")
    come_online(phone)
    expect(phone.locator("#device")).to_contain_text(translate("app.sent"))
    assert phone.evaluate(TYPED_HERE) == []
    phone.reload()
    assert sorted(drafts_of(people, "citizen2")) == sorted([*before, ADDRESS])


def test_typing_on_after_a_sync_continues_the_same_draft(phone, people):
    open_item(phone, "citizen2")
    before = drafts_of(people, "citizen2")
    type_without_network(phone, OTHER)
    phone.context.set_offline(False)
    expect(phone.locator("#kept")).to_have_text(translate("app.sent"))
    phone.locator("#current_address").fill(LATER)
    press(phone, "app.send")
    phone.wait_for_url("**/app/drafts/**")
    assert sorted(drafts_of(people, "citizen2")) == sorted([*before, LATER])


def test_the_page_of_a_draft_that_loses_its_network_loses_nothing(phone, people):
    open_item(phone, "citizen2")
    before = drafts_of(people, "citizen2")
    begin_new_draft(phone)
    phone.context.set_offline(True)
    phone.locator("#current_address").fill(LOST)
    wait_until("it is kept", lambda: phone.evaluate(TYPED_HERE) == [LOST])
    # the next page cannot load, so this one stays open
    phone.locator("form#application button").first.click()
    expect(phone.locator("#draft-status")).to_have_text(translate("app.kept"))
    phone.goto("/app/me")
    come_online(phone)
    expect(phone.locator("#device")).to_contain_text(translate("app.sent"))
    assert sorted(drafts_of(people, "citizen2")) == sorted([*before, LOST])


def test_answers_sent_before_the_phone_notices_that_it_is_offline_are_not_lost(phone, people):
    phone.add_init_script("Object.defineProperty(Navigator.prototype, 'onLine', { get: () => true })")
    open_item(phone, "citizen2")
    before = drafts_of(people, "citizen2")
    begin_new_draft(phone)
    phone.context.set_offline(True)
    phone.locator("#current_address").fill(UNNOTICED)
    phone.locator("form#application button").first.click()
    expect(phone.locator("#draft-status")).to_have_text(translate("app.kept"))
    expect(phone.locator("#current_address")).to_have_value(UNNOTICED)
    wait_until("it is kept", lambda: phone.evaluate(TYPED_HERE) == [UNNOTICED])
    phone.goto("/app/me")
    come_online(phone)
    expect(phone.locator("#device")).to_contain_text(translate("app.sent"))
    assert sorted(drafts_of(people, "citizen2")) == sorted([*before, UNNOTICED])


def test_the_service_worker_does_not_intercept_form_posts(phone):
    """Safari sometimes loses the content of a form that a worker has passed on."""
    phone.goto("/app/")
    phone.evaluate("navigator.serviceWorker.ready")
    phone.reload()
    sent = "Object.assign(document.createElement('form'), { method: 'post', action: '/app/inbox/read' })"
    with phone.expect_response(lambda response: response.request.method == "POST") as awaited:
        phone.evaluate(f"document.body.appendChild({sent}).submit()")
    assert not awaited.value.from_service_worker
    opened = phone.goto("/app/")
    assert opened.from_service_worker, "pages still come from the worker, which has some without a network"


@pytest.fixture
def draft(people):
    citizen = people.sign_in("citizen2")
    form = {"current_address": ADDRESS, "telephone": "13800000001"}
    made = citizen.post("/api/v1/drafts", json={"item": "residence-permit", "form": form}).raise_for_status().json()
    yield f"/drafts/{made['id']}"
    citizen.delete(f"/api/v1/drafts/{made['id']}")


def save_on_other_device(people, draft: str, **changes: str) -> dict[str, str]:
    """Change answers of a draft on another device, and return all its answers."""
    citizen = people.sign_in("citizen2")
    body = {"base": citizen.get(f"/api/v1{draft}").json()["revision"], "changes": changes}
    return citizen.patch(f"/api/v1{draft}", json=body).raise_for_status().json()["form"]


def test_a_continued_draft_opens_offline_with_its_saved_answers(phone, people, draft):
    open_signed_in(phone, "/app/login", "citizen2")
    phone.goto(f"/app{draft}")
    wait_until("the form is kept", lambda: phone.evaluate(CACHED_FORMS))
    phone.context.set_offline(True)
    phone.reload()
    expect(phone.get_by_text(translate("app.draft-safe"))).to_be_visible()
    follow(phone.locator("[data-begun] a"))
    expect(phone.locator("#current_address")).to_have_value(ADDRESS)
    phone.locator("#current_address").fill(LATER)
    wait_until("it is kept", lambda: phone.evaluate(TYPED_HERE) == [LATER])
    come_online(phone, "/app/me")
    expect(phone.locator("#device")).to_contain_text(translate("app.sent"))
    saved = save_on_other_device(people, draft)
    assert (saved["current_address"], saved["telephone"]) == (LATER, "13800000001")
    phone.context.set_offline(True)
    phone.goto(f"{ITEM}/apply")
    expect(phone.locator("#current_address")).to_have_value(LATER)


def test_the_copy_of_a_draft_follows_its_autosave_and_ends_with_the_draft(phone, people):
    open_item(phone, "citizen2")
    begin_new_draft(phone)
    phone.locator("#current_address").fill(OTHER)
    phone.wait_for_url("**/app/drafts/**")
    draft_id = phone.url.split("/")[5]
    wait_until("it is copied", lambda: phone.evaluate(COPIED_DRAFTS) == [draft_id])
    phone.context.set_offline(True)
    phone.goto("/app/")
    follow(phone.locator("[data-begun] a"))
    expect(phone.locator("#current_address")).to_have_value(OTHER)
    people.sign_in("citizen2").delete(f"/api/v1/drafts/{draft_id}").raise_for_status()
    come_online(phone, "/app/")
    wait_until("the copy is deleted", lambda: phone.evaluate(COPIED_DRAFTS) == [])


def test_a_concurrent_save_from_another_device_survives_a_sync(phone, people, draft):
    page = f"/app{draft}/questions/all"
    open_item(phone, "citizen2")
    phone.goto(page)
    phone.context.set_offline(True)
    phone.locator("#current_address").fill(LATER)
    wait_until("it is kept", lambda: phone.evaluate(TYPED_HERE) == [LATER])
    phone.goto("/app/me")
    concurrent_saves = []

    def change_concurrently(route):
        concurrent_saves.append(save_on_other_device(people, draft, telephone="13800000002"))
        route.continue_()

    phone.context.route("**/app/who", change_concurrently)
    come_online(phone, page)
    wait_until("it is sent", lambda: phone.evaluate(TYPED_HERE) == [] and concurrent_saves)
    follow(phone.locator("form#application button.govuk-button").first)
    saved = save_on_other_device(people, draft)
    assert (saved["current_address"], saved["telephone"]) == (LATER, "13800000002")


def lose_saves(phone, draft, *, arrive: bool) -> None:
    """Let the phone get no response to what it saves in this draft. `arrive` says whether the gateway gets it."""

    def lose(route):
        if route.request.method != "POST":
            return route.continue_()
        if arrive:
            route.fetch()
        return route.abort("connectionreset")

    phone.context.route(f"**/app{draft}", lose)
    # a page that is left sends once more, which no test can hold back
    phone.evaluate(
        "const sent = fetch; fetch = (to, how) => how?.keepalive ? Promise.reject(TypeError()) : sent(to, how)"
    )


@pytest.mark.parametrize("arrive", [False, True], ids=["never saved", "saved without an answer"])
def test_two_devices_that_edit_the_same_field_lose_no_unseen_answer(phone, people, draft, arrive):
    """If the first answer has arrived, whoever changes it has read it, so the second one stays."""
    page = f"/app{draft}/questions/all"
    open_item(phone, "citizen2")
    phone.goto(page)
    lose_saves(phone, draft, arrive=arrive)
    phone.locator("#current_address").fill(LATER)
    wait_until("it is kept", lambda: phone.evaluate(TYPED_HERE) == [LATER])
    phone.goto("about:blank")
    save_on_other_device(people, draft, current_address=OTHER)
    phone.context.unroute(f"**/app{draft}")
    phone.goto(page)
    if arrive:
        wait_until("it is sent", lambda: phone.evaluate(TYPED_HERE) == [])
        expect(phone.locator("#current_address")).to_have_value(OTHER)
        follow(phone.locator("form#application button.govuk-button").first)
        assert save_on_other_device(people, draft)["current_address"] == OTHER
        return
    expect(phone.locator("#draft-conflicts")).to_contain_text(OTHER)
    expect(phone.locator("#current_address")).to_have_value(LATER)
    phone.locator("#draft-conflicts button").last.click()
    wait_until("it is saved", lambda: save_on_other_device(people, draft)["current_address"] == LATER)


@pytest.mark.attack("the next user of a device reads what the previous user typed")
def test_another_account_neither_sees_nor_sends_an_offline_draft(phone, people):
    open_item(phone, "citizen2")
    type_without_network(phone, NEVER_SENT)
    phone.add_init_script(NO_WORKER_COMES)
    # the session runs out, and somebody else takes the phone
    phone.context.clear_cookies(name=re.compile("onehall_(app|session)"))
    come_online(phone, "/app/cases")
    open_item(phone, "citizen")
    phone.context.set_offline(True)
    phone.goto("/app/cases")
    expect(phone.locator("[data-forms]")).to_be_visible()
    expect(phone.locator("[data-begun]")).to_be_hidden()
    phone.goto(f"{ITEM}/apply")
    expect(phone.locator("#current_address")).to_have_value("")
    sign_out_online(phone)
    assert phone.evaluate(TYPED_HERE) == [NEVER_SENT], "the answers wait for the account that typed them"
    assert NEVER_SENT not in drafts_of(people, "citizen") + drafts_of(people, "citizen2")


def test_who_signs_out_leaves_nothing_on_the_phone_even_without_a_network(phone):
    open_item(phone, "citizen2")
    other_tab = phone.context.new_page()
    other_tab.goto("/app/me")
    type_without_network(phone, NEVER_SENT)
    assert phone.evaluate(TYPED_HERE) == [NEVER_SENT]
    ask_to_sign_out(other_tab)
    other_tab.get_by_role("button", name=translate("sign-out.stay")).click()
    assert other_tab.evaluate(TYPED_HERE) == [NEVER_SENT]
    ask_to_sign_out(other_tab)
    press(other_tab, "app.delete-and-sign-out")
    expect(other_tab.get_by_text(translate("app.signed-out"))).to_be_visible()
    assert other_tab.evaluate(TYPED_HERE) == []
    assert other_tab.evaluate(CACHED_FORMS) == 0
    cookies = phone.context.cookies()
    # the app is closed, and the next connection is for a page outside it
    other_tab.close()
    come_online(phone, "/account/")
    expect(phone).to_have_url(re.compile("/login"))
    phone.context.add_cookies([cookie for cookie in cookies if cookie["name"] != "onehall_signing_out"])
    phone.goto("/app/cases")
    expect(phone, "the sessions have ended, and not only their cookies").to_have_url(re.compile("/login"))


def test_an_open_app_finishes_a_sign_out_as_soon_as_it_has_a_network(phone):
    open_item(phone, "citizen2")
    phone.goto("/app/me")
    other_tab = phone.context.new_page()
    other_tab.goto("/app/cases")
    phone.context.set_offline(True)
    press(phone, "sign-out.button")
    expect(other_tab.get_by_text(translate("app.signed-out"))).to_be_visible()
    other_tab.close()
    phone.context.set_offline(False)
    expect(phone.get_by_role("heading", level=1)).to_have_text(translate("signed-out.title"))
    assert "onehall_app" not in [cookie["name"] for cookie in phone.context.cookies()]


def test_a_form_left_open_in_another_tab_keeps_nothing_after_the_sign_out(phone):
    open_item(phone, "citizen2")
    other_tab = phone.context.new_page()
    other_tab.goto("/app/me")
    type_without_network(phone, NEVER_SENT)
    ask_to_sign_out(other_tab)
    press(other_tab, "app.delete-and-sign-out")
    with phone.expect_navigation():
        phone.locator("#current_address").fill(OTHER)
    assert phone.evaluate(TYPED_HERE) == []


def test_a_synced_draft_is_confirmed_although_the_next_one_fails(phone):
    open_item(phone, "citizen2")
    phone.context.set_offline(True)
    for address in (ADDRESS, OTHER):
        phone.goto("/app/cases")
        follow(phone.locator("[data-forms] a").first)
        phone.locator("#current_address").fill(address)
        expect(phone.locator("#kept")).to_have_text(translate("app.kept"))
    phone.goto("/app/cases")
    # the latest is sent first
    phone.context.route(
        "**/app/drafts/*",
        lambda route: route.continue_() if quote(OTHER) in route.request.post_data else route.abort("connectionreset"),
    )
    come_online(phone)
    expect(phone.locator("#device")).to_contain_text(translate("app.sent"))
    assert phone.evaluate(TYPED_HERE) == [ADDRESS]


SPEAK_CHINESE = """async () => {
    const { speak } = await import(new URL("device.js", document.querySelector("[data-not-sent]").src));
    await speak("zh-Hans");
    const cache = await caches.open((await caches.keys())[0]);
    const pages = (await cache.keys()).filter(({ url }) => url.includes("/app/offline") && !url.includes("/static/"));
    return Promise.all(pages.map(async (page) => (await cache.match(page)).headers.get("Content-Language")));
}"""
"""Does what a page does after a change of language. Returns the languages of the cached pages."""


@pytest.mark.parametrize("failing", ["**/app/offline/items/*", long("**/app/offline")])
def test_a_cached_page_whose_refresh_fails_stays_and_is_fetched_later(phone, failing):
    open_item(phone, "citizen2")
    phone.context.route(failing, lambda route: route.fulfill(status=503))
    assert sorted(phone.evaluate(SPEAK_CHINESE)) == ["en", "zh-Hans"]
    phone.context.unroute(failing)
    assert phone.evaluate(SPEAK_CHINESE) == ["zh-Hans", "zh-Hans"]

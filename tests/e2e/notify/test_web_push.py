"""Web Push notifications in a browser, from the button that switches them on. Only the browser's own part is replaced,
because a real subscription would be made at the server of the browser's maker."""

from __future__ import annotations

import json
from collections.abc import Iterator

import pytest
from playwright.sync_api import Page, expect

from gateway.i18n import CATALOGUES
from tests.support.e2e.pages import base, browser, open_signed_in, press, visiting
from tests.support.fakes.push_service import SETTINGS, PushService
from tests.support.servers.processes import wait_until

__all__ = ("base", "browser")

translate = CATALOGUES["en"]

SUBSCRIBE = """
    Object.defineProperty(Notification, "permission", { get: () => "%(permission)s" });
    Notification.requestPermission = async () => "granted";
    PushManager.prototype.getSubscription = async () => null;
    PushManager.prototype.subscribe = async (options) => {
        if (options.applicationServerKey !== "%(key)s" || !options.userVisibleOnly) throw new Error("options");
        return { toJSON: () => (%(subscription)s) };
    };
"""


def set_up(page: Page, subscription: object, permission: str = "default") -> None:
    values = {"key": SETTINGS["ONEHALL_PUSH_PUBLIC_KEY"], "subscription": json.dumps(subscription)}
    page.add_init_script(SUBSCRIBE % (values | {"permission": permission}))


@pytest.fixture
def service(webhook_ca) -> Iterator[PushService]:
    service = PushService(webhook_ca, SETTINGS["ONEHALL_PUSH_PUBLIC_KEY"])
    yield service
    service.close()


@pytest.mark.slow
def test_a_person_gets_push_notifications_until_they_sign_out_on_that_device(people, base, browser, service):
    with visiting(browser, base) as page:
        set_up(page, service.add_browser("phone").subscription)
        open_signed_in(page, "/inbox/browsers", "citizen2")
        press(page, "push.start")
        expect(page.get_by_text(translate("push.on"))).to_be_visible()

        number = people.file("citizen2").json()["number"]
        [notice] = wait_until("the notice is there", lambda: service.shown("phone"))
        assert (number in notice["title"], notice["link"]) == (False, f"{base}/cases/{number}")
        assert service.refusals == []

        worker = page.context.service_workers[0]
        shown = worker.evaluate(
            """data => new Promise(resolve => {
                self.registration.showNotification = async (title, options) => resolve([title, options.data]);
                self.dispatchEvent(new PushEvent("push", { data }));
            })""",
            json.dumps(notice),
        )
        assert shown == [notice["title"], notice["link"]]

        press(page, "sign-out.button")
        open_signed_in(page, "/inbox/browsers", "citizen2")
        expect(page.get_by_role("button", name=translate("push.start"))).to_be_visible()
        expect(page.get_by_text(translate("push.others"))).to_have_count(0)


@pytest.mark.slow
def test_the_page_explains_that_notifications_are_blocked(base, browser):
    with visiting(browser, base) as page:
        set_up(page, None, permission="denied")
        open_signed_in(page, "/inbox/browsers")
        expect(page.get_by_text(translate("push.denied"))).to_be_visible()
        expect(page.get_by_role("button", name=translate("push.start"))).to_be_hidden()


def test_without_scripts_nothing_is_offered(base, browser):
    with visiting(browser, base, scripts=False) as page:
        open_signed_in(page, "/inbox/browsers")
        expect(page.get_by_role("button", name=translate("push.start"))).to_be_hidden()

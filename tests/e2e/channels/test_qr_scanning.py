"""The camera of the app reads the code that a kiosk shows.

The Chromium of the tests has no camera, so a drawing of that code takes its place.
"""

from __future__ import annotations

import json
from collections.abc import Iterator

import pytest
import segno
from playwright.sync_api import Browser, Page, expect

from tests.support.checks.accessibility import PHONE
from tests.support.e2e.pages import base, browser, follow, press, sign_in, translate, visiting

__all__ = ("base", "browser")

pytestmark = pytest.mark.slow

CAMERA = """navigator.mediaDevices.getUserMedia = async () => {
    const canvas = Object.assign(document.createElement("canvas"), { width: 640, height: 480 });
    const drawing = canvas.getContext("2d");
    const dots = %s;
    setInterval(() => {
        drawing.fillStyle = "white";
        drawing.fillRect(0, 0, 640, 480);
        drawing.fillStyle = "black";
        dots.forEach(([x, y]) => drawing.fillRect(100 + 8 * x, 60 + 8 * y, 8, 8));
    }, 50);
    return canvas.captureStream();
}"""


def camera_on(text: str) -> str:
    """Return a script with which the camera of a page shows the QR code of this text."""
    rows = enumerate(segno.make(text, micro=False).matrix)
    return CAMERA % json.dumps([(x, y) for y, row in rows for x, dot in enumerate(row) if dot])


@pytest.fixture
def kiosk(browser: Browser, base: str) -> Iterator[Page]:
    with visiting(browser, base) as page:
        page.goto("/kiosk/?place=Hall%20A")
        follow(page.get_by_role("link", name=translate("kiosk-choice.cases")))
        press(page, "kiosk.by-qr")
        yield page


def test_who_scans_the_code_of_a_kiosk_is_signed_in_there(browser, base, kiosk):
    code = kiosk.locator(".oh-user-code").inner_text()
    with visiting(browser, base) as phone:
        phone.set_viewport_size(PHONE)
        phone.add_init_script(camera_on(f"{base}/device?user_code={code}"))
        phone.goto("/app/login?next=/app/scan")
        sign_in(phone)
        phone.get_by_role("button", name=translate("app.scan-start")).click()
        phone.wait_for_url("**/app/device?user_code=*")
        expect(phone.locator("main")).to_contain_text("Hall A")
        press(phone, "device.allow")
        expect(phone.locator("h1")).to_have_text(translate("device-title.approved"))
    kiosk.wait_for_url("**/kiosk/cases")
    expect(kiosk.locator("h1")).to_have_text(translate("cases.title"))

"""Fixtures and steps for browser tests of filing at the kiosk."""

from __future__ import annotations

import pytest
from PIL import Image
from playwright.sync_api import expect

from gateway.web.qr_codes import inline_svg
from tests.support.checks.accessibility import PHONE
from tests.support.servers.processes import SLOW

ITEM = "elderly-card"


@pytest.fixture
def draft(people):
    """The path of a draft at the kiosk. All its questions are answered, and its documents are missing."""
    citizen = people.sign_in("citizen2")
    made = citizen.post("/api/v1/drafts", json={"item": ITEM, "form": people.example(ITEM)}).raise_for_status()
    yield f"/kiosk/drafts/{made.json()['id']}"
    citizen.delete(f"/api/v1/drafts/{made.json()['id']}")


@pytest.fixture
def paper(tmp_path):
    path = tmp_path / "image.jpg"
    # the picture is as bright as paper, because the phone rejects dark photos
    Image.new("RGB", (900, 1200), "skyblue").save(path, "JPEG")
    return path


def scan(browser, base, kiosk, language="en"):
    """Open the page that the QR code on the kiosk's page leads to, in a browser like that of a phone."""
    ticket = kiosk.locator("#documents").get_attribute("data-ticket")
    dots = kiosk.locator("#documents .oh-qr path[stroke]").get_attribute("d")
    assert f'd="{dots}"' in inline_svg(f"{base}/bring#{ticket}")
    phone = browser.new_page(
        base_url=base, viewport=PHONE, locale=language, has_touch=True, is_mobile=True, device_scale_factor=2
    )
    phone.set_default_timeout(SLOW * 1000)
    phone.goto(f"/bring#{ticket}")
    expect(phone.locator("#papers .oh-card").first).to_be_visible()
    return phone

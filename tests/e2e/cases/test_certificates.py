"""Certificates in a browser: they are shown as cards and renewed with two clicks, and a page says who may apply before
a form is begun."""

from __future__ import annotations

import base64
import re
from datetime import UTC, datetime, timedelta
from io import BytesIO

import pytest
import yaml
from PIL import Image
from playwright.sync_api import Page, expect
from pypdf import PdfReader

from services.cases.catalogue import yaml_loader
from services.cases.documents.results.domain import last_day
from tests.harness.variants import browser_variants, long, with_scripts
from tests.support.checks.accessibility import PHONE
from tests.support.e2e.catalogue import wait_for_item
from tests.support.e2e.pages import (  # noqa: F401 - two are fixtures
    answer,
    base,
    begin,
    browser,
    follow,
    open_answers,
    open_signed_in,
    press,
    sign_in_unseen,
    sign_out_online,
    translate,
    visiting,
)
from tests.support.factories.sample_files import PDF, picture

pytestmark = pytest.mark.slow

LAPTOP = {"width": 1366, "height": 650}
SHORT = "short-permit"
"""The code of an item that the tests publish. It is the residence permit, but valid for only a month, so that it can be
renewed at once."""


@pytest.fixture(scope="module")
def short_permit(onehall, platform, tmp_path_factory) -> str:
    item = next(dict(each) for each in yaml_loader.read_folder() if each["code"] == "residence-permit")
    item |= {"code": SHORT, "version": 1, "conditions": [{"lacks": "short-card", "otherwise": item["name"]}]}
    # with a second item for its life event, the home page would no longer link to the residence permit
    item["themes"] = ["registration"]
    item["result"] = item["result"] | {
        "code": "short-card",
        "valid_months": 1,
        # each renewal begins where the last one ends, so the end moves on by a month with every test
        "renewable_days_before_end": 366,
        "photo": "photo",
    }
    file = tmp_path_factory.mktemp("items") / f"{SHORT}.yaml"
    file.write_text(yaml.safe_dump(item, allow_unicode=True), encoding="utf-8")
    onehall("catalogue", "publish", str(file))
    wait_for_item(platform, SHORT)
    return SHORT


DECODE = """async (screenshot) => {
    const { decodeQR } = await import("/static/build/qr/decode.js");
    const image = Object.assign(new Image(), { src: `data:image/png;base64,${screenshot}` });
    await image.decode();
    const drawing = new OffscreenCanvas(image.width, image.height).getContext("2d");
    drawing.drawImage(image, 0, 0);
    return decodeQR(drawing.getImageData(0, 0, image.width, image.height));
}"""


def scan(shown: Page, reader: Page) -> str:
    """Return the text of the QR code on a screenshot of the whole window. `reader` runs the app's decoder."""
    return str(reader.evaluate(DECODE, base64.b64encode(shown.screenshot()).decode()))


def width_of_code(page: Page) -> float:
    box = page.locator(".oh-shown__qr").bounding_box()
    assert box is not None
    return box["width"]


def pressed(page: Page, selector: str) -> str:
    follow(page.locator(selector).first)
    return page.url


@browser_variants
def test_a_certificate_that_ends_soon_is_renewed_with_two_clicks(
    browser,  # noqa: F811
    base,  # noqa: F811
    people,
    short_permit,
    language,
    scripts,
):
    citizen = people.sign_in("citizen")
    number = people.file(item=short_permit).raise_for_status().json()["number"]
    upload = {"data": {"document": "identity-card"}, "files": {"file": ("card.pdf", PDF, "application/pdf")}}
    citizen.post(f"/api/v1/cases/{number}/documents", **upload).raise_for_status()
    people.close(number)
    with visiting(browser, base, language, scripts=scripts) as page:
        open_signed_in(page, "/login/start?next=/certificates")
        clicks = [
            pressed(page, f'form[action="/certificates/{number}-1/renew"] button'),
            pressed(page, "#send button"),
        ]
        assert len(clicks) == 2
        assert re.search("/drafts/[0-9a-f-]{36}/check", clicks[0])
        renewed = re.search("/cases/([0-9]{18})", clicks[1])
        assert renewed
        assert renewed[1] != number
        filed = citizen.get(f"/api/v1/cases/{renewed[1]}").raise_for_status().json()
        assert filed["form"] == people.example(short_permit) | {"id_document": "id_number"}
        documents = citizen.get(f"/api/v1/cases/{renewed[1]}/documents").raise_for_status().json()
        assert "card.pdf" in str(documents), "the earlier documents were taken over"


def test_a_certificates_code_is_read_small_and_enlarges_without_scripts(browser, base, people):  # noqa: F811
    number = people.file_with_photo()
    people.close(number)
    with visiting(browser, base, scripts=False) as page, visiting(browser, base) as reader:
        reader.goto("/verify")
        open_signed_in(page, f"/login/start?next=/certificates/{number}-1")
        expect(page.locator(".oh-shown .govuk-tag")).to_have_text(translate("result-status.valid"))
        verify_url = f"{base}/verify/{page.locator('.oh-shown__code .oh-number').inner_text()}"
        for screen in (PHONE, LAPTOP):
            page.set_viewport_size(screen)
            assert width_of_code(page) <= 200
            assert scan(page, reader) == verify_url
            page.get_by_text(translate("certificates.enlarge")).click()
            assert width_of_code(page) > 280, "a scanner must be able to read the code from a distance"
            assert scan(page, reader) == verify_url
            expect(page.locator(".oh-shown__photo")).to_be_in_viewport(ratio=1)
            page.get_by_text(translate("certificates.reduce")).click()
        reader.goto(verify_url)
        expect(reader.get_by_text(translate("verify.is-valid"))).to_be_visible()


@pytest.mark.parametrize("address", ["/certificates/{}-1", long("/cases/{}/result"), long("/cases/{}")])
def test_a_code_can_be_scanned_on_a_page_that_the_phone_darkens(address, browser, base, people, short_permit):  # noqa: F811
    """Browsers on Android do this by themselves in the evening. The code keeps its light ground and its dark parts."""
    number = people.file(item=short_permit).raise_for_status().json()["number"]
    people.close(number)
    with visiting(browser, base) as page:
        page.context.new_cdp_session(page).send("Emulation.setAutoDarkModeOverride", {"enabled": True})
        open_signed_in(page, f"/login/start?next={address.format(number)}")
        page.evaluate("document.querySelectorAll('details').forEach((part) => { part.open = true; })")
        background = Image.open(BytesIO(page.screenshot())).convert("L").getpixel((2, 2))
        code = page.locator(".oh-qr__svg").locator("visible=true").first
        shown = Image.open(BytesIO(code.screenshot())).convert("L")
        shades = [count for count, _ in shown.getcolors(256) or ()]
        light = sum(shown.histogram()[200:])
        assert background < 100, "the page is dark"
        assert shown.getpixel((4, 4)) > 200
        assert 0.4 < light / sum(shades) < 0.8


def test_a_certificate_shows_its_holders_photo(browser, base, people, short_permit):  # noqa: F811
    number = people.file(item=short_permit).raise_for_status().json()["number"]
    citizen = people.sign_in("citizen")
    photo = {"file": ("me.jpg", picture("JPEG"))}
    citizen.post(f"/api/v1/cases/{number}/documents?document=photo", files=photo).raise_for_status()
    people.close(number)
    document = citizen.get(f"/api/v1/cases/{number}/result").raise_for_status().content
    (page,) = PdfReader(BytesIO(document)).pages
    assert len(page.images) == 1
    with visiting(browser, base) as phone:
        open_signed_in(phone, f"/login/start?next=/certificates/{number}-1")
        drawn = phone.locator(".oh-shown__photo")
        assert drawn.evaluate("image => image.decode().then(() => image.naturalWidth)")
        expect(drawn).to_have_attribute("alt", translate("result.photo"))
        # whoever has stored it on the phone can remove it also when the photo does not arrive
        phone.goto(f"/app/certificates/{number}-1")
        keep_box = phone.get_by_label(translate("certificates.keep"))
        keep_box.check()
        expect(phone.locator("[data-keeping]")).not_to_have_attribute("aria-busy", "true")
        phone.context.route("**/pages/1", lambda route: route.abort("connectionreset"))
        phone.reload()
        expect(keep_box).to_be_checked()
        keep_box.uncheck()
        expect(phone.locator("[data-keeping]")).not_to_have_attribute("aria-busy", "true")
        phone.reload()
        expect(phone.locator("[data-keeping]")).to_be_visible()
        expect(keep_box).not_to_be_checked()


def test_a_certificate_is_stored_for_offline_use_until_its_holder_signs_out(browser, base, people):  # noqa: F811
    number = people.file("citizen2", item="elderly-card").raise_for_status().json()["number"]
    people.close(number)
    with visiting(browser, base) as phone:
        phone.set_viewport_size(PHONE)
        open_signed_in(phone, "/app/certificates", "citizen2")
        phone.evaluate("navigator.serviceWorker.ready")
        phone.goto(f"/app/certificates/{number}-1")
        code = phone.locator(".oh-shown__code .oh-number").inner_text()
        phone.get_by_label(translate("certificates.keep")).check()
        # the photo has to be read before the certificate is on the device
        expect(phone.locator("[data-keeping]")).not_to_have_attribute("aria-busy", "true")
        phone.reload()
        expect(phone.get_by_label(translate("certificates.keep"))).to_be_checked()
        # at a counter in a cellar
        phone.context.set_offline(True)
        phone.goto("/app/certificates")
        expect(phone.locator("[data-certificates] .oh-shown__code")).to_contain_text(code)
        expect(phone.locator("[data-certificates] .oh-shown__qr svg")).to_be_visible()
        phone.get_by_text(translate("certificates.enlarge")).click()
        assert width_of_code(phone) > 280
        expect(phone.locator("[data-certificates] .oh-shown")).to_contain_text("Status at")
        expect(phone.locator("[data-certificates] .oh-shown .govuk-tag")).to_have_count(0)
        expect(phone.get_by_text("Not yet valid")).to_be_hidden()
        # the copy has no status, so the page must say that its first day has not come
        phone.context.set_offline(False)
        phone.goto(f"/app/certificates/{number}-1")
        for is_kept in (False, True):
            phone.get_by_label(translate("certificates.keep")).set_checked(is_kept)
            expect(phone.locator("[data-keeping]")).not_to_have_attribute("aria-busy", "true")
            phone.locator("#shown").evaluate("card => { card.dataset.from = '2999-01-01'; }")
        phone.context.set_offline(True)
        phone.goto("/app/certificates")
        expect(phone.get_by_text("Not yet valid")).to_be_visible()
        sign_out_online(phone)
        phone.context.set_offline(True)
        phone.goto("/app/certificates")
        expect(phone.get_by_role("heading", name=translate("app.offline"))).to_be_visible()
        expect(phone.locator("[data-certificates]")).to_be_hidden()
        assert code not in phone.content()


@with_scripts
def test_too_short_a_residence_is_shown_at_once_and_a_reminder_can_be_set(browser, base, people, scripts):  # noqa: F811
    """Somebody who has lived here for too short a time must learn this as soon as they type the date. Without scripts,
    they must learn it before they hand in any document."""
    since = datetime.now(UTC).date() - timedelta(days=19)
    with visiting(browser, base, scripts=scripts) as page:
        sign_in_unseen(page, "citizen2")
        begin(page)
        open_answers(page)
        page.locator("#lived_here_since").fill(since.isoformat())
        first = translate.day(str(last_day(since, 6)))
        if not scripts:
            answer(page, people.example("residence-permit") | {"lived_here_since": since.isoformat()})
        expect(page.locator(".oh-warning h2", has_text=first)).to_be_visible()
        expect(page.locator("form#application")).to_be_visible()
        press(page, "conditions.remind")
        expect(page.locator("h1")).to_have_text(translate("conditions.reminded", day=first))

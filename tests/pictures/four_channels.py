"""The README's picture: one case goes through counter, app and kiosk, and the web shows its history."""

from __future__ import annotations

from base64 import b64encode
from pathlib import Path

from playwright.sync_api import ViewportSize

from tests.pictures.camera import Camera, capture
from tests.support.browsers.kiosks import at_kiosk
from tests.support.e2e.counter import CARD, Work
from tests.support.e2e.pages import choose_myself, follow, open_signed_in, press, speak
from tests.support.factories.demo_users import People
from tests.support.servers.processes import wait_until

NAME = "four-channels"
CITIZEN = "citizen2"


def take(camera: Camera, people: People) -> None:
    number, counter = _file_at_counter(camera)
    note = camera.pick("Please add your house number.", "请补上门牌号。")
    people.act("officer", number, "request_correction", note=note).raise_for_status()
    app = _correct_in_app(camera, number)
    for action in ("accept", "approve"):
        people.act("officer", number, action).raise_for_status()
    kiosk = _rate_at_kiosk(camera, number)
    web = _show_history(camera, number)
    _save_collage(camera, [counter, app, kiosk, web])


def _file_at_counter(camera: Camera) -> tuple[str, bytes]:
    with camera.open("/hall/", "clerk", ViewportSize(width=1060, height=444)) as page:
        clerk = Work(page)
        clerk.read(CARD)
        screen = capture(page)
        clerk.open_form()
        choose_myself(page)
        page.locator("[name=address]").fill(camera.pick("North Street, Guang'an", "广安市广安区北街"))
        page.locator("[name=delivery][value=hall]").check()
        page.locator("#file-identity").check()
        clerk.take_photo()
        follow(page.locator("[name=wish][value=submit]"))
        number = page.locator(".oh-receipt__number").first.inner_text()
        page.request.post("/hall/visit/end", headers={"Origin": camera.base})
        return number, screen


def _correct_in_app(camera: Camera, number: str) -> bytes:
    with camera.open("/app/cases", CITIZEN, ViewportSize(width=390, height=650)) as page:
        screen = capture(page)
        page.goto(f"/app/cases/{number}/correct")
        page.locator("[name=address]").fill(camera.pick("5 North Street, Guang'an", "广安市广安区北街5号"))
        press(page, "correct.submit")
        return screen


def _rate_at_kiosk(camera: Camera, number: str) -> bytes:
    with at_kiosk(camera.browser, camera.base, CITIZEN, camera.language) as page:
        best = page.locator("label[for=score-5]")
        wait_until("the case can be rated", lambda: page.goto(f"/kiosk/cases/{number}/rating") and best.count())
        page.set_viewport_size({"width": 1000, "height": 1400})
        best.click()
        screen = capture(page)
        follow(page.locator("form:has(#score-5) .govuk-button:visible").first)
        return screen


def _show_history(camera: Camera, number: str) -> bytes:
    # the Chinese history is shorter, and fills its frame at a smaller width
    size = ViewportSize(width=550 if camera.language == "en" else 470, height=2400)
    with camera.browser.new_page(base_url=camera.base, viewport=size, device_scale_factor=2) as page:
        speak(page.context, camera.base, camera.language)
        open_signed_in(page, f"/cases/{number}", CITIZEN)
        wait_until(
            "the history has the rating", lambda: page.reload() and page.locator("li[data-channel=kiosk]").count()
        )
        card = page.locator("#history").bounding_box()
        assert card is not None
        # without the card's round corners
        card["x"] += 12
        card["width"] -= 24
        card["y"] += 4
        card["height"] -= 8
        return page.screenshot(clip=card)


def _save_collage(camera: Camera, screens: list[bytes]) -> None:
    captions = (
        camera.pick("Apply at the <b>counter</b>", "在<b>窗口</b>申请"),
        camera.pick("Correct in the <b>app</b>", "用<b>手机</b>补正"),
        camera.pick("Rate at the <b>kiosk</b>", "在<b>自助机</b>评价"),
        camera.pick("See one history on the <b>web</b>", "在<b>网站</b>查看全过程"),
    )
    figures = "".join(
        f"<figure><figcaption>{caption}</figcaption>"
        f'<img src="data:image/png;base64,{b64encode(png).decode()}"></figure>'
        for caption, png in zip(captions, screens, strict=True)
    )
    style = Path(__file__).with_suffix(".css").read_text()
    with camera.browser.new_page(device_scale_factor=1.5) as page:
        page.set_content(f"<!doctype html><style>{style}</style>{figures}")
        camera.save(NAME, page.locator("body").screenshot())

"""Retakes the screenshots in `docs/pictures`, on a platform of its own: `.venv/bin/python -m tests.screenshots`."""

from __future__ import annotations

import argparse
import os
from base64 import b64encode
from collections.abc import Collection, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from io import BytesIO
from pathlib import Path

from PIL import Image, ImageDraw, ImageFont
from playwright.sync_api import Browser, Page, sync_playwright

from cli.demo.stories import ITEM
from cli.local.platform import Platform
from services.identity.demo import PARTICULARS
from tests.chaos.support.faults import stopped
from tests.support.browsers.kiosks import at_kiosk
from tests.support.browsers.shared_browser import ARGUMENTS, CHROMIUM
from tests.support.checks.accessibility import PHONE, WIDE
from tests.support.e2e.counter import at_counter
from tests.support.e2e.pages import open_signed_in, sign_in, speak, visiting
from tests.support.factories.demo_users import People
from tests.support.repository import ROOT
from tests.support.servers.command_line import run_command
from tests.support.servers.platforms import fresh
from tests.support.servers.processes import wait_until

FOLDER = ROOT / "docs" / "pictures"
PORT = int(os.environ.get("ONEHALL_PORT", "8000")) + 12_000


@dataclass(frozen=True, slots=True)
class Screenshot:
    name: str
    path: str
    username: str | None = "citizen"
    language: str = "en"
    is_phone: bool = False


SCREENSHOTS = (
    Screenshot("home", "/", None),
    Screenshot("home-signed-in", "/"),
    Screenshot("home-phone", "/", language="zh-Hans", is_phone=True),
    Screenshot("before-you-start", f"/items/{ITEM}/apply?anew=1", "citizen2"),
    Screenshot("service", f"/items/{ITEM}"),
    Screenshot("questions-phone", "/drafts/{draft}/questions/all", language="zh-Hans", is_phone=True),
    Screenshot("check-your-answers", "/drafts/{draft}/check"),
    Screenshot("cases", "/cases"),
    Screenshot("cases-phone", "/cases", language="zh-Hans", is_phone=True),
    Screenshot("case-to-correct", "/cases/{correctable}"),
    Screenshot("case-and-rating", "/cases/{rated}"),
    Screenshot("certificates", "/certificates"),
    Screenshot("result", "/cases/{rated}/result"),
    Screenshot("figures", "/figures/", None),
    Screenshot("app-phone", "/app/", language="zh-Hant", is_phone=True),
    Screenshot("worklist", "/work", "officer"),
    Screenshot("what-to-mend", "/work/mend", "supervisor"),
    Screenshot("officers-case", "/cases/{open}", "officer"),
    Screenshot("statistics", "/work/statistics", "supervisor"),
    Screenshot("item-editor", f"/department/items/{ITEM}/questions", "editor", language="zh-Hans"),
)

PLATFORM_PAGE = Screenshot("platform", "/operator/platform", "operator")
FOUR_CHANNELS = "four-channels"
COLLAGE_STYLE = """
    body { display: inline-grid; grid-template-columns: auto auto; gap: 20px 32px; margin: 0; padding: 24px 32px 32px;
           background: #e4e9f0; font: bold 26px/2 "Noto Sans CJK SC", sans-serif; text-align: center }
    img { display: block; height: 600px; margin: auto; border: 4px solid #263241; border-radius: 12px }
"""


def take_four_channels(browser: Browser, base: str, number: str) -> None:
    """Save one picture of the same citizen's business in each channel."""
    screens = {}
    with visiting(browser, base, "en") as page:
        open_signed_in(page, f"/cases/{number}")
        screens["Web 网站"] = _capture(page)
    with visiting(browser, base, "zh-Hans") as page:
        page.set_viewport_size(PHONE)
        open_signed_in(page, "/app/cases")
        screens["App 手机应用"] = _capture(page)
    with at_counter(browser, base, "zh-Hans") as clerk:
        clerk.read(str(PARTICULARS["citizen"].id_number))
        screens["Counter 窗口"] = _capture(clerk.page)
    with at_kiosk(browser, base, "citizen", "zh-Hans") as page:
        page.goto("/kiosk/cases")
        screens["Kiosk 自助机"] = _capture(page)

    cells = "".join(
        f'<div>{label}<img src="data:image/png;base64,{b64encode(png).decode()}"></div>'
        for label, png in screens.items()
    )
    with browser.new_page(viewport={"width": 1400, "height": 1400}) as page:
        page.set_content(f"<!doctype html><style>{COLLAGE_STYLE}</style>{cells}")
        _save(page.locator("body").screenshot(), FOLDER / f"{FOUR_CHANNELS}.png")


def _capture(page: Page) -> bytes:
    page.wait_for_load_state("networkidle")
    return page.screenshot()


def take_platform_page(browser: Browser, platform: Platform) -> None:
    """Take the Platform page during an outage, which shows more of it than a healthy platform does."""
    people = People(platform)
    people.sign_in("citizen")
    with (
        _visiting(browser, platform.environment["ONEHALL_BASE_URL"], PLATFORM_PAGE) as page,
        stopped(platform, "broker"),
    ):
        page.goto(PLATFORM_PAGE.path)
        sign_in(page, "operator")
        for _ in range(4):
            people.file_until_answered()
        page.locator('[data-connection="published-cases"] [data-backlog="4"]').wait_for()
        _save(page.screenshot(), FOLDER / f"{PLATFORM_PAGE.name}.png")
    people.leave()


def take(browser: Browser, base: str, numbers: dict[str, str], names: Collection[str]) -> None:
    for picture in SCREENSHOTS:
        if picture.name not in names:
            continue
        with _visiting(browser, base, picture) as page:
            if picture.username:
                page.goto("/login/start")
                sign_in(page, picture.username)
            page.goto(picture.path.format(**numbers))
            _save(_capture(page), FOLDER / f"{picture.name}.png")
    if FOUR_CHANNELS in names:
        take_four_channels(browser, base, numbers["rated"])


@contextmanager
def _visiting(browser: Browser, base: str, picture: Screenshot) -> Iterator[Page]:
    size = PHONE if picture.is_phone else WIDE
    context = browser.new_context(base_url=base, viewport=size, locale=picture.language)
    speak(context, base, picture.language)
    yield context.new_page()
    context.close()


def _save(png: bytes, path: Path) -> None:
    """Save a page with 256 colours, which halves the file. The default method would turn small icons grey."""
    picture = Image.open(BytesIO(png)).convert("RGB")
    picture.quantize(256, Image.Quantize.MAXCOVERAGE, kmeans=1).save(path, optimize=True)


def scanned(*lines: str) -> bytes:
    """Return the photo of a document with these lines."""
    made, page = BytesIO(), Image.new("RGB", (1000, 640), (226, 219, 203))
    for number, line in enumerate(lines):
        ImageDraw.Draw(page).text((70, 80 + 90 * number), line, fill=(40, 40, 40), font=ImageFont.load_default(48))
    page.save(made, "JPEG")
    return made.getvalue()


def hand_in(people: People, number: str) -> None:
    card = scanned("RESIDENT IDENTITY CARD", "Zhang Xiaolan", "11010519491231002X")
    for document, picture in (("identity-card", card), ("photo", scanned("Photo")), ("ground-proof", scanned("Lease"))):
        sent = {"data": {"document": document}, "files": {"file": (f"{document}.jpg", picture)}}
        people.sign_in("citizen").post(f"/api/v1/cases/{number}/documents", **sent).raise_for_status()


def file_cases(people: People) -> dict[str, str]:
    """Return the numbers of cases, one of each kind."""
    numbers = {name: people.file().json()["number"] for name in ("rated", "open", "correctable")}
    hand_in(people, numbers["open"])
    asked = {"note": "The lease is missing its last page.", "missing": [{"document": "ground-proof"}]}
    people.act("clerk", numbers["correctable"], "request_correction", **asked).raise_for_status()
    about_home = ("registered_address", "current_address", "lived_here_since", "ground", "employer_or_school")
    form = {name: people.example(ITEM)[name] for name in about_home}
    begun = people.sign_in("citizen").post("/api/v1/drafts", json={"item": ITEM, "form": form, "prefill": True})
    numbers["draft"] = begun.raise_for_status().json()["id"]
    people.close(numbers["rated"])
    wait_until("the case can be rated", lambda: people.rate(numbers["rated"]).is_success)
    return numbers


def fill_lists(people: People) -> None:
    """Give the worklist some rows, and this month's statistics some decisions."""
    numbers = [people.file("citizen2", "elderly-card").raise_for_status().json()["number"] for _ in range(12)]
    for number in numbers[6:]:
        people.close(number)


def main() -> None:
    known = [FOUR_CHANNELS, PLATFORM_PAGE.name, *(picture.name for picture in SCREENSHOTS)]
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", default=known, help=f"only these pictures: {', '.join(known)}")
    names = parser.parse_args().names
    if unknown := set(names) - set(known):
        parser.error(f"no such picture: {', '.join(sorted(unknown))}; --help lists them")
    with (
        fresh(Path(os.environ.get("ONEHALL_STATE", "var")) / "pictures", PORT) as platform,
        sync_playwright() as driver,
    ):
        platform.up()
        people = People(platform)
        numbers = file_cases(people)
        fill_lists(people)
        people.leave()
        run_command(platform.environment, "demo", "year")
        browser = driver.chromium.launch(executable_path=CHROMIUM, args=ARGUMENTS)
        take(browser, platform.environment["ONEHALL_BASE_URL"], numbers, names)
        if PLATFORM_PAGE.name in names:
            take_platform_page(browser, platform)
        browser.close()


if __name__ == "__main__":
    main()

"""Operators change the site settings on one page, and pages, the app, documents and authenticators show them."""

from __future__ import annotations

import base64
import io
import json
import re
from collections.abc import AsyncIterator
from html import unescape
from typing import Any

import pyotp
import pytest
from PIL import Image, ImageColor, ImageDraw
from pypdf import PdfReader

from chassis.domain import site_colour
from gateway.branding.authenticator_labels import named_passkey_options, named_totp_offer
from gateway.branding.colours import replacements
from gateway.i18n import CATALOGUES
from gateway.pages.city import logo_rendering
from gateway.web.templates import STATIC
from onehall.contracts.city import Site
from onehall.contracts.errors import NotPermitted
from services.cases.city import site_settings_validation
from tests.support.gateway.city import make_city, named, set_city
from tests.support.gateway.fakes import FakeRpc, make_gateway_client
from tests.support.gateway.results import PRINTED, made
from tests.support.gateway.staff_admin import POSTED, at

HERE, RED, NAME = "/operator/city", "#c8161d", '临江<b>"{{ 1 }}{0}#[政务]'
SITE: Site = {
    "name": named(NAME),
    "colour": RED,
    "phone": "0571-12345",
    "owner": named("临江市人民政府"),
    "icp_number": "浙ICP备12345678号-1",
    "police_number": "浙公网安备 33010202000001号",
    "site_code": "3301000001",
    "links": [{"name": named("找错"), "url": "https://errors.example/?site=1&a=2"}],
    "privacy_contact": named("数据局"),
    "privacy_notice": named("第一段<script>\n\n第二段"),
}


class Scanner:
    async def scan(self, chunks: AsyncIterator[bytes]) -> str | None:
        return "Test-Virus" if b"virus" in b"".join([chunk async for chunk in chunks]) else None


class Operator:
    """An operator's browser, and a `cases` that has the real rules and keeps what they accept in memory."""

    def __init__(self) -> None:
        self.site: Site = {}
        self.revision = 1
        self.pictures: dict[str, str] = {}
        self.rpc, self.gateway = at("operator")
        self.gateway.replace_state(scanner=Scanner())
        self.rpc.answers |= {
            "cases.get_city_source": lambda: {**make_city(self.site), "revision": self.revision},
            "cases.get_city": lambda *_: make_city(self.site),
            "cases.save_site": self._save,
            "cases.get_city_picture": self.pictures.__getitem__,
        }
        self.page = self.gateway.get(HERE).text

    def _save(self, site: Site, _: int, pictures: dict[str, str]) -> int:
        self.site, self.revision = site_settings_validation.cleaned(site), self.revision + 1
        self.pictures |= pictures
        return self.revision

    def send(self, typed: dict[str, str], **files: bytes) -> int:
        """Send the form of the last page, with these changes."""
        found = re.findall(r'<input(?![^>]*checkbox)[^>]* name="([^"]+)"[^>]* value="([^"]*)"', self.page)
        fields = {name: unescape(value) for name, value in found if name != "_seen_at"} | typed
        chosen = {name: (f"{name}.png", content) for name, content in files.items()} or {"logo": ("", b"")}
        response = self.gateway.post(HERE, data=fields, files=chosen, headers=POSTED)
        self.page = self.gateway.get(HERE).text if response.status_code == 303 else response.text
        return response.status_code


def logo(ink: str = RED, width: int = 400, kind: str = "PNG") -> bytes:
    """Return a round emblem on a transparent background. A wide logo has words after it."""
    picture = Image.new("RGBA", (width, 120))
    ImageDraw.Draw(picture).ellipse((10, 10, 109, 109), ink)
    if width > 120:
        ImageDraw.Draw(picture).rectangle((140, 40, width - 10, 80), "black" if ink == RED else ink)
    file = io.BytesIO()
    picture.save(file, kind, lossless=True)
    return file.getvalue()


def test_the_service_decides_who_may_see_and_save_the_settings() -> None:
    rpc, gateway = at("officer")
    rpc.answers["cases.get_city_source"] = NotPermitted("get_city_source")
    assert gateway.get(HERE).status_code == 403
    assert gateway.post(HERE, files={"logo": ("a.png", logo())}, headers=POSTED).status_code == 403


def test_mistakes_lose_nothing_and_one_press_takes_the_nearest_colour() -> None:
    operator = Operator()
    typed = {"name-zh-Hans": NAME, "colour": "#FF0", "link2-zh-Hans": "找错", "link2_url": "javascript:alert(1)"}
    assert operator.send(typed) == 422
    assert (operator.site, re.findall(r'<li><a href="#([^"]+)"', operator.page)) == ({}, ["colour", "link2_url"])
    nearest = re.findall(r'name="use-colour" value="([^"]+)"', operator.page)[0]
    assert operator.send({"use-colour": nearest, "link2_url": "http://errors.example/"}) == 303
    links = [{"name": {"zh-Hans": "找错"}, "url": "http://errors.example/"}]
    assert operator.site == {"name": {"zh-Hans": NAME}, "colour": "#727200", "links": links}


def test_changes_of_another_operator_are_kept_or_shown() -> None:
    operator = Operator()
    operator.site, operator.revision = {"phone": "96000"}, 2
    assert operator.send({"name-zh-Hans": "甲"}) == 303
    assert operator.site == {"name": {"zh-Hans": "甲"}, "phone": "96000"}
    operator.site, operator.revision = {"name": {"zh-Hans": "乙方"}}, 4
    assert operator.send({"name-zh-Hans": "丙方"}) == 412
    assert "乙方" in operator.page
    assert operator.send({}) == 303
    assert operator.site == {"name": {"zh-Hans": "丙方"}}


@pytest.mark.parametrize(
    ("content", "words"),
    [
        (b'<svg xmlns="http://www.w3.org/2000/svg"><script/></svg>', "as a PNG first"),
        (logo() + b"virus", CATALOGUES["en"]("rule.file.virus")),
        (logo()[:200], CATALOGUES["en"]("rule.file.broken")),
        (logo() + bytes(10 * 2**20), CATALOGUES["en"]("rule.file.size", value=10)),
    ],
    ids=["svg", "virus", "broken", "large"],
)
def test_a_logo_is_checked_like_any_upload(content: bytes, words: str) -> None:
    operator = Operator()
    assert operator.send({"name-zh-Hans": "甲"}, logo=content) == 422
    assert (words in unescape(operator.page), operator.site) == (True, {})


@pytest.mark.slow
def test_a_logo_survives_a_mistake_becomes_the_icons_and_can_be_removed() -> None:
    operator = Operator()
    gateway = operator.gateway
    assert operator.send({"site_code": "1"}, logo=logo(kind="WEBP")) == 422
    assert operator.send({"site_code": ""}) == 303
    assert Image.open(io.BytesIO(base64.b64decode(operator.pictures[operator.site["logo"]]))).format == "PNG"
    manifest = gateway.get("/app/manifest/en").json()
    url = next(each["src"] for each in manifest["icons"] if each["purpose"] == "maskable")
    icon = gateway.get(url)
    assert (icon.headers["content-type"], Image.open(io.BytesIO(icon.content)).size) == ("image/png", (192, 192))
    assert "immutable" in icon.headers["cache-control"]
    assert gateway.get(f"{url}0").headers["cache-control"] == "no-cache"
    assert len(operator.rpc.of("cases.get_city_picture")) == 1
    assert operator.send({"remove-logo": "1"}) == 303
    assert (operator.site, gateway.get("/site-pictures/logo.png").status_code) == ({}, 404)


def drawn(task: Any, source: bytes, *arguments: Any) -> Image.Image:
    clean = logo_rendering.clean_logo(io.BytesIO(source))
    return Image.open(io.BytesIO(task(io.BytesIO(clean), "#000080", *arguments))).convert("RGBA")


def redrawn(source: bytes, background: str | None = None, is_turned: bool = False) -> bytes:
    picture = Image.open(io.BytesIO(source))
    if background:
        picture = Image.alpha_composite(Image.new("RGBA", picture.size, background), picture).convert("RGB")
    if is_turned:
        picture = picture.transpose(Image.Transpose.TRANSPOSE)
    file = io.BytesIO()
    picture.save(file, "PNG")
    return file.getvalue()


@pytest.mark.parametrize(
    ("source", "ink", "background", "is_wide"),
    [
        (logo(width=1200), RED, "white", True),
        (logo(width=120), RED, "white", False),
        (redrawn(logo(), is_turned=True), RED, "white", False),
        (logo("black"), "black", "white", True),
        (logo("white"), "white", "#000080", True),
        (logo("gold"), "gold", "#000080", True),
        (redrawn(logo("white"), RED), "white", RED, True),
    ],
    ids=["wide", "square", "tall", "dark", "white", "gold", "banner"],
)
def test_an_emblem_fills_small_places_on_a_background_that_suits_it(
    source: bytes, ink: str, background: str, is_wide: bool
) -> None:
    colours = (ImageColor.getcolor(ink, "RGBA"), ImageColor.getcolor(background, "RGBA"))
    compact = drawn(logo_rendering.compact_logo, source)
    assert compact.size == (120, 120)
    assert (compact.getpixel((60, 20)), compact.getpixel((0, 0))) == colours
    icon = drawn(logo_rendering.logo_icon, source, 100, True)
    assert (icon.getpixel((50, 30)), icon.getpixel((15, 50))) == colours
    whole = drawn(logo_rendering.header_logo, source)
    assert (whole.height, whole.width > 240, whole.getpixel((0, 0))) == (120, is_wide, colours[1])


def test_a_logo_of_words_alone_stays_whole_and_leaves_the_icon_to_the_hall() -> None:
    picture = Image.new("RGBA", (960, 100))
    for left in range(0, 960, 120):
        ImageDraw.Draw(picture).rectangle((left, 0, left + 99, 99), "black")
    file = io.BytesIO()
    picture.save(file, "PNG")
    assert drawn(logo_rendering.compact_logo, file.getvalue()).width > 900
    assert drawn(logo_rendering.logo_icon, file.getvalue(), 64, False).getpixel((2, 32))[:2] < (20, 20)


@pytest.mark.slow
def test_a_preview_shows_the_logo_in_its_places_and_saves_nothing() -> None:
    operator = Operator()
    assert operator.send({"do": "preview", "colour": RED}, logo=logo()) == 200
    places = re.findall(r'oh-logo-place--(\w+)">.*?src="data:image/png;base64,([^"]+)"', operator.page, re.DOTALL)
    widths = {name: Image.open(io.BytesIO(base64.b64decode(png))).width for name, png in places}
    assert widths == {"laptop": 390, "kiosk": 390, "phone": 120, "staff": 120, "icons": 192}
    assert (operator.site, f'height="100%" fill="{RED}"' in operator.page) == ({}, True)
    assert operator.send({}) == 303
    assert set(operator.site) == {"logo", "colour"}


def test_an_error_opens_its_section_and_the_checklist_those_that_it_asks_for() -> None:
    def list_open_sections() -> list[str]:
        return re.findall(r' open>\s*<summary[^\n]*\s*<div[^>]*>\s*<div[^>]* id="site-(\w+)"', operator.page)

    operator = Operator()
    assert list_open_sections() == ["name", "look"]
    operator.page = operator.gateway.get(f"{HERE}?checklist").text
    assert list_open_sections() == ["name", "look", "footer", "privacy"]
    assert operator.send({"link1-zh-Hans": "找错", "link1_url": "nowhere"}) == 422
    assert list_open_sections() == ["name", "look", "footer"]


def test_pages_show_the_settings_as_text_and_not_the_default_name() -> None:
    set_city(SITE)
    gateway = make_gateway_client(FakeRpc())
    for language in CATALOGUES:
        for path in ("/privacy", "/help", "/nothing", "/app/offline", "/kiosk/"):
            page = gateway.get(path, headers={"Accept-Language": language, "Accept": "text/html"}).text
            assert not re.search("OneHall|一厅通办|一廳通辦|<b>|<script>|#0b5d63", page), path
            assert all(each in unescape(page) for each in (NAME, "临江市人民政府", "3301000001", "0571-12345")), path
    page = gateway.get("/privacy").text
    for each in ("beian.miit.gov.cn", "webSearch?code=33010202000001", "?site=1&amp;a=2", "数据局", "第二段"):
        assert each in page


def test_an_environment_variable_wins_and_the_page_says_so() -> None:
    set_city(SITE | {"place_name": named("乙县")})
    _, signed_in = at("operator")
    rpc = signed_in.state.rpc
    rpc.answers["cases.get_city_source"] = {**make_city(), "revision": 1}
    gateway = make_gateway_client(rpc, place_name="甲县", phone="12345")
    gateway.cookies = signed_in.cookies
    page = gateway.get(HERE).text
    assert re.findall("ONEHALL_[A-Z_]+", page) == ["ONEHALL_PLACE_NAME"]
    page = gateway.get("/help").text
    assert ("甲县" in page, "乙县" in page, "0571-12345" in page) == (True, False, True)


def test_the_app_changes_its_name_and_colour_but_stays_the_same_app() -> None:
    gateway = make_gateway_client(FakeRpc())
    before, worker = gateway.get("/app/manifest/en").json(), gateway.get("/app/worker.js").text
    set_city({"name": named(NAME)})
    assert gateway.get("/app/worker.js").text != worker
    set_city(SITE)
    after = gateway.get("/app/manifest/en").json()
    assert {key for key in after if after[key] != before[key]} == {"name", "short_name", "theme_color", "icons"}
    sheet = re.findall(r'rel="stylesheet" href="([^"]+)"', gateway.get("/app/offline").text)[0]
    assert json.dumps(sheet) in gateway.get("/app/worker.js").text
    styles = gateway.get(sheet)
    assert "immutable" in styles.headers["cache-control"]
    assert (RED in styles.text, [old for old in replacements(RED) if old in styles.text]) == (True, [])


def test_every_replaced_colour_is_in_the_style_sheets() -> None:
    styles = "".join(sheet.read_text() for sheet in (STATIC / "build").glob("*.css"))
    assert [old for old in replacements(RED) if old not in styles] == []


def test_the_nearest_colour_passes_also_against_the_focus() -> None:
    steps = ("00", "66", "cc", "ff")
    for colour in (f"#{red}{green}{blue}" for red in steps for green in steps for blue in steps):
        nearest = site_colour.nearest_passing(colour)
        assert (nearest == colour) == site_colour.passes(colour)
        assert site_colour.contrast(nearest, "#ffffff") >= 4.5
        assert site_colour.contrast(nearest, "#ffc94d") >= 3


def test_authenticators_show_the_name_and_keep_their_secrets() -> None:
    set_city({"name": named("临江: A&B/?")})
    secret, translate = pyotp.random_base32(), CATALOGUES["en"]
    offer = named_totp_offer({"uri": pyotp.TOTP(secret).provisioning_uri("wang", issuer_name="OneHall")}, translate)
    issuer = "%E4%B8%B4%E6%B1%9F%EF%BC%9A%20A%26B%2F%3F"
    assert offer["uri"] == f"otpauth://totp/{issuer}:wang?secret={secret}&issuer={issuer}"
    options = named_passkey_options('{"rp": {"id": "hall.example", "name": "OneHall"}}', translate)
    assert json.loads(options) == {"rp": {"id": "hall.example", "name": "临江: A&B/?"}}


@pytest.mark.slow
def test_a_certificate_names_the_platform() -> None:
    set_city(SITE)
    text = PdfReader(io.BytesIO(made(PRINTED))).pages[0].extract_text()
    assert NAME.replace(" ", "") in "".join(text.split())

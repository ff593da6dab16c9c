"""Every channel leads to the site that handles a service, and none offers a form."""

import re
from html import unescape
from urllib.parse import urlencode

import pytest

from onehall.contracts.errors import ItemNotOnline
from services.cases.catalogue.source.compiler import compile_source
from tests.support.gateway import counter, kiosk
from tests.support.gateway.fakes import BASE, FakeRpc, make_gateway_client
from tests.support.gateway.sessions import acting, signed_in

URL = "https://tax.example/proof"
NAME = {"zh-Hans": "电子税务局", "en": "E-tax"}
EN = {"Accept-Language": "en", "Accept": "text/html"}


def tax_item(**site):
    source = {"code": "tax-proof", "name": "开具完税证明", "department": "tax", "region": "511602"}
    source |= {"promised_days": 3, "statutory_days": 9, "external": {"url": URL, "name": NAME} | site}
    source["documents"] = {"form": "完税证明申请表"}
    # a service that was open keeps its form
    return compile_source(source, online=True)[0] | {"online": False}


def links(page):
    return [unescape(url) for url in re.findall(r'href="(https://tax[^"]*)"', page)]


@pytest.mark.parametrize("base", ["", "/app"])
def test_web_and_app_continue_at_the_site_and_name_its_host(base):
    page = make_gateway_client(FakeRpc({"cases.get_item": tax_item()})).get(f"{base}/items/tax-proof", headers=EN).text
    assert links(page) == [URL]
    assert "Continue at E-tax" in page
    assert "(tax.example)" in page
    for promise in ("/apply", "oh-procedure", "cannot apply", "same account", "no blank"):
        assert promise not in page.partition("<main")[2]


def test_the_link_to_a_client_starts_its_login_and_does_not_name_the_person():
    page = signed_in({"cases.get_item": tax_item(client="etax")})[1].get("/items/tax-proof", headers=EN).text
    assert links(page) == [f"{URL}?{urlencode({'iss': BASE})}"]
    assert "same account" in page


def test_an_agent_learns_that_they_arrive_as_themselves():
    page = acting({"cases.get_item": tax_item(client="etax")})[1].get("/items/tax-proof", headers=EN).text
    assert "You arrive there as yourself" in page


@pytest.mark.parametrize(("base", "sign_in"), [("/kiosk", kiosk.signed_in), ("/hall/visit", counter.serving)])
def test_a_shared_device_shows_a_code_and_never_opens_the_site(base, sign_in):
    page = sign_in(**{"cases.get_item": tax_item(client="etax")})[1].get(f"{base}/items/tax-proof", headers=EN).text
    assert links(page) == []
    assert "oh-qr__svg" in page
    assert "(tax.example)" in page
    assert "tax-proof/apply" not in page


def test_an_old_link_to_the_form_leads_to_the_page_of_the_service():
    _, gateway = signed_in({"cases.get_item": tax_item(), "cases.get_start": ItemNotOnline("tax-proof")})
    page = gateway.get("/items/tax-proof/apply", headers=EN).text
    assert "on another site: E-tax" in page
    assert 'href="/items/tax-proof"' in page


def test_a_card_names_the_site_and_a_tile_of_the_kiosk_opens_the_guide():
    answers = {"cases.list_items": {"items": [tax_item()], "total": 1, "next": None}}
    page = make_gateway_client(FakeRpc(answers)).get("/?q=tax", headers=EN).text
    assert "Apply at E-tax" in page
    assert "No online application here" not in page
    assert 'href="/kiosk/items/tax-proof"' in kiosk.signed_in(**answers)[1].get("/kiosk/apply/by-letters?typed=KJ").text


def test_the_name_of_a_site_stays_text():
    item = tax_item(name="<b>税务</b>")
    assert "<b>税务" not in make_gateway_client(FakeRpc({"cases.get_item": item})).get("/items/tax-proof").text

"""The operator's pages of clients. `tests/e2e/test_journeys.py` uses them on a platform."""

import re
from typing import get_args

import pytest

from chassis.domain.responses.clients import ClientKind, ClientStatus
from gateway.i18n import CATALOGUES
from onehall.contracts.errors import IdempotencyKeyReused, InvalidInput, SignInTooOld
from tests.support.gateway.city import named, set_city
from tests.support.gateway.staff_admin import at

PAGE = {"accept": "text/html", "accept-language": "en"}
HERE = "/operator/clients/museum"
CLIENT = {
    "id": "museum",
    "name": "<Museum>",
    "kind": "website",
    "status": "enabled",
    "authentication": "secret",
    "redirect_uris": ["https://museum.example/callback"],
    "post_logout_uris": [],
    "backchannel_logout_uri": None,
    "grants": ["authorization_code"],
    "scopes": ["openid", "profile"],
    "department": None,
    "organisation": None,
    "hall": None,
    "has_registered_itself": False,
    "ends_at": None,
    "last_used_at": None,
    "use_recorded_since": "2026-12-01T00:00:00+00:00",
    "previous_secret_ends_at": None,
    "is_read_only": False,
    "can_rotate": True,
    "can_edit": True,
    "can_enable": False,
    "can_disable": True,
}
WITH_SECRET = {"client": CLIENT, "secret": "the-new-secret"}


def test_only_the_platform_s_own_clients_have_translated_names():
    own = CLIENT | {"id": "kiosk", "name": "自助机", "kind": "platform"}
    _, gateway = at("operator", list_clients={"items": [own, CLIENT | {"id": "app"}], "next": None})
    page = gateway.get("/operator/clients", headers=PAGE).text
    assert ">Hall kiosk</a>" in page
    assert ">&lt;Museum&gt;</a>" in page


def test_a_client_without_a_recorded_use_is_not_called_unused():
    _, gateway = at("operator", list_clients={"items": [CLIENT], "next": None})
    page = gateway.get("/operator/clients", headers=PAGE).text
    assert "No use recorded since" in page
    assert "&lt;Museum&gt;" in page
    assert "https://museum.example/callback" in page


@pytest.mark.parametrize("template", ["website", "app", "kiosk", "system"])
def test_each_template_asks_for_an_owner_and_offers_no_scope_of_the_platform(template):
    page = at("operator")[1].get(f"/operator/clients/new/{template}", headers=PAGE).text
    assert 'name="department"' in page
    assert 'value="cases"' in page
    assert 'value="codes"' not in page
    assert 'value="contacts"' not in page


@pytest.mark.parametrize("region", ["511602", "511602001", "511602001003"])
def test_a_system_may_have_the_hall_of_a_county_or_a_township(region):
    _, gateway = at("operator", add_client=WITH_SECRET)
    set_city(halls=[{"code": "east", "region": region, "name": named("East")}])
    url = "/operator/clients/new/system"
    assert 'value="east"' in gateway.get(url, headers=PAGE).text
    assert gateway.post(url, data={"name": "Permits", "hall": "east"}, headers=PAGE).is_success


@pytest.mark.parametrize("url", ["/operator/clients/new/website", f"{HERE}/rotate", f"{HERE}/replace"])
def test_a_secret_is_in_the_response_and_in_no_cache(url):
    _, gateway = at("operator", add_client=WITH_SECRET, rotate_client_secret=WITH_SECRET)
    response = gateway.post(url, data={"name": "Museum"}, headers=PAGE)
    assert (response.status_code, "CLIENT_SECRET=the-new-secret" in response.text) == (200, True)
    assert "no-store" in response.headers["cache-control"]


@pytest.mark.parametrize("url", ["/operator/clients/new/website", HERE])
def test_a_wrong_uri_is_named_and_stays_in_the_form(url):
    wrong = InvalidInput([{"pointer": "/redirect_uris", "rule": "format", "value": "museum.example"}])
    _, gateway = at("operator", add_client=wrong, change_client=wrong, get_client=CLIENT)
    response = gateway.post(url, data={"name": "Museum", "redirect_uris": " museum.example\r\n\r\n"}, headers=PAGE)
    assert response.status_code == 422
    assert "“museum.example” cannot be used" in response.text
    assert "museum.example</textarea>" in response.text


@pytest.mark.parametrize("change", ["rotate", "replace", "end-previous", "disable"])
def test_a_change_is_confirmed_first_and_not_offered_for_the_platform_s_own(change):
    _, gateway = at("operator", get_client=CLIENT)
    assert f'action="{HERE}/{change}"' in gateway.get(f"{HERE}/{change}", headers=PAGE).text
    own = CLIENT | {"is_read_only": True, "can_rotate": False, "can_edit": False, "can_disable": False}
    _, gateway = at("operator", get_client=own)
    assert gateway.get(f"{HERE}/{change}", headers=PAGE).headers["location"] == HERE
    assert f"{HERE}/" not in gateway.get(HERE, headers=PAGE).text


def test_every_kind_and_status_has_its_words():
    for family, values in (("kind", ClientKind), ("status", ClientStatus)):
        keys = {f"client-{family}.{value}" for value in get_args(values) if value != "enabled"}
        assert keys <= CATALOGUES["en"].keys


def test_an_old_sign_in_is_renewed_before_anything_is_typed():
    _, gateway = at("operator", get_operator=SignInTooOld(), get_client=SignInTooOld())
    for url in ("/operator/clients/new/website", HERE):
        assert "/login" in gateway.get(url, headers=PAGE).headers["location"]


def test_a_reload_sends_the_same_key_and_a_new_page_another():
    rpc, gateway = at("operator", get_client=CLIENT, rotate_client_secret=IdempotencyKeyReused("key"))
    url = f"{HERE}/replace"
    first, second = (re.findall('name="_opener" value="(.*?)"', gateway.get(url, headers=PAGE).text)[0] for _ in "12")
    for opener in (first, first, second):
        assert "We show this only once" in gateway.post(url, data={"_opener": opener}, headers=PAGE).text
    pressed, reloaded, pressed_again = (call[-1]["form_key"] for call in rpc.of("identity.rotate_client_secret"))
    assert pressed == reloaded != pressed_again


def test_a_form_without_its_hidden_field_also_works_only_once():
    rpc, gateway = at("operator", get_client=CLIENT, rotate_client_secret=IdempotencyKeyReused("key"))
    for _ in range(2):
        gateway.post(f"{HERE}/replace", headers=PAGE)
    pressed, reloaded = (call[-1]["form_key"] for call in rpc.of("identity.rotate_client_secret"))
    assert pressed
    assert pressed == reloaded


def test_reloading_a_new_client_leads_to_it():
    _, gateway = at("operator", add_client=IdempotencyKeyReused("key"))
    page = gateway.post("/operator/clients/new/website", data={"id": "museum"}, headers=PAGE).text
    assert ("That has changed nothing" in page, f'href="{HERE}"' in page) == (True, True)


def test_a_system_of_a_closed_department_moves_to_an_open_one():
    system = CLIENT | {"grants": ["client_credentials"], "department": "old"}
    rpc, gateway = at("operator", get_client=system, move_client=None)
    set_city(departments=[{"code": code, "name": named(code), "closed": code != "new"} for code in ("old", "new", "x")])
    assert 'value="old" selected' in gateway.get(HERE, headers=PAGE).text
    refused = gateway.post(f"{HERE}/move", data={"department": "x", "hall": "civic-centre"}, headers=PAGE)
    assert (refused.status_code, 'value="civic-centre" selected' in refused.text) == (422, True)
    assert gateway.post(f"{HERE}/move", data={"department": "new"}, headers=PAGE).status_code == 303
    assert rpc.of("identity.move_client") == [("s-1", "museum", "new", None)]

"""What 浙里办 (Zheliban) may respond, and what follows. For its newer interface, the tests use the fake server of local
platforms."""

from __future__ import annotations

import asyncio
import hashlib
from datetime import timedelta
from typing import Any
from urllib.parse import parse_qs, parse_qsl, urlsplit

import httpx2
import pytest
from pydantic import SecretStr

from cli.local.fakes import zheliban
from cli.local.fakes.external_logins import Request, Response
from onehall.contracts.id_numbers import with_check_digit
from services.identity import demo_external_logins as demo
from services.identity.authentication.upstreams.base import (
    CodeRefused,
    NotAMember,
    NotSignedIn,
    RefusesUs,
    SignIn,
    Slow,
    Unavailable,
    Unreadable,
)
from services.identity.authentication.upstreams.providers.zheliban import Zheliban, ZhelibanOptions
from services.identity.authentication.upstreams.providers.zheliban_servicecode import Servicecode, ServicecodeOptions
from tests.support.fakes.external_login_transport import transport_of
from tests.support.identity.zheliban import NOW

SIGN_IN = SignIn("5" * 64, "https://hall.example/login/from/zheliban", "a" * 64, "b" * 64)
ID_NUMBER = "11010519491231002X"
WANG = {"userName": "王小明", "idType": "ID_CARD", "idNo": ID_NUMBER, "phone": "13800000000"}


class Province:
    """浙里办 with one person, and this platform as its client."""

    def __init__(self, about: dict[str, Any] = WANG, **options: Any) -> None:
        self.server = zheliban.Zheliban(SIGN_IN.callback, {"u-1": about}, NOW.timestamp)
        self.requests: list[Request] = []
        given = {
            "app_id": demo.APP_ID,
            "access_key": demo.ACCESS_KEY,
            "secret_key": SecretStr(demo.SECRET_KEY),
            "are_numbers_checked": True,
            "are_addresses_checked": True,
        }
        self.http = httpx2.AsyncClient(transport=transport_of(self.answer))
        self.clock = NOW
        self.upstream = Zheliban(ZhelibanOptions(**given | options), self.http, lambda: self.clock)

    def answer(self, request: Request) -> Response:
        self.requests.append(request)
        return self.server.answer(request)

    def person(self, ticket: str | None = None) -> Any:
        return asyncio.run(self.upstream.person_of(SIGN_IN, {"ticketId": ticket or self.server.ticket("u-1")}))


def test_sign_in_flow_returns_the_person():
    province = Province()
    url = urlsplit(asyncio.run(province.upstream.login_url(SIGN_IN)))
    assert (url.netloc, url.path) == ("portal.zjzwfw.gov.cn", "/uc/sso/login")
    query = dict(parse_qsl(url.query)) | {"as": "u-1"}
    back = urlsplit(province.server.answer(Request("GET", url.path, query, {})).headers["Location"])
    callback_params = dict(parse_qsl(back.query))
    assert SIGN_IN.state in callback_params.values()

    person = asyncio.run(province.upstream.person_of(SIGN_IN, callback_params))
    assert (person.subject, person.name, person.document) == ("u-1", "王小明", ("id_number", ID_NUMBER))
    assert person.phone == "13800000000"
    assert not person.has_shown_face
    assert len(province.requests) == 2


@pytest.mark.parametrize(
    ("kind", "number", "document"),
    [
        ("GANG_AO_TAI_RESIDENCE_CART", with_check_digit("81000019900101001"), "id_number"),
        ("MAINLAND_TRAVEL_PERMIT_FOR_HONGKONG_AND_MACAO_RESIDENTS", "H12345678", "home_return_permit"),
        ("MAINLAND_TRAVEL_PERMIT_FOR_HONGKONG_AND_MACAO_RESIDENTS", "HA1234567", "home_return_permit_foreigner"),
        ("MAINLAND_TRAVEL_PERMIT_FOR_TAIWAN_RESIDENTS", "12345678", "taiwan_permit"),
        # nobody knows which country has issued this one
        ("FOREIGN_PASSPORT", "C01X00T47", None),
        ("ID_CARD", "1101**********002X", None),
        ("ID_CARD", None, None),
    ],
)
def test_documents_are_those_of_this_platform(kind, number, document):
    person = Province(WANG | {"idType": kind, "idNo": number}).person()
    assert person.document == ((document, number) if document else None)


def test_names_and_numbers_that_nobody_has_checked_are_left_out():
    person = Province(are_numbers_checked=False).person()
    assert (person.subject, person.name, person.document) == ("u-1", "", None)


def test_a_ticket_works_once_and_is_sent_once():
    province = Province()
    ticket = province.server.ticket("u-1")
    province.person(ticket)
    with pytest.raises(CodeRefused):
        province.person(ticket)
    assert len(province.requests) == 3


@pytest.mark.parametrize(
    ("options", "seconds", "reason"),
    [
        ({"secret_key": SecretStr("wrong")}, 0, "secret"),
        ({"access_key": "wrong"}, 0, "secret"),
        ({}, 95, "clock"),
        ({"api": "https://ibcdsg.zj.gov.cn:8443/restapi/prod/another"}, 0, "component-not-granted"),
    ],
)
def test_an_operator_learns_why_the_province_refuses_us(options, seconds, reason):
    province = Province(**options)
    province.clock += timedelta(seconds=seconds)
    for call in (province.upstream.health_check, lambda: province.upstream.person_of(SIGN_IN, {"ticketId": "t"})):
        with pytest.raises(RefusesUs) as raised:
            asyncio.run(call())
        assert raised.value.reason == reason


def test_clocks_may_differ_by_a_minute():
    province = Province()
    province.clock -= timedelta(seconds=85)
    asyncio.run(province.upstream.health_check())
    assert province.person().subject == "u-1"


@pytest.mark.parametrize(
    ("response", "error"),
    [
        (httpx2.ConnectError("13800000000"), Unavailable),
        (httpx2.ReadTimeout("13800000000"), Slow),
        (httpx2.Response(503), Unavailable),
        (httpx2.Response(429, json={}), Unavailable),
        (httpx2.Response(200, text="<html>"), Unreadable),
        (httpx2.Response(200, json={"success": True, "data": None}), Unreadable),
        (httpx2.Response(200, json={"success": True, "data": {"accessToken": ""}}), Unreadable),
        (httpx2.Response(200, json={"success": False, "errorCode": "C-USER-SSO-TICKET-INVALID"}), CodeRefused),
        (httpx2.Response(200, json={"success": False, "errorCode": "C-USER-SSO-USER-EMPTY"}), NotAMember),
        (httpx2.Response(200, json={"success": False, "errorCode": "王小明 13800000000"}), RefusesUs),
    ],
    ids=str,
)
def test_each_failure_has_its_error_and_leaks_no_personal_data(response, error):
    requests = []

    def refuse(request: httpx2.Request) -> httpx2.Response:
        requests.append(request)
        if isinstance(response, Exception):
            raise response
        return response

    province = Province()
    province.http._transport = httpx2.MockTransport(refuse)
    with pytest.raises(error) as raised:
        province.person("t")
    assert "1380" not in str(raised.value)
    assert len(requests) == 1


@pytest.mark.parametrize(
    ("data", "error"),
    [
        ({"userType": "LEGAL_PERSON", "personInfo": None}, NotAMember),
        ({"userType": "PERSON", "personInfo": None}, Unreadable),
        ({"userType": "PERSON", "personInfo": WANG | {"userId": " "}}, Unreadable),
    ],
    ids=str,
)
def test_only_a_person_with_an_id_is_signed_in(data, error):
    payload = iter([{"accessToken": "a"}, data])
    province = Province()
    province.http._transport = httpx2.MockTransport(
        lambda _: httpx2.Response(200, json={"success": True, "data": next(payload)})
    )
    with pytest.raises(error):
        province.person("t")


# The older interface


class LegacyInterface:
    """The older interface. `person` is who signs in, and `results` has the result of a method that fails."""

    def __init__(self, **person: Any) -> None:
        self.person = {
            "userid": "u-1",
            "authlevel": "2",
            "username": "王小明",
            "idtype": 1,
            "idnum": ID_NUMBER,
        } | person
        self.results: dict[str, Any] = {}
        self.requests: list[dict[str, str]] = []
        options = ServicecodeOptions(service_code="hall", service_password=SecretStr("pwd"))
        http = httpx2.AsyncClient(transport=httpx2.MockTransport(self.answer))
        self.upstream = Servicecode(options, http, lambda: NOW)

    def answer(self, request: httpx2.Request) -> httpx2.Response:
        form = {name: value for name, (value,) in parse_qs(request.content.decode()).items()}
        method = request.url.params["method"]
        self.requests.append(form | {"method": method})
        payload = self.person if method == "getUserInfo" else {"token": "t-commonToken"}
        return httpx2.Response(200, json={"result": self.results.get(method, "0"), "errmsg": "王小明"} | payload)

    def sign_in(self) -> Any:
        return asyncio.run(self.upstream.person_of(SIGN_IN, {"ticket": "8-ticket", "sp": SIGN_IN.state}))


def test_a_service_code_works_as_well():
    older = LegacyInterface()
    assert f"goto={SIGN_IN.state}" in asyncio.run(older.upstream.login_url(SIGN_IN))
    person = older.sign_in()
    assert (person.subject, person.name, person.document) == ("u-1", "王小明", ("id_number", ID_NUMBER))
    first, second = older.requests
    # the time there is that of China
    assert first["time"] == "20260302170000"
    assert first["sign"] == hashlib.md5(b"hallpwd20260302170000", usedforsecurity=False).hexdigest()
    assert (first["st"], second["token"]) == ("8-ticket", "t-commonToken")


@pytest.mark.parametrize(("level", "is_checked"), [("1", False), (1, False), (None, False), ("2", True), (3, True)])
def test_a_name_counts_from_the_second_level(level, is_checked):
    person = LegacyInterface(authlevel=level).sign_in()
    assert (bool(person.name), bool(person.document)) == (is_checked, is_checked)


@pytest.mark.parametrize(
    ("result", "error"), [("6001", CodeRefused), (6002, CodeRefused), ("6099", RefusesUs), (None, RefusesUs)]
)
def test_the_older_interface_has_results_of_its_own(result, error):
    older = LegacyInterface()
    older.results["ticketValidation"] = result
    with pytest.raises(error) as raised:
        older.sign_in()
    assert "王" not in str(raised.value)
    assert len(older.requests) == 1


def test_callback_without_a_ticket_makes_no_request():
    for upstream in (Province().upstream, LegacyInterface().upstream):
        with pytest.raises(NotSignedIn):
            asyncio.run(upstream.person_of(SIGN_IN, {"sp": SIGN_IN.state}))

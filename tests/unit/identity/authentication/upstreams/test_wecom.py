"""What 企业微信 (WeCom) may respond, and what follows. The tests use the fake server of local platforms."""

from __future__ import annotations

import asyncio
from dataclasses import replace
from datetime import timedelta
from urllib.parse import parse_qsl, urlsplit

import httpx2
import pytest
from pydantic import SecretStr

from cli.local.fakes import wecom
from cli.local.fakes.wecom import Colleague
from services.identity import demo_external_logins as demo
from services.identity.authentication.upstreams.base import (
    CodeRefused,
    Declined,
    NotAMember,
    RefusesUs,
    SignIn,
    Slow,
    Unavailable,
    Unreadable,
)
from tests.support.identity.wecom import SIGN_IN, Office


def test_somebody_of_the_office_comes_back_with_their_departments():
    office = Office()
    assert office.come_back("wang")["state"] == SIGN_IN.state
    person = office.person()
    assert (person.subject, person.name, person.groups) == ("wang", "王芳", ("1", "3"))
    assert person.document is None
    office.person("li")
    assert office.asked["gettoken"] == 1, "the token is kept"


def test_inside_its_own_app_nobody_scans_a_code():
    office = Office()
    inside = replace(SIGN_IN, agent="mozilla/5.0 (linux; android 14) wxwork/4.1.30 micromessenger/7.0.1")
    url = urlsplit(asyncio.run(office.upstream.login_url(inside)))
    assert (url.netloc, url.path) == ("open.weixin.qq.com", "/connect/oauth2/authorize")
    params = dict(parse_qsl(url.query))
    assert (params["redirect_uri"], params["state"]) == (SIGN_IN.callback, SIGN_IN.state)


def test_the_list_has_everybody_once_with_all_departments():
    assert Office().staff() == {"wang": ("1", "3"), "li": ("2",)}
    many = Office({f"p{number}": Colleague("某", (1, 2)) for number in range(7_000)})
    found = many.staff()
    assert len(found) == 7_000
    assert set(found.values()) == {("1", "2")}
    assert many.asked["user/list_id"] == 2


def test_nobody_of_another_office_comes_in():
    office = Office()
    for chosen in (wecom.GUEST, "ww0000000000000002/wang"):
        with pytest.raises(NotAMember):
            office.person(chosen)
    assert office.asked["user/get"] == 0


def test_declined_sign_in_makes_no_request():
    office = Office()
    assert set(office.come_back("")) == {"state"}
    with pytest.raises(Declined):
        office.person("")
    with pytest.raises(CodeRefused):
        asyncio.run(office.upstream.person_of(SignIn("", SIGN_IN.callback, "", ""), {}))
    assert not office.asked


@pytest.mark.parametrize(
    ("errcode", "error", "reason"),
    [("40029", CodeRefused, "40029"), ("-1", Unavailable, "busy"), ("60020", RefusesUs, "address")],
)
def test_each_sign_in_error_code_maps_to_its_error(errcode, error, reason):
    office = Office()
    with pytest.raises(error) as raised:
        office.person(errcode)
    assert raised.value.reason == reason
    assert office.asked["auth/getuserinfo"] == 1


@pytest.mark.parametrize("option", ["secret", "contacts_secret", "corp_id"])
def test_an_operator_learns_that_a_secret_is_wrong(option):
    office = Office(**{option: "wrong" if option == "corp_id" else SecretStr("wrong")})
    with pytest.raises(RefusesUs) as raised:
        asyncio.run(office.upstream.health_check())
    assert raised.value.reason == "secret"
    asyncio.run(Office().upstream.health_check())


def test_secrets_that_were_mixed_up_are_noticed():
    office = Office(contacts_secret=SecretStr(demo.SECRET))
    with pytest.raises(RefusesUs) as raised:
        asyncio.run(office.upstream.health_check())
    assert raised.value.reason == "48002"


def test_invalidated_token_is_replaced_but_the_code_is_not_retried():
    office = Office()
    office.person()
    office.staff()
    office.server._tokens.clear()
    with pytest.raises(CodeRefused):
        office.person()
    assert office.asked["auth/getuserinfo"] == 2
    with pytest.raises(Unavailable):
        office.staff()
    assert office.person().subject == "wang"
    assert office.staff()


def test_tokens_are_refreshed_before_they_expire():
    office = Office()
    office.person()
    office.clock += timedelta(minutes=116)
    assert office.person().subject == "wang"
    assert office.asked["gettoken"] == 2


@pytest.mark.parametrize(
    ("response", "error"),
    [
        (httpx2.ConnectError("wang"), Unavailable),
        (httpx2.ReadTimeout("wang"), Slow),
        (httpx2.Response(502), Unavailable),
        (httpx2.Response(404, json={}), RefusesUs),
        (httpx2.Response(200, text="<html>"), Unreadable),
        (httpx2.Response(200, json={"errcode": "wang"}), Unreadable),
        (httpx2.Response(200, json={"errcode": 0}), Unreadable),
    ],
    ids=str,
)
def test_failed_or_malformed_list_response_raises_an_error(response, error):
    def refuse(request: httpx2.Request) -> httpx2.Response:
        if isinstance(response, Exception):
            raise response
        return response

    office = Office()
    office.staff()
    office.http._transport = httpx2.MockTransport(refuse)
    with pytest.raises(error) as raised:
        office.staff()
    assert "wang" not in str(raised.value)


@pytest.mark.parametrize(
    "payload",
    [
        {"dept_user": None},
        {"dept_user": [{"department": 1}]},
        {"dept_user": ["wang"]},
        {"dept_user": [], "next_cursor": "again"},
    ],
    ids=str,
)
def test_incomplete_list_raises_an_error(payload):
    office = Office()
    office.answers["user/list_id"] = {"errcode": 0} | payload
    with pytest.raises(Unreadable):
        office.staff()


def test_who_is_disabled_there_belongs_to_no_department_and_cannot_sign_in():
    office = Office()
    office.server.people["li"] = replace(office.server.people["li"], is_disabled=True)
    assert office.staff("wang", "li", "gone") == {"wang": ("1", "3"), "li": ()}
    with pytest.raises(NotAMember):
        office.person("li")


def test_disabled_users_are_found_with_one_request_per_department():
    office = Office({f"p{number}": Colleague("某", (number % 3,), is_disabled=number < 3) for number in range(300)})
    found = office.staff(*office.server.people)
    assert [subject for subject, groups in found.items() if not groups] == ["p0", "p1", "p2"]
    assert (office.asked["user/list"], office.asked["user/get"]) == (3, 0)
    office.staff()
    assert office.asked["user/list"] == 3, "nobody there has signed in here"


def test_people_of_a_department_that_the_application_may_not_see_are_asked_for_one_by_one():
    office = Office()
    office.server.people["li"] = replace(office.server.people["li"], is_disabled=True)
    office.answers["user/list"] = {"errcode": 60011, "errmsg": "no privilege"}
    assert office.staff("wang", "li") == {"wang": ("1", "3"), "li": ()}
    office.answers["user/get"] = {"errcode": 60011, "errmsg": "no privilege"}
    assert office.staff("wang", "li") == {"wang": ("1", "3"), "li": ("2",)}
    office.answers["user/list"] = {"errcode": 45009, "errmsg": "api freq out of limit"}
    with pytest.raises(Unavailable):
        office.staff("wang")


def test_the_last_page_may_have_no_cursor():
    office = Office()
    office.answers["user/list_id"] = {"errcode": 0, "dept_user": [{"userid": "wang", "department": 1}]}
    assert office.staff() == {"wang": ("1",)}

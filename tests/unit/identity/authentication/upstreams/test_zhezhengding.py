"""What 浙政钉 (Zhezhengding) may respond, and what follows. The fake responds as its documentation says."""

from __future__ import annotations

import asyncio
from typing import Any
from urllib.parse import parse_qsl, urlsplit

import httpx2
import pytest

from services.identity.authentication.upstreams.base import (
    CodeRefused,
    NotAMember,
    RefusesUs,
    Unavailable,
    Unreadable,
    UpstreamError,
)
from tests.support.identity.zhezhengding import SIGN_IN, Platform


def test_somebody_of_an_office_comes_back_with_their_organisations():
    platform = Platform()
    url = urlsplit(asyncio.run(platform.upstream.login_url(SIGN_IN)))
    params = dict(parse_qsl(url.query))
    assert (url.netloc, url.path) == ("login-pro.ding.zj.gov.cn", "/oauth2/auth.htm")
    assert (params["redirect_uri"], params["state"]) == (SIGN_IN.callback, SIGN_IN.state)
    person = platform.person()
    assert (person.subject, person.name, person.groups) == ("GE_1", "王芳", ("GO_1", "GO_2"))
    platform.person()
    assert platform.asked["gettoken.json"] == 1


def test_the_list_has_everybody_of_these_organisations():
    platform = Platform()
    assert platform.staff() == {"GE_1": ("GO_1", "GO_2"), "GE_2": ("GO_1",)}
    platform.organizations["GO_1"] = [f"GE_{number}" for number in range(250)]
    assert len(platform.staff()) == 250


@pytest.mark.parametrize(
    ("payload", "error"),
    [
        ({"success": True, "data": [], "totalSize": 2}, Unreadable),
        ({"success": True, "data": None}, Unreadable),
        ({"success": True, "data": [{}], "totalSize": 1}, Unreadable),
        ({"success": False, "responseCode": "403"}, RefusesUs),
        (httpx2.Response(500), Unavailable),
    ],
    ids=str,
)
def test_incomplete_or_failed_list_raises_an_error(payload, error):
    platform = Platform()
    platform.answers["pageOrganizationEmployeePositions"] = payload
    with pytest.raises(error):
        platform.staff()


def test_a_list_that_changes_while_it_is_read_is_not_used():
    platform = Platform()
    platform.organizations["GO_1"] = [f"GE_{number}" for number in range(250)]
    whole = platform._content_for

    def leave(name: str, sent: dict[str, str]) -> dict[str, Any]:
        payload = whole(name, sent)
        # the first person leaves after the first page, so everybody behind them moves up, and one is on no page
        platform.organizations["GO_1"] = platform.organizations["GO_1"][1:]
        return payload

    platform._content_for = leave
    with pytest.raises(UpstreamError):
        platform.staff()


@pytest.mark.parametrize(
    ("payload", "error", "reason"),
    [
        ({"success": False, "responseCode": "240111", "responseMessage": "王芳"}, CodeRefused, "240111"),
        ({"success": False, "responseCode": "240133"}, CodeRefused, "240133"),
        ({"success": False, "responseCode": "王芳"}, RefusesUs, "unknown"),
        ({"success": True, "data": {"accountId": 1}}, NotAMember, "no-employee-code"),
        ({"success": True, "data": None}, Unreadable, "data"),
    ],
    ids=str,
)
def test_each_failure_has_its_error_and_the_code_is_not_retried(payload, error, reason):
    platform = Platform()
    platform.answers["getuserinfo_bycode.json"] = payload
    with pytest.raises(error) as raised:
        platform.person()
    assert raised.value.reason == reason
    assert platform.asked["getuserinfo_bycode.json"] == 1


def test_an_operator_learns_that_the_secret_is_wrong():
    with pytest.raises(RefusesUs) as raised:
        asyncio.run(Platform("wrong").upstream.health_check())
    assert raised.value.reason == "secret"
    asyncio.run(Platform().upstream.health_check())


def test_a_token_that_ended_early_is_replaced():
    platform = Platform()
    platform.person()
    platform.answers["getuserinfo_bycode.json"] = {"success": False, "responseCode": "240133"}
    with pytest.raises(CodeRefused):
        platform.person()
    del platform.answers["getuserinfo_bycode.json"]
    platform.person()
    assert platform.asked["gettoken.json"] == 2


def test_callback_without_a_code_makes_no_request():
    platform = Platform()
    with pytest.raises(CodeRefused):
        asyncio.run(platform.upstream.person_of(SIGN_IN, {"state": SIGN_IN.state}))
    assert not platform.asked

"""The page that sets up an authenticator app keeps its key, in the settings and during a sign-in of staff."""

from __future__ import annotations

from itertools import count
from typing import Any

import pytest

from gateway.i18n import CATALOGUES
from onehall.contracts.errors import InvalidInput
from tests.support.gateway.fakes import BASE, FakeRpc, GatewayClient, make_gateway_client, web_session

FORM = {"origin": BASE, "accept": "text/html"}
WRONG = InvalidInput([{"pointer": "/code", "rule": "code", "value": None}])
EXPIRED = CATALOGUES["zh-Hans"]("factor.app-expired")

pytestmark = pytest.mark.parametrize("path", ["/account/security/app", "/login/second/set-up"])


def open_gateway(result: Any) -> GatewayClient:
    """Return a browser for which every first code of an app has this result."""
    numbers = count(1)

    def offer(_: str, earlier: str | None = None) -> dict[str, str]:
        sealed = earlier if earlier and earlier != "expired" else str(next(numbers))
        return {"secret": f"KEY{sealed}", "uri": "otpauth://totp/a:b", "qr": "", "sealed": sealed}

    answers = {
        "identity.get_web_session": web_session(),
        "identity.begin_totp": offer,
        "identity.begin_required_factor": offer,
        "identity.finish_totp": result,
        "identity.finish_required_factor": result,
    }
    gateway = make_gateway_client(FakeRpc(answers))
    gateway.cookies.set("onehall_web", "w-1")
    return gateway


def test_the_key_stays_after_a_wrong_code_a_reload_and_a_change_of_language(path: str) -> None:
    gateway = open_gateway(WRONG)
    assert "KEY1" in gateway.get(path).text
    refused = gateway.post(path, data={"sealed": "1", "code": "000000"}, headers=FORM)
    assert (refused.status_code, "KEY1" in refused.text, EXPIRED in refused.text) == (422, True, False)
    assert "KEY1" in gateway.get(path).text
    assert "KEY1" in gateway.get(f"{path}?lang=en").text


def test_an_expired_key_is_replaced_and_the_page_says_so(path: str) -> None:
    refused = open_gateway(WRONG).post(path, data={"sealed": "expired", "code": "000000"}, headers=FORM)
    assert ("KEY1" in refused.text, EXPIRED in refused.text) == (True, True)


def test_a_key_in_use_is_not_shown_again(path: str) -> None:
    session = {"recovery_codes": ["a"], "session": "s-1", "max_age": 60}
    gateway = open_gateway(session if path.startswith("/login") else ["a"])
    gateway.get(path)
    assert gateway.post(path, data={"sealed": "1", "code": "123456"}, headers=FORM).status_code == 200
    gateway.cookies.set("onehall_web", "w-1")
    assert "KEY2" in gateway.get(path).text

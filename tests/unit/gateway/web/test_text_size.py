"""Larger text can be chosen on any page. The choice is saved for the person, or in the browser if nobody is signed
in."""

from __future__ import annotations

from typing import Any

import pytest

from onehall.contracts.errors import ServiceUnavailable
from tests.support.gateway.fakes import FakeRpc, GatewayClient, make_gateway_client, web_session

IS_LARGE = 'class="govuk-template oh-large"'
LARGER, USUAL = "?text-size=large", "?text-size=usual"


def visiting(**session: Any) -> tuple[GatewayClient, FakeRpc]:
    rpc = FakeRpc({"identity.get_web_session": web_session() | session, "identity.choose_text_size": None})
    gateway = make_gateway_client(rpc)
    gateway.cookies.set("onehall_web", "secret")
    return gateway, rpc


def test_choice_is_kept_in_the_browser_when_nobody_is_signed_in() -> None:
    gateway = make_gateway_client(FakeRpc())
    page = gateway.get("/verify").text
    assert IS_LARGE not in page
    assert f'href="{LARGER}"' in page
    assert f'href="{USUAL}"' in gateway.get(f"/verify{LARGER}").text
    assert IS_LARGE in gateway.get("/help").text
    gateway.get(f"/verify{USUAL}")
    assert IS_LARGE not in gateway.get("/help").text


def test_choice_is_saved_to_the_account_once() -> None:
    gateway, rpc = visiting()
    assert IS_LARGE in gateway.get(f"/account/{LARGER}").text
    assert rpc.of("identity.choose_text_size") == [(True,)]
    rpc.answers["identity.get_web_session"] |= {"large_text": True}
    gateway.get("/account/")
    assert rpc.of("identity.choose_text_size") == [(True,)]


def test_the_last_choice_counts_whichever_gateway_has_saved_the_one_before() -> None:
    first, rpc = visiting(large_text=False)
    second = make_gateway_client(rpc)

    def is_large(gateway: GatewayClient, other: GatewayClient, choice: str = "") -> bool:
        """Open a page in the browser whose last page came from the `other` gateway."""
        gateway.cookies = other.cookies
        return IS_LARGE in gateway.get(f"/account/{choice}").text

    assert not is_large(second, first)
    assert is_large(first, second, LARGER)
    rpc.answers["identity.get_web_session"] |= {"large_text": True}
    assert is_large(first, first)
    assert not is_large(second, first, USUAL)
    assert not is_large(first, second), "though this gateway still knows the choice before"
    assert rpc.of("identity.choose_text_size") == [(True,), (False,)]


def test_a_choice_that_could_not_be_saved_is_saved_by_the_next_page() -> None:
    gateway, rpc = visiting(large_text=False)
    rpc.answers["identity.choose_text_size"] = ServiceUnavailable("identity")
    gateway.get(f"/account/{LARGER}")
    rpc.answers["identity.choose_text_size"] = None
    rpc.calls.clear()
    for _ in range(2):
        assert IS_LARGE in gateway.get("/account/").text
    assert rpc.of("identity.choose_text_size") == [(True,)]


def test_the_persons_choice_counts_in_every_browser() -> None:
    gateway, _ = visiting(large_text=True)
    gateway.cookies.set("onehall_text_size", "usual")
    assert IS_LARGE in gateway.get("/account/").text
    gateway, rpc = visiting(large_text=False)
    gateway.cookies.set("onehall_text_size", "large")
    assert IS_LARGE not in gateway.get("/account/").text
    assert rpc.of("identity.choose_text_size") == []


def test_what_was_chosen_before_the_sign_in_is_saved_after_it() -> None:
    gateway, rpc = visiting(large_text=None)
    gateway.cookies.set("onehall_text_size", "large")
    assert IS_LARGE in gateway.get("/account/").text
    assert rpc.of("identity.choose_text_size") == [(True,)]


def test_fresh_choice_before_sign_in_overrides_the_account() -> None:
    gateway, rpc = visiting(large_text=False)
    gateway.cookies.delete("onehall_web")
    gateway.get(f"/verify{LARGER}")
    gateway.cookies.set("onehall_web", "secret")
    assert IS_LARGE in gateway.get("/account/").text
    assert rpc.of("identity.choose_text_size") == [(True,)]
    assert "onehall_chosen_text_size" not in gateway.cookies


@pytest.mark.parametrize("site", ["cross-site", "same-site"])
def test_cross_site_link_does_not_save_the_text_size(site: str) -> None:
    gateway, rpc = visiting()
    gateway.get(f"/account/{LARGER}", headers={"sec-fetch-site": site})
    assert rpc.of("identity.choose_text_size") == []


def test_page_renders_even_if_saving_fails() -> None:
    gateway, rpc = visiting()
    rpc.answers["identity.choose_text_size"] = ServiceUnavailable("identity")
    assert IS_LARGE in gateway.get(f"/account/{LARGER}").text


def test_choice_survives_a_redirect() -> None:
    gateway = make_gateway_client(FakeRpc())
    assert gateway.get(f"/account/{LARGER}").status_code == 303
    assert IS_LARGE in gateway.get("/help").text


def test_what_was_typed_comes_back_with_larger_text() -> None:
    gateway = make_gateway_client(FakeRpc())
    gateway.cookies.set("onehall_registration", "s")
    shown = gateway.get("/register/details").text
    assert f'formaction="{LARGER}&amp;unsent=back"' in shown
    typed = {"name": "Ayşe", "id_number": "A1", "_sent_to": "/register/details"}
    page = gateway.post(f"/register/details{LARGER}&unsent=back", data=typed).text
    assert IS_LARGE in page
    assert 'value="Ayşe"' in page


def test_a_kiosk_has_its_own_size() -> None:
    gateway = make_gateway_client(FakeRpc())
    assert "oh-large" not in gateway.get(f"/kiosk/{LARGER}").text

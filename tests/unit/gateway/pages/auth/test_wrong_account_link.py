"""Relatives share a device. A link in somebody's mail opens a page that says who is signed in, and lets the other
person sign in."""

from __future__ import annotations

import re
from html import unescape

import pytest

from gateway.rpc.calls import InternalError
from onehall.contracts.errors import NotFound, NotPermitted
from tests.support.gateway.fakes import FakeRpc, make_gateway_client, web_session
from tests.support.gateway.sessions import acting_for, signed_in

PAGE = {"Accept": "text/html", "Accept-Language": "en"}
SIGN_IN = re.compile(r'href="(/[\w/]*login[^"]*)"[^>]*>Sign in with another account')


def offered(text: str) -> str | None:
    found = SIGN_IN.search(text)
    return unescape(found[1]) if found else None


@pytest.mark.parametrize(
    ("address", "call"),
    [
        ("/cases/OH-7", "cases.get_case_file"),
        ("/messages/abcd-efgh", "rating.get_message"),
        ("/drafts/5e8f3a52-57f5-4cf5-a0d8-8f7e0f0bb2d1", "cases.get_draft"),
        ("/documents/f-1", "cases.get_attachment"),
    ],
)
def test_a_hidden_page_leads_whoever_may_see_it_to_sign_in(address: str, call: str) -> None:
    rpc, gateway = signed_in({call: NotFound("draft" if "draft" in address else "case", "x")})
    page = gateway.get(address, headers=PAGE)
    assert page.status_code == 404
    assert f"You are signed in as {web_session()['name']}." in page.text
    assert offered(page.text) == f"/login/start?next={address.replace('/', '%2F')}&fresh=true"
    assert len(rpc.of("identity.get_web_session")) == 1


@pytest.mark.parametrize("link", ["/cases/OH-7", "/drafts/7a0f9a52-6f0a-4d0b-9d3e-0e5d3c1b2a11/check"])
def test_a_guardian_of_many_wards_opens_the_link_in_a_mail(link: str) -> None:
    child = {"id": "m-7", "kind": "acts", "name": "李华", "item": None, "number": None, "account": "principal"}
    newer = [child | {"id": f"n-{n}", "account": f"ward-{n}"} for n in range(11)]

    def find_owner(kind, key, companies, mandates):
        return {"account": mandates["m-7"]["account"], "mandate": "m-7"}

    answers = {
        "identity.get_web_session": web_session() | {"family": [*newer, child]},
        "cases.get_case_file": NotFound("case", "OH-7"),
        "cases.get_draft": NotFound("draft", "x"),
        "cases.get_link_owner": find_owner,
        "identity.get_acting": acting_for(),
    }
    rpc, gateway = signed_in(answers)
    page = gateway.get(link, headers=PAGE).text
    (path,) = re.findall(r'action="(/account/mandates/[^"]*/act[^"]*)"', page)
    assert "This belongs to 李华" in page
    assert gateway.post(path).headers["location"] == link
    assert "李华" not in gateway.get(link, headers=PAGE).text, "it does not open for this child either"
    reads = ("cases.get_case_file", "cases.get_draft")
    assert [actor.subject for name, _, actor in rpc.calls if actor and name in reads][-1] == "principal"
    assert (
        gateway.post("/account/mandates/m-7/act?next=//other.example/cases/").headers["location"].startswith("/items/")
    )


def test_forbidden_staff_page_offers_another_account() -> None:
    _, gateway = signed_in({"cases.list_work": NotPermitted("list_work")})
    page = gateway.get("/work", headers=PAGE)
    assert page.status_code == 403
    assert offered(page.text) == "/login/start?next=%2Fwork&fresh=true"


@pytest.mark.attack("a link in a message tells whoever opens it that a case exists")
def test_unknown_url_shows_the_same_404_as_a_hidden_case() -> None:
    _, gateway = signed_in({"cases.get_case_file": NotFound("case", "x")})
    texts = [gateway.get(path, headers=PAGE).text for path in ("/cases/OH-7", "/cases/OH-7/nothing")]
    contents = [re.sub(r"<[^>]*>", "", text.partition("<h1")[2].partition("</main>")[0]) for text in texts]
    assert contents[0] == contents[1]


def test_404_page_has_no_name_if_the_session_lookup_fails() -> None:
    rpc, gateway = signed_in({})
    rpc.answers["identity.get_web_session"] = InternalError("identity.get_web_session")
    page = gateway.get("/cases/OH-7/nothing", headers=PAGE)
    assert page.status_code == 404
    assert "You are signed in as" not in page.text
    assert offered(page.text)


@pytest.mark.parametrize("address", ["/kiosk/cases/OH-7", "/hall/visit/cases/OH-7"])
def test_where_people_share_the_device_nobody_is_named(address: str) -> None:
    gateway = make_gateway_client(FakeRpc({}))
    for cookie in ("onehall_kiosk", "onehall_visit"):
        gateway.cookies.set(cookie, "s")
    page = gateway.get(f"{address}/nothing", headers=PAGE)
    assert page.status_code == 404
    assert offered(page.text) is None

"""The guide for staff: situations, each with a few steps that name the buttons as they are now."""

from __future__ import annotations

import re
from html import unescape

import pytest

from gateway.i18n import CATALOGUES, LANGUAGES
from gateway.pages.department.staff_guide import GROUPS, MAX_STEPS
from tests.support.gateway.fakes import FakeRpc, GatewayClient, make_gateway_client, web_session

SITUATIONS = {each.name: each for group in GROUPS for each in group.situations}


def gateway_of(*roles: str) -> GatewayClient:
    gateway = make_gateway_client(
        FakeRpc({"identity.get_web_session": web_session(roles=list(roles), department="civil-affairs")})
    )
    gateway.cookies.set("onehall_web", "secret")
    return gateway


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("name", SITUATIONS)
def test_the_steps_name_the_buttons_by_their_own_texts(name: str, language: str) -> None:
    translate, situation = CATALOGUES[language], SITUATIONS[name]
    steps = list(situation.steps(translate))
    assert steps
    assert f"staff-guide.{name}-{MAX_STEPS + 1}" not in translate
    text = " ".join(steps)
    assert [key for key in situation.named.values() if translate(key) not in text] == []
    # a name that stands in the step itself would stay when the button changes
    written = " ".join(translate(key) for key in translate.keys if key.startswith(f"staff-guide.{name}-"))
    assert re.findall(r"[“「][^{][^”」]*[”」]", written) == []


def test_every_text_belongs_to_a_situation() -> None:
    known = {f"staff-guide.of-{group.name}" for group in GROUPS} | {"staff-guide.title"}
    known |= {f"staff-guide.{name}{step}" for name in SITUATIONS for step in ("", "-1", "-2", "-3")}
    assert {key for key in CATALOGUES["en"].keys if key.startswith("staff-guide.")} <= known


def test_guide_shows_the_situations_of_the_users_role() -> None:
    def situations(gateway: GatewayClient, path: str = "/help/staff") -> set[str]:
        page = gateway.get(path, headers={"Accept-Language": "en"}).raise_for_status().text
        titles = re.findall(r'__summary-text">(.*?)</span></summary>', page)
        return {name for name in SITUATIONS if CATALOGUES["en"](f"staff-guide.{name}") in map(unescape, titles)}

    clerk, officer, supervisor = (gateway_of(*roles) for roles in (["clerk"], ["officer"], ["officer", "supervisor"]))
    assert {"complaint", "calls"} <= situations(clerk)
    assert {"wrong-decision", "calls", "away"} <= situations(officer)
    assert "wrong-decision" not in situations(clerk)
    assert "complaint" not in situations(officer)
    assert situations(supervisor) - situations(officer) == {"overdue", "joins", "improve", "open-services"}
    # whoever is not signed in sees everything
    assert (
        situations(make_gateway_client(FakeRpc()))
        == situations(make_gateway_client(FakeRpc()), "/hall/help/staff")
        == set(SITUATIONS)
    )


def test_staff_find_the_guide_on_their_pages() -> None:
    link = 'href="/help/staff"'
    assert link in gateway_of("officer").get("/work/person").text
    assert link not in gateway_of().get("/privacy").text
    assert link not in make_gateway_client(FakeRpc()).get("/privacy").text

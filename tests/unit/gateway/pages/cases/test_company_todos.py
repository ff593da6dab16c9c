"""A member's own pages show what waits for their companies."""

from typing import Any

import pytest

from tests.support.gateway import counter, kiosk
from tests.support.gateway.applicant_client import EN
from tests.support.gateway.fakes import NAME, NO_CASES, GatewayClient, web_session
from tests.support.gateway.sessions import signed_in

MEMBER = {"id": "m-1", "company": "company:1", "name": "<好味>餐饮", "items": [], "role": "handler"} | {
    "is_invitation": False,
    "needs_review": False,
}
INVITED = MEMBER | {"id": "m-2", "company": "company:2", "is_invitation": True}
TODO = {"kind": "correct", "number": "7", "applicant": "company:1", "item_name": NAME, "on": "2027-01-06"}
OWN: dict[str, Any] = {"waiting": [], "under_way": NO_CASES, "done": NO_CASES, "offers": []}
TASKS = {"waiting": [TODO, TODO | {"kind": "question", "on": None}], "counts": {"company:1": 9}}
NOTHING = "There is nothing you need to do"


def as_member(response: object, role: str = "handler") -> GatewayClient:
    session = web_session() | {"companies": [INVITED, MEMBER | {"role": role}]}
    lists = dict.fromkeys(("cases.get_overview", "cases.list_by_state"), response)
    return signed_in({"identity.get_web_session": session, "identity.get_security": {}, **lists})[1]


@pytest.mark.parametrize("path", ["/", "/cases", "/account/close"])
def test_a_case_is_listed_once_with_its_company_and_both_tasks(path: str) -> None:
    page = as_member(OWN | {"companies": TASKS}).get(path, headers=EN).text
    assert page.count('action="/account/companies/m-1/act?next=/cases/7/correct"') == 1
    assert 'href="/cases/7#questions"' in page
    assert " · &lt;好味&gt;餐饮" in page
    assert "See all 9" in page
    assert NOTHING not in page


def test_the_tasks_are_asked_for_memberships_and_not_for_invitations() -> None:
    asked = []

    def overview(_age: object, options: dict[str, Any]) -> dict[str, Any]:
        asked.append(options["companies"])
        return OWN | {"companies": TASKS}

    as_member(overview).get("/", headers=EN)
    assert asked == [[{"company": "company:1", "items": []}]]


@pytest.mark.parametrize("role", ["representative", "manager"])
def test_closing_warns_the_representative(role: str) -> None:
    page = as_member(OWN | {"companies": {"waiting": [], "counts": {}}}, role).get("/account/close", headers=EN).text
    assert "You will leave all your companies" in page
    assert ("only legal representative of &lt;好味&gt;餐饮" in page) is (role == "representative")


def test_one_warning_names_all_represented_companies() -> None:
    companies = [MEMBER | {"role": "representative", "name": name} for name in ("Bamboo", "Cedar")]
    responses = {"identity.get_web_session": web_session() | {"companies": companies}, "identity.get_security": {}}
    responses |= dict.fromkeys(("cases.get_overview", "cases.list_by_state"), OWN)
    page = signed_in(responses)[1].get("/account/close", headers=EN).text
    (warning,) = [line for line in page.splitlines() if "only legal representative" in line]
    assert "Bamboo" in warning
    assert "Cedar" in warning


def test_a_clerk_sees_first_the_company_for_which_something_waits() -> None:
    rpc, client = counter.serving(**{"cases.get_task_counts": TASKS["counts"]})
    client.get("/hall/visit/")
    assert rpc.of("cases.get_task_counts") == []
    rpc, client = counter.serving(**{"cases.get_task_counts": TASKS["counts"]})
    idle = [MEMBER | {"id": f"m-{index}", "company": f"company:{index}"} for index in range(3, 6)]
    rpc.answers["identity.get_visit"]["companies"] = [INVITED, *idle, MEMBER]
    page = client.get("/hall/visit/", headers=EN).text
    assert "Applications to answer: 9" in page.partition("/m-1/serve")[2].partition("</form>")[0]


def test_a_kiosk_says_where_to_answer_and_names_no_company() -> None:
    rpc, client = kiosk.signed_in(**{"cases.list_by_state": OWN | {"companies": TASKS}})
    rpc.answers["identity.get_web_session"]["companies"] = [MEMBER]
    page = client.get("/kiosk/cases", headers=EN).text
    assert "need an answer: 9. Use your phone" in page
    assert "好味" not in page

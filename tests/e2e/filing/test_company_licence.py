"""The demo's company files in its own name only, and its business licence comes from the register."""

import httpx2
import pytest

from gateway.i18n import CATALOGUES
from services.identity.demo import COMPANY_ADDRESS, COMPANY_CODE, COMPANY_NAME
from tests.access_matrix.callers import member
from tests.support.factories.sample_files import picture
from tests.support.servers.processes import wait_until

pytestmark = pytest.mark.slow

ITEM = "restaurant-licence"


@pytest.fixture(scope="module")
def owner(issuer):
    with member(issuer, "owner") as person:
        memberships = person.api.get("/api/v1/memberships").json()["memberships"]
    with member(issuer, "owner", next(m["id"] for m in memberships if m["credit_code"] == COMPANY_CODE)) as acting:
        yield acting


@pytest.fixture
def form(people):
    return people.example(ITEM) | {"company_name": COMPANY_NAME, "credit_code": COMPANY_CODE}


def test_the_last_page_refuses_another_companys_code_at_its_field(owner, form):
    payload = {"item": ITEM, "form": form | {"credit_code": "91511602MA0000002T"}}
    draft = owner.api.post("/api/v1/drafts", json=payload).raise_for_status().json()
    refused = owner.browser.post(f"/drafts/{draft['id']}/submit", data={"base": draft["revision"]})
    owner.api.delete(f"/api/v1/drafts/{draft['id']}").raise_for_status()
    assert refused.status_code == 422
    assert CATALOGUES["en"]("rule.ownCompany") in refused.text.partition('href="#credit_code"')[2].partition("</a>")[0]


def test_the_licence_is_fetched_and_the_certificate_names_the_company(owner, form, people):
    draft = "/api/v1/drafts/" + owner.api.post("/api/v1/drafts", json={"item": ITEM, "form": form}).json()["id"]
    owner.api.post(f"{draft}/documents?document=layout", files={"file": ("plan.png", picture("PNG"))})
    filed = owner.api.post(f"{draft}/submission", json={"consents": ["licence"]})
    number = filed.raise_for_status().json()["number"]
    case = f"/api/v1/cases/{number}"
    wait_until("the register has responded", lambda: COMPANY_ADDRESS in owner.api.get(f"{case}/evidence").text)
    owner.api.post(f"{case}/evidence/licence", json={"action": "use"}).raise_for_status()
    assert COMPANY_ADDRESS in people.sign_in("officer2").get(f"{case}/evidence").text
    filed_by = people.sign_in("officer2").get(case).json()["filed_by"]
    assert (filed_by["company"], filed_by["agent"]["name"]) == (COMPANY_NAME, "唐建华")
    assert filed_by["identity"] == "verified"
    for action in ("accept", "approve"):
        people.act("officer2", number, action).raise_for_status()
    code = owner.api.get(f"{case}/result/details").json()["code"]
    assert COMPANY_NAME in httpx2.get(owner.api.base_url.join(f"/verify/{code}")).raise_for_status().text

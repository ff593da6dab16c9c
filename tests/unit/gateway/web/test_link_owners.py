"""A link to something of a company opens for a member of eight companies after one press."""

import re
from html import unescape

import pytest

from gateway.rpc.calls import InternalError
from onehall.contracts.actors import MANDATE
from onehall.contracts.errors import OUTSIDE_MANDATE, NotFound, NotPermitted
from tests.support.gateway.fakes import make_token
from tests.support.gateway.sessions import acting, signed_in, web_session

PAGE = {"Accept": "text/html", "Accept-Language": "en"}
COMPANIES = [
    {"id": f"m-{n}", "company": f"company:{n}", "name": f"第{n}公司", "items": [], "is_invitation": n == 0}
    | {"needs_review": False, "role": "handler"}
    for n in range(9)
]


def owned_by(account, mandate=None):
    return {"account": account, "mandate": mandate}


def answers(owner, **claims):
    token = make_token(sub="company:7", client_id="web", act={"sub": "sub-1"}, **claims)
    reads = ("case_file", "joint_case", "booking", "certificate", "encounters", "attachment")
    return {f"cases.get_{read}": NotFound(read) for read in reads} | {
        "cases.get_draft": NotFound("draft", "k"),
        "rating.get_message": NotFound("message"),
        "cases.get_link_owner": owned_by(owner) if isinstance(owner, str) else owner,
        "rating.get_message_owner": owner,
        "identity.get_web_session": web_session() | {"companies": COMPANIES},
        "identity.list_companies": {"memberships": []},
        "identity.get_acting": {"access_token": token, "name": "第7公司", "item": None, "number": None},
    }


def presses(page):
    return [unescape(url) for url in re.findall(r'action="([^"]*/(?:act|stop)\?next=[^"]*)"', page.text)]


@pytest.mark.parametrize(
    ("link", "lookup"),
    [
        ("/cases/1", ("case", "1")),
        ("/cases/1/rating?score=5", ("case", "1")),
        ("/certificates/1-2", ("case", "1")),
        ("/joint/1", ("joint case", "1")),
        ("/drafts/k/check", ("draft", "k")),
        ("/bookings/k", ("booking", "k")),
        ("/documents/k", ("attachment", "k")),
        ("/messages/k", ("k",)),
    ],
)
def test_only_the_owning_company_is_offered(link, lookup):
    rpc, gateway = signed_in(answers("company:7"))
    page = gateway.get(link, headers=PAGE)
    assert "This belongs to 第7公司" in page.text
    (asked,) = (arguments for name, arguments, _ in rpc.calls if name.endswith("_owner"))
    assert tuple(asked)[: len(lookup) + 1] == (*lookup, {f"company:{n}": [] for n in range(1, 9)})
    (press,) = presses(page)
    assert press.startswith("/account/companies/m-7/act")
    assert gateway.post(press).headers["location"] == link


@pytest.mark.parametrize(("owner", "count"), [(None, 0), (InternalError("cases.get_link_owner"), 8)])
def test_a_member_chooses_only_if_the_lookup_fails(owner, count):
    _, gateway = signed_in(answers(owner))
    page = gateway.get("/cases/1", headers=PAGE)
    assert ">Not found</h1>" in page.text
    assert len(presses(page)) == count


def test_a_members_own_link_leads_back_to_themselves():
    _, gateway = acting(answers("sub-1"))
    assert presses(gateway.get("/cases/1", headers=PAGE)) == ["/account/companies/stop?next=%2Fcases%2F1"]
    assert gateway.post("/account/companies/stop?next=%2Fcases%2F1").headers["location"] == "/cases/1"
    assert gateway.post("/account/companies/stop?next=//other.example/").headers["location"] == "/"


def test_a_link_to_a_list_opens_the_list_of_the_company_that_it_names():
    rpc, gateway = signed_in(answers(None) | {"cases.get_own_bookings": []})
    assert gateway.get("/bookings?for-company=company:0", headers=PAGE).status_code == 200, "only invited"
    (press,) = presses(gateway.get("/bookings?for-company=company:7", headers=PAGE))
    assert gateway.get(gateway.post(press).headers["location"], headers=PAGE).status_code == 200
    assert [actor.subject for name, _, actor in rpc.calls if name == "cases.get_own_bookings"] == ["sub-1", "company:7"]


def test_a_handler_of_named_services_gets_a_certificate_with_its_case():
    _, gateway = acting(answers(None, authorization_details=[{"type": MANDATE, "items": ["food"]}]))
    assert gateway.get("/certificates/1-2").headers["location"] == "/cases/1"


MANDATES = [
    {"id": f"m-{item}", "kind": "acts", "name": "周桂芳", "item": item, "number": None, "account": "mother"}
    for item in ("elderly-card", "residence-permit")
]


def as_daughter(**more):
    session = {"identity.get_web_session": web_session() | {"family": MANDATES}}
    return signed_in(answers(None) | session | more)[1]


@pytest.mark.parametrize("link", ["/cases/1", "/drafts/k/check", "/cases?for-person=mother&for-item=residence-permit"])
def test_an_agents_link_opens_with_the_mandate_that_covers_it(link):
    gateway = as_daughter(**{"cases.get_link_owner": owned_by("mother", "m-residence-permit")})
    page = gateway.get(link, headers=PAGE)
    assert "This belongs to 周桂芳" in page.text
    (press,) = presses(page)
    assert press.startswith("/account/mandates/m-residence-permit/act")
    assert gateway.post(press).headers["location"] == link


def test_the_page_of_a_link_that_is_nobodys_makes_two_rpcs():
    session = web_session() | {"family": MANDATES, "companies": COMPANIES}
    rpc, gateway = signed_in(answers(None) | {"identity.get_web_session": session})
    assert gateway.get("/cases/1", headers=PAGE).status_code == 404
    cached = ("identity.get_web_session", "identity.answer_protocol")
    called = [name for name, _, _ in rpc.calls if name not in cached]
    assert called == ["cases.get_case_file", "cases.get_link_owner"]


def test_an_agent_chooses_if_the_lookup_fails():
    page = as_daughter(**{"cases.get_link_owner": InternalError("cases.get_link_owner")}).get("/cases/1", headers=PAGE)
    assert [press.split("/")[3] for press in presses(page)] == ["m-elderly-card", "m-residence-permit"]


def acting_for_mother(**more):
    token = make_token(sub="mother", client_id="web", act={"sub": "sub-1"})
    mandate = {"access_token": token, "name": "周桂芳", "item": "residence-permit", "number": None}
    gateway = as_daughter(**{"identity.get_acting": mandate} | more)
    gateway.post("/account/mandates/m-residence-permit/act")
    return gateway


@pytest.mark.parametrize("link", ["/documents/1", "/cases/1"])
def test_no_second_mandate_is_offered_if_the_one_in_use_covers_the_link(link):
    def first_covering(kind, key, companies, mandates):
        return owned_by("mother", next(iter(mandates)))

    page = acting_for_mother(**{"cases.get_link_owner": first_covering}).get(link, headers=PAGE)
    assert page.status_code == 404
    assert presses(page) == []


def test_no_mandate_is_offered_that_is_known_not_to_cover_the_link():
    page = acting_for_mother().get("/cases/1", headers=PAGE)
    assert presses(page) == []


def test_an_agents_own_link_leads_back_to_themselves():
    gateway = acting_for_mother(**{"cases.get_link_owner": owned_by("sub-1")})
    (press,) = presses(gateway.get("/cases/1", headers=PAGE))
    assert press == "/account/mandates/stop?next=%2Fcases%2F1"
    assert gateway.post(press).headers["location"] == "/cases/1"


@pytest.mark.parametrize(("item", "others"), [("birth", []), ("residence-permit", ["m-residence-permit/act"])])
def test_a_service_outside_the_mandate_offers_to_apply_as_oneself(item, others):
    refusal = NotPermitted("submit_case", OUTSIDE_MANDATE, item)
    token = make_token(sub="mother", client_id="web", act={"sub": "sub-1"})
    mandate = {"access_token": token, "name": "周桂芳", "item": None, "number": "1"}
    gateway = as_daughter(**{"identity.get_acting": mandate, "cases.get_draft": refusal})
    gateway.post("/account/mandates/m-elderly-card/act")
    page = gateway.get("/drafts/k/check", headers=PAGE)
    assert (page.status_code, "does not cover this service" in page.text) == (403, True)
    assert "another account" not in page.text
    *covering, as_oneself = presses(page)[: len(others) + 1]
    assert [press.removeprefix("/account/mandates/").partition("?")[0] for press in covering] == others
    stopped = gateway.post(as_oneself)
    assert (stopped.headers["location"], "Max-Age=0" in stopped.headers["set-cookie"]) == ("/drafts/k/check", True)

"""A case that another site reports is in its applicant's one history, in every channel, and always names that site."""

import re
import uuid
from datetime import timedelta
from functools import partial
from html import unescape
from urllib.parse import parse_qs, urlsplit

import pytest

from chassis.util import clock
from onehall.contracts.actors import MANDATE, REPORT_SCOPE, Actor
from services.cases.catalogue.source import publishing
from services.cases.core.external_cases import store
from tests.support.cases.city import Replica
from tests.support.gateway.channels import session_of, visit_of
from tests.support.gateway.fakes import BASE, bearer, make_gateway_client, make_token
from tests.support.gateway.item_editing import ReplicaRpc

ITEM, DEPARTMENT = "tax-proof-pages", "civil-affairs"
SITE = Actor("tax-site", "tax-site", department=DEPARTMENT, scopes=(REPORT_SCOPE,))
NAME = "电子税务局<b>"
SECRET_URL = "https://tax.example/cases/secret-81"
HEADERS = {"Origin": BASE, "Accept": "text/html", "Accept-Language": "en"}
BASES = {"web": "", "app": "/app", "kiosk": "/kiosk", "visit": "/hall/visit"}
REAL_QUERIES = ("get_overview", "list_by_state", "list_cases", "list_external_cases", "get_counter", "get_case_file")


@pytest.fixture(scope="module")
def replica(cases_database):
    source = {"code": ITEM, "name": "完税证明", "department": DEPARTMENT, "region": "511602"}
    source["external"] = {"url": "https://tax.example/start", "name": NAME, "client": SITE.client}
    plan = publishing.plan_import(cases_database, [source])
    with cases_database.transaction() as session:
        publishing.apply(session, plan, clock.now())
    return Replica(cases_database, base_url=BASE)


class Applicant:
    def __init__(self, replica):
        self.replica = replica
        self.account = str(uuid.uuid4())

    def report(self, *statuses):
        began = clock.now() - timedelta(hours=1)
        steps = [{"status": status, "at": began.isoformat()} for status in ("submitted", *statuses)]
        if steps[-1]["status"] == "closed":
            steps[-1]["decision"] = "approved"
        report = {"item": ITEM, "sub": self.account, "version": len(steps), "url": SECRET_URL, "steps": steps}
        report |= {"notified": False, "rated": False}
        reference = f"T-{uuid.uuid4().hex[:8]}"
        return self.replica.call("report_external_case", reference, report, self.account, actor=SITE)["number"]

    def open(self, channel="web", answers=(), **claims):
        claims = {"sub": self.account} | claims
        if channel == "visit":
            token = make_token(client_id="hall", channel="hall", act={"sub": "clerk-1"}, **claims)
            session = {"identity.get_visit": visit_of(token)}
        else:
            client_id = "app-pages" if channel == "app" else channel
            token = make_token(client_id=client_id, channel=channel, **claims)
            session = {"identity.get_web_session": session_of(channel) | {"client": client_id, "access_token": token}}
        rpc = ReplicaRpc(self.replica, session | {"rating.get_work_counts": {}} | dict(answers))
        for name in REAL_QUERIES:
            rpc.answers.pop(f"cases.{name}", None)
        client = make_gateway_client(rpc)
        client.cookies.set(f"onehall_{channel}", "s-1")
        client.request = partial(client.request, headers=HEADERS)
        return client

    def open_as_agent(self, item=ITEM):
        limit = [{"type": MANDATE, "item": item}]
        token = make_token(sub=self.account, client_id="web", act={"sub": "agent-1"}, authorization_details=limit)
        acting = {"access_token": token, "name": "Wang", "item": None, "number": None}
        answers = {"identity.get_acting": acting, "identity.list_mandates": {"received": []}}
        client = self.open(answers=answers, sub="agent-1")
        client.cookies.set("onehall_acting", "m-1")
        return client


@pytest.fixture
def applicant(replica):
    return Applicant(replica)


def read(client, url):
    return client.get(url, follow_redirects=True).raise_for_status().text


@pytest.mark.parametrize("channel", BASES)
def test_my_applications_lead_to_the_case_and_name_its_site(applicant, channel):
    number, base = applicant.report("accepted", "correction_requested"), BASES[channel]
    client = applicant.open(channel)
    listed = read(client, f"{base}/cases")
    assert f'href="{base}/cases/{number}/external"' in listed
    assert "You have not applied" not in listed

    # messages link to this URL
    page = read(client, f"{base}/cases/{number}")
    for html in (listed, page):
        assert NAME not in html
        assert f"As reported by {NAME}" in re.sub("<[^>]+>", "", html).replace("&lt;", "<").replace("&gt;", ">")
        assert "More information needed" in html
    assert "(tax.example)" in page
    assert "See there what is missing" in page
    assert (f"{base}/items/{ITEM}" in page) is (channel != "kiosk")


@pytest.mark.parametrize("status", ["correction_requested", "provisionally_accepted"])
@pytest.mark.parametrize("channel", ["web", "app"])
def test_the_home_page_shows_a_case_for_which_the_site_waits(applicant, channel, status):
    base, client = BASES[channel], applicant.open(channel)
    under_way = applicant.report(status, "accepted")
    assert "nothing you need to do" in read(client, f"{base}/")

    awaited = applicant.report(status)
    home = read(client, f"{base}/")
    assert "nothing you need to do" not in home
    assert f'href="{base}/cases/{awaited}/external"' in home
    assert under_way not in home


@pytest.mark.parametrize("channel", ["web", "app"])
def test_the_applicant_opens_the_case_at_the_site_with_a_login(applicant, channel):
    page = read(applicant.open(channel), f"{BASES[channel]}/cases/{applicant.report()}")
    (link,) = re.findall(r'href="(https://tax\.example[^"]*)"', page)
    url = urlsplit(unescape(link))
    assert (url.path, parse_qs(url.query)) == ("/start", {"iss": [BASE], "target_link_uri": [SECRET_URL]})


@pytest.mark.parametrize("channel", ["kiosk", "visit"])
def test_a_screen_in_the_hall_shows_a_code_and_never_opens_the_site(applicant, channel):
    page = read(applicant.open(channel), f"{BASES[channel]}/cases/{applicant.report()}")
    assert "oh-qr__svg" in page
    assert "https://tax.example" not in page
    assert "secret-81" not in page


def test_a_silent_sign_in_gets_no_link_but_a_way_to_one(applicant):
    page = read(applicant.open(amr=["silent"]), f"/cases/{applicant.report()}")
    assert "secret-81" not in page
    assert "fresh=true" in page


def test_an_agent_reads_the_case_and_can_neither_open_rate_nor_remove_it(applicant):
    number = applicant.report("closed")
    agent = applicant.open_as_agent()
    page = read(agent, f"/cases/{number}")
    assert "Only Wang can open it there" in page
    assert not re.search("secret-81|/rating|/remove", page)
    assert agent.get(f"/cases/{number}/external/remove").status_code == 403
    assert agent.post(f"/cases/{number}/external/remove", data={"sure": "yes"}).status_code == 403
    assert number in read(applicant.open(), "/cases")


def test_others_cannot_tell_the_case_from_an_unknown_one(applicant, replica):
    number = applicant.report()
    mandates = {"identity.list_mandates": {"received": []}}
    others = [Applicant(replica).open(answers=mandates), applicant.open_as_agent("elderly-card")]
    others.append(Applicant(replica).open(answers=mandates, roles=["officer"], department=DEPARTMENT))
    others.append(Applicant(replica).open(answers=mandates, roles=["clerk"], department=DEPARTMENT))
    for client in others:
        for path in ("", "/external", "/external/remove"):
            assert client.get(f"/cases/{number}{path}").status_code == 404
        assert number not in read(client, "/cases/external")


def test_an_officer_reads_the_case_once_it_has_a_rectification(applicant, replica):
    number = applicant.report("closed")
    with replica.database.transaction() as session:
        store.mark_rectified(session, number)
    page = read(Applicant(replica).open(roles=["officer"], department=DEPARTMENT), f"/cases/{number}")
    assert "because the case was rated badly" in page
    assert not re.search("secret-81|/remove", page)


def test_an_agents_link_finds_the_mandate_that_covers_the_case(applicant, replica):
    number = applicant.report()
    mandates = {
        "other": {"account": applicant.account, "items": ["elderly-card"], "case": None},
        "covering": {"account": applicant.account, "items": [ITEM], "case": None},
    }
    owner = replica.call("get_link_owner", "case", number, {}, mandates, actor=Actor("agent-1", "web"))
    assert owner == {"account": applicant.account, "mandate": "covering"}


def test_the_counter_lists_open_cases_without_an_action(applicant):
    running, closed = applicant.report("accepted"), applicant.report("closed")
    page = read(applicant.open("visit"), "/hall/visit/")
    assert re.findall(r'/cases/([0-9]+[^"]*)"', page) == [f"{running}/external"]
    assert closed not in page


@pytest.mark.parametrize("channel", ["web", "app", "kiosk"])
def test_the_applicant_removes_a_case_after_a_question(applicant, channel):
    number, base = applicant.report(), BASES[channel]
    client, url = applicant.open(channel), f"{base}/cases/{number}/external/remove"
    assert url in read(client, f"{base}/cases/{number}")
    assert "does not withdraw" in read(client, url)
    assert "does not withdraw" in client.post(url, data={}).text
    assert number in read(client, f"{base}/cases")

    assert "We have removed" in client.post(url, data={"sure": "yes"}, follow_redirects=True).text
    assert number not in read(client, f"{base}/cases")


def test_a_closed_case_offers_its_rating_until_it_is_rated(applicant):
    number = applicant.report("closed")
    closing = {"event": "case.closed", "is_rated": False, "may_change": False, "rating": None}
    for is_rated in (False, True):
        client = applicant.open(answers={"rating.list_encounters": {"items": [closing | {"is_rated": is_rated}]}})
        assert (f"/cases/{number}/rating" in read(client, f"/cases/{number}")) is not is_rated


@pytest.mark.parametrize("channel", ["web", "kiosk"])
def test_every_case_of_a_long_history_can_be_reached(applicant, channel):
    numbers = {applicant.report() for _ in range(23)}
    client, url = applicant.open(channel), f"{BASES[channel]}/cases/external"
    assert f'href="{url}"' in read(client, f"{BASES[channel]}/cases")
    first = read(client, url)
    second = read(client, re.search(r'href="([^"]*external\?cursor=[^"]*)"', first)[1])
    assert sorted(re.findall(r'/cases/([0-9]+)/external"', first + second)) == sorted(numbers)


def test_a_search_without_a_result_offers_reported_cases(applicant):
    wanted, other = applicant.report(), applicant.report()
    client = applicant.open()
    assert re.findall(r'/cases/([0-9]+)/external"', read(client, f"/cases?q={wanted}")) == [wanted]
    assert f"{other}/external" in read(client, "/cases?q=完税")


def test_the_progress_page_does_not_know_a_reported_case(applicant):
    response = applicant.open().post("/progress", data={"number": applicant.report(), "code": "abcd-efgh-jkmn"})
    assert response.status_code == 404


def test_the_api_gives_a_client_the_case_without_its_url(applicant):
    number = applicant.report("closed")
    client, own = applicant.open(), bearer(sub=applicant.account, client_id="some-app")
    (row,) = client.get("/api/v1/external-cases", headers=own).raise_for_status().json()["items"]
    assert (row["number"], row["decision"], row["site"]["host"]) == (number, "approved", "tax.example")
    case = client.get(f"/api/v1/cases/{number}/external", headers=own).raise_for_status().json()
    assert ([step["status"] for step in case["steps"]], case["url"]) == (["submitted", "closed"], None)
    assert client.get("/api/v1/cases", headers=own).json()["items"] == []
    assert client.get(f"/api/v1/cases/{number}/external", headers=bearer(sub="stranger")).status_code == 404

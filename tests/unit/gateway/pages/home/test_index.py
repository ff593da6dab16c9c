"""The home page and "my applications": what waits for the person comes first and is one click away. Services are easy
to find."""

from __future__ import annotations

import gzip
import re
from pathlib import Path
from typing import Any

import pytest

from gateway.i18n import CATALOGUES
from services.cases.catalogue.themes import LIFE_EVENTS
from tests.support.gateway.fakes import CASE, NAME, NO_CASES, FakeRpc, make_gateway_client, make_token, web_session
from tests.support.gateway.sessions import EMPTY, acting, acting_for, signed_in

translate = CATALOGUES["en"]
CARD = {"zh-Hans": "老年人优待证申领", "zh-Hant": "老年人優待證申領", "en": "Elderly concession card"}
SERVICE = {"code": "residence-permit", "name": NAME, "online": True, "joint": False}
SIGNPOST = {"code": "elderly-card", "name": CARD, "online": False, "joint": False}
BIRTH = {"code": "birth", "name": "Having a child: everything at once", "online": True, "joint": True}
GUIDE = {
    "life_events": [
        {"code": "child", "total": 4, "items": [BIRTH, SERVICE]},
        {"code": "moving", "total": 1, "items": [SERVICE]},
        {"code": "old-age", "total": 1, "items": [SIGNPOST]},
        {"code": "illness", "total": 2, "items": [SERVICE, SIGNPOST]},
    ],
    "themes": [{"code": "registration", "total": 12, "items": [SERVICE, SIGNPOST]}],
    "popular": [SERVICE],
    "total": 40,
}
ABOUT = {"item": "residence-permit", "item_name": NAME}
WAITING: list[dict[str, Any]] = [
    ABOUT
    | {"kind": "correct", "number": "OH-1", "on": "2027-01-04", "missing": [{"en": "Lease", "zh-Hans": "租赁合同"}]},
    ABOUT | {"kind": "supply", "number": "OH-2", "on": None, "missing": []},
    ABOUT | {"kind": "evidence", "number": "OH-3", "on": None},
    ABOUT | {"kind": "fetch", "number": "OH-4", "on": "2026-12-01", "ways": ["download", "counter"]},
    ABOUT | {"kind": "fetch", "number": "OH-5", "on": "2026-12-01", "ways": ["counter"]},
    ABOUT | {"kind": "renew", "number": "OH-6", "on": "2027-01-09", "name": NAME, "certificate": "OH-6-1"},
    ABOUT
    | {"kind": "draft", "draft": "d-1", "on": "2027-01-10", "channel": "web", "updated_at": "2026-12-11T02:03:04Z"},
]
OFFERS = [
    {"item": "elderly-card", "item_name": CARD, "why": "age", "age": 60},
    {"item": "residence-permit", "item_name": NAME, "why": "result", "after": "elderly-card", "after_name": CARD},
]
DUE = CASE["due"] | {"on": "2027-01-14"}


def overview(**parts: Any) -> dict[str, Any]:
    return {"waiting": [], "under_way": NO_CASES, "offers": []} | parts


def text_of(page: str) -> str:
    return re.sub(r"\s+", " ", re.sub(r"<[^>]+>", "", page))


@pytest.mark.parametrize(("subject", "is_company"), [("company:1", True), ("sub-2", False)])
def test_a_company_is_offered_services_for_businesses_and_no_life_events(subject: str, is_company: bool) -> None:
    chosen = acting_for() | {"access_token": make_token(sub=subject, client_id="web", act={"sub": "sub-1"})}
    _, gateway = acting({"identity.get_acting": chosen, "cases.get_guide": GUIDE, "cases.get_overview": overview()})
    page = gateway.get("/").text
    assert ("/items/birth" in page) is not is_company
    assert ("孩子" in page) is not is_company
    assert ("/?audience=organisation" in page) is is_company


@pytest.mark.parametrize("count", [5, 12])
def test_an_agent_has_the_tasks_of_all_principals_and_a_short_list_of_them(count: int) -> None:
    mandate = {"kind": "acts", "item": None, "number": None}
    mandates = [mandate | {"id": f"m-{n}", "account": f"ward-{n}", "name": f"Ward {n}"} for n in range(count)]

    def list_tasks(age, named):
        return overview(family=[WAITING[0] | {"applicant": named["relatives"][-1]["account"]}])

    session = web_session() | {"family": mandates}
    answers = {"identity.get_web_session": session, "cases.get_guide": GUIDE, "cases.get_overview": list_tasks}
    page = signed_in(answers)[1].get("/?lang=en").text
    assert f"Ward {count - 1}" in page
    assert "/cases/OH-1" in page
    assert re.findall(r"/account/mandates/([^/]+)/act", page) == ["m-0", "m-1", "m-2", "m-3", "m-4"]
    assert (translate("mandates.see-all") in page) is (count > 5)


@pytest.mark.parametrize("count", [5, 7])
def test_more_than_five_tasks_of_principals_are_counted_and_linked(count: int) -> None:
    mandate = {"id": "m-1", "kind": "acts", "account": "mother", "name": "周桂芳", "item": None, "number": None}
    tasks = [WAITING[0] | {"applicant": "mother", "number": f"OH-{n}"} for n in range(count)]
    answers = {"cases.get_guide": GUIDE, "cases.get_overview": overview(family=tasks)}
    answers["identity.get_web_session"] = web_session() | {"family": [mandate]}
    page = signed_in(answers)[1].get("/?lang=en").text
    assert re.findall(r'href="/cases/OH-(\d)"', page) == list("01234")
    assert ('href="/cases#family-todos"' in page) is (count > 5)
    assert (translate("home.all-of", count=count) in page) is (count > 5)


def test_anonymous_home_page_lists_life_events_and_themes_with_one_rpc() -> None:
    rpc = FakeRpc({"cases.get_guide": GUIDE})
    page = make_gateway_client(rpc).get("/?lang=en").text
    assert [name for name, _, _ in rpc.calls] == ["cases.get_guide"]
    assert "Moving here" in page
    assert 'href="/?theme=registration"' in page
    assert page.count(translate("home.not-online")) == 1, "services that are available online need no tag"
    assert "In person only" not in page, "nobody has said this of a guide that is merely not open"
    assert "/login/start" in page


@pytest.mark.parametrize("is_signed_in", [False, True])
def test_life_event_tile_links_to_its_main_service(is_signed_in: bool) -> None:
    answers = {"cases.get_guide": GUIDE, "cases.get_overview": overview()}
    gateway = signed_in(answers)[1] if is_signed_in else make_gateway_client(FakeRpc(answers))
    tiles = re.findall(r'<a class="oh-tile__(?:name|others)" href="([^"]+)"', gateway.get("/").text)
    assert tiles == [
        # one form for everything, which opens at once for somebody who is signed in
        *(["/items/birth/apply"] if is_signed_in else ["/items/birth"]),
        "/?theme=child",
        *("/items/residence-permit", "/items/elderly-card"),
        # this theme has two services, and neither includes the other
        "/?theme=illness",
    ]


def test_every_tile_says_what_it_leads_to() -> None:
    page = make_gateway_client(FakeRpc({"cases.get_guide": GUIDE})).get("/?lang=en").text
    lines = re.findall(r'oh-tile__name.*\s*<span class="oh-wide-only">([^<]+)', page)
    assert lines == [BIRTH["name"], NAME["en"], CARD["en"], "2 services"]


@pytest.mark.parametrize(("theme", "is_shown"), [("companies", True), ("registration", False)])
def test_links_for_businesses_need_a_service_for_them(theme: str, is_shown: bool) -> None:
    guide = GUIDE | {"themes": [{"code": theme, "total": 1, "items": [SERVICE]}]}
    page = make_gateway_client(FakeRpc({"cases.get_guide": guide})).get("/").text
    assert ('id="business"' in page) == is_shown


def test_the_footer_does_not_repeat_the_links_of_the_home_page() -> None:
    gateway = make_gateway_client(FakeRpc({"cases.get_guide": GUIDE}))
    home, _, own_footer = gateway.get("/").text.partition("<footer")
    footer = gateway.get("/help").text.partition("<footer")[2]
    for url in ("/progress", "/verify", "/bulletins/", "/answers/", "/figures/", "/messages/new"):
        assert f'href="{url}"' in home
        assert f'href="{url}"' not in own_footer
        assert f'href="{url}"' in footer


def test_small_catalogue_shows_no_themes() -> None:
    page = make_gateway_client(FakeRpc({"cases.get_guide": GUIDE | {"total": 8}})).get("/").text
    assert "/?theme=registration" not in page


def test_home_page_shows_personal_sections_before_the_catalogue() -> None:
    under_way = {"items": [CASE | {"number": "OH-10", "due": DUE}], "has_more": False}
    own = overview(waiting=WAITING[:1], under_way=under_way, offers=OFFERS[:1])
    _, gateway = signed_in({"cases.get_guide": GUIDE, "cases.get_overview": own})
    page = gateway.get("/?lang=en").text
    parts = ("Hello, ", 'id="q"', 'id="waiting"', 'id="under-way"', 'id="offers"', 'class="oh-tiles"')
    positions = [page.index(part) for part in parts]
    assert positions == sorted(positions)
    _, gateway = signed_in({"cases.get_guide": GUIDE, "cases.get_overview": overview()})
    page = gateway.get("/?lang=en").text
    assert "There is nothing you need to do right now." in page
    assert not any(part in page for part in ('id="waiting"', 'id="under-way"', 'id="offers"'))


def test_each_pending_task_has_a_direct_link() -> None:
    rpc, gateway = signed_in({"cases.get_guide": GUIDE, "cases.get_overview": overview(waiting=WAITING)})
    page = gateway.get("/?lang=en").text
    assert len([name for name, _, _ in rpc.calls if name.startswith("cases.")]) == 2
    waiting = page[page.index('id="waiting"') : page.index('class="oh-tiles"')]
    urls = re.findall(r'<(?:a class="govuk-button[^"]*" href|form method="post" action)="([^"]+)"', waiting)
    assert urls == [
        *("/cases/OH-1/correct", "/cases/OH-2/correct", "/cases/OH-3#evidence", "/cases/OH-4/result", "/cases/OH-5"),
        *("/certificates/OH-6-1/renew", "/drafts/d-1"),
    ]
    assert "Add or correct: Lease · answer by Monday, 4 January 2027" in text_of(waiting)


@pytest.mark.parametrize("base", ["", "/app"])
def test_offer_shows_its_reason_and_can_be_switched_off_and_on(base: str) -> None:
    answers = {"cases.get_overview": overview(offers=OFFERS), "cases.set_offer": None}
    rpc, gateway = signed_in(answers | {"cases.list_declined_offers": [{"item": "elderly-card", "item_name": CARD}]})
    rpc.answers["identity.get_web_session"] |= {"age": 63} | ({"client": "app-pages"} if base else {})
    gateway.cookies.set("onehall_app", "w-1")
    page = gateway.get(f"{base}/?lang=en").text
    assert rpc.of("cases.get_overview") == [(63,)]
    for why in ("You are 60 or older", "“Elderly concession card” was approved"):
        assert why in page
    assert f'href="{base}/items/elderly-card"' in page
    switched = gateway.post(f"{base}/account/offers", data={"item": "elderly-card", "show": "no"})
    assert (switched.status_code, switched.headers["location"]) == (303, f"{base}/account/offers")
    assert 'value="elderly-card"' in gateway.get(f"{base}/account/offers").text
    gateway.post(f"{base}/account/offers", data={"item": "elderly-card", "show": "yes"})
    assert rpc.of("cases.set_offer") == [("elderly-card", False), ("elderly-card", True)]


@pytest.mark.parametrize("query", ["q=", "q=permit", "theme=health", "kind=licence", "cursor=c"])
def test_search_lists_items_without_loading_the_users_overview(query: str) -> None:
    rpc, gateway = signed_in({"cases.list_items": EMPTY})
    assert gateway.get(f"/?{query}").status_code == 200
    assert [name for name, _, _ in rpc.calls if name.startswith("cases.")] == ["cases.list_items"]


def test_a_text_that_names_two_cases_leads_to_the_field_where_one_is_asked_for() -> None:
    several = "202612220000000030 202612220000000048"
    for gateway in (make_gateway_client(FakeRpc({})), signed_in({})[1]):
        led = gateway.get("/", params={"q": several})
        assert led.status_code == 303
        assert "202612220000000030+202612220000000048" in led.headers["location"]


def test_who_finds_nothing_can_ask_the_department() -> None:
    _, gateway = signed_in({"cases.list_items": EMPTY})
    page = gateway.get("/?q=unheard-of&lang=en").text
    assert page.index("We found nothing") < page.index('href="/messages/new?text=unheard-of"') < page.index("<footer")


def test_uncertain_search_result_is_flagged_and_offers_a_prefilled_question() -> None:
    found = {"items": [SERVICE | {"department": "parks"}], "next": None, "total": 1, "did_you_mean": None}
    messaging = {"rating.write_message": {"id": "m-1"}}
    _, gateway = signed_in(messaging | {"cases.list_items": found | {"elsewhere": [], "uncertain": True}})
    page = gateway.get("/", params={"q": "dog & cat", "lang": "en"}).text
    ask = 'href="/messages/new?text=dog%20%26%20cat"'
    assert page.index(translate("search.uncertain")) < page.index(ask) < page.index("/items/residence-permit")
    assert ">dog &amp; cat</textarea>" in gateway.get("/messages/new", params={"text": "dog & cat"}).text
    _, gateway = signed_in({"cases.list_items": found | {"uncertain": False}})
    assert translate("search.uncertain") not in gateway.get("/?q=permit&lang=en").text


def test_search_form_keeps_the_theme_filter() -> None:
    rpc, gateway = signed_in({"cases.list_items": {"items": [], "next": None}})
    assert '<input type="hidden" name="theme" value="health">' in gateway.get("/?theme=health").text
    assert rpc.of("cases.list_items")[0][8] == "health"


def test_my_applications_lead_to_a_bundle_that_has_ended_and_say_what_no_longer_counts() -> None:
    card = dict.fromkeys(("en", "zh-Hans", "zh-Hant"), "Card")
    joint = {"number": "J-1", "item_name": CASE["item_name"], "outcome": "not_approved", "not_begun": [card]}
    part = CASE | {"status": "closed", "outcome": "revoked", "result": None, "joint_case": joint}
    empty = {"items": [], "has_more": False}
    _, gateway = signed_in(
        {"cases.list_by_state": {"waiting": [], "under_way": empty, "done": empty | {"items": [part]}}}
    )
    page = gateway.get("/cases?lang=en").text
    for shown in ('href="/joint/J-1"', "No part is approved", "Revoked, no longer valid", "Card", "Not started"):
        assert shown in page


def test_my_applications_are_in_three_parts() -> None:
    open_case = CASE | {"number": "OH-8", "status": "accepted", "due": DUE}
    done = CASE | {"number": "OH-9", "status": "closed", "decision": "approved", "outcome": "approved"}
    states = {
        "waiting": WAITING[:1],
        "under_way": {"items": [open_case, CASE | {"number": "OH-10", "due": DUE}], "has_more": True},
        "done": {
            "items": [
                done | {"result": {"form": "certificate", "valid_until": "2027-12-01"}},
                CASE | {"number": "OH-7", "status": "withdrawn", "outcome": "withdrawn", "result": None},
            ],
            "has_more": False,
        },
    }
    rpc, gateway = signed_in({"cases.list_by_state": states})
    page = gateway.get("/cases?lang=en").text
    assert [name for name, _, _ in rpc.calls if name.startswith("cases.")] == ["cases.list_by_state"]
    parts = [page.index(part) for part in ('id="waiting"', 'id="under-way"', 'id="done"')]
    assert parts == sorted(parts)
    assert "You will get an answer by 14 January 2027" in page
    assert "We will tell you by 14 January 2027 whether anything is missing" in page
    assert 'href="/cases/OH-9/result"' in page
    assert 'href="/cases/OH-7/result"' not in page
    assert 'href="/cases?status=open"' in page
    assert 'name="status"' in page, "the filters are folded, but still on the page"


@pytest.mark.parametrize("language", ["en", "zh-Hans", "zh-Hant"])
@pytest.mark.parametrize("page", ["help", "privacy", "accessibility"])
def test_every_page_leads_to_help_privacy_and_accessibility(page: str, language: str) -> None:
    gateway = make_gateway_client(FakeRpc(), phone="0826 12345", phone_hours="en=Monday, 9 to 5,zh-Hans=九点至五点")
    assert f'href="/{page}"' in gateway.get("/verify").text
    shown = gateway.get(f"/{page}?lang={language}")
    assert shown.status_code == 200
    assert 'href="tel:082612345"' in shown.text
    assert ("Monday, 9 to 5" if language == "en" else "九点至五点") in shown.text


def test_locality_name_is_shown_in_the_readers_language() -> None:
    named = "zh-Hans=广安区,zh-Hant=廣安區,en=Guang'an District"
    gateway = make_gateway_client(FakeRpc(), place_name=named)
    assert "廣安區" in gateway.get("/?lang=zh-Hant").text
    assert "Guang&#39;an District" in gateway.get("/?lang=en").text
    assert "Springfield" in make_gateway_client(FakeRpc(), place_name="Springfield").get("/").text


def test_a_tenant_shows_a_picture_of_their_own(tmp_path: Path) -> None:
    gateway = make_gateway_client(FakeRpc({"cases.get_guide": GUIDE}))
    assert 'src="/static/place.svg"' in gateway.get("/").text
    assert gateway.get("/place-picture").status_code == 404
    (tmp_path / "river.png").write_bytes(b"a picture")
    gateway = make_gateway_client(FakeRpc({"cases.get_guide": GUIDE}), place_picture=str(tmp_path / "river.png"))
    (url,) = re.findall(r'src="(/place-picture[^"]+)"', gateway.get("/").text)
    shown = gateway.get(url)
    assert (shown.content, shown.headers["content-type"]) == (b"a picture", "image/png")


@pytest.mark.parametrize(("name", "size"), [("river.tiff", 9), ("river.png", 0), ("river.png", 100_001), ("", 9)])
def test_a_picture_that_cannot_be_shown_is_refused_at_the_start(tmp_path: Path, name: str, size: int) -> None:
    (tmp_path / (name or "other.png")).write_bytes(bytes(size))
    with pytest.raises(ValueError, match="place_picture"):
        make_gateway_client(FakeRpc(), place_picture=str(tmp_path / (name or "gone.png")))


def test_home_page_stays_within_its_size_budget() -> None:
    """The test loads the longest version of the home page, with everything that a browser loads at its first visit.
    Pages themselves are not compressed."""
    many = [
        {"code": f"theme-{n}", "total": 99, "items": [SERVICE | {"code": f"item-{n}-{i}"} for i in range(5)]}
        for n in range(22)
    ]
    life_events = [{"code": code, "total": 9, "items": [SERVICE]} for code in LIFE_EVENTS]
    guide = GUIDE | {"themes": many, "life_events": life_events}
    _, gateway = signed_in(
        {"cases.get_guide": guide, "cases.get_overview": overview(waiting=WAITING * 2, offers=OFFERS)}
    )
    page = gateway.get("/").text
    fetched = set(re.findall(r'(?:src|<link rel="(?:stylesheet|icon)" href|<use href)="(/[^"#]+)', page))
    assert {"icons.svg", "onehall.css", "place.svg", "typed.js"} <= {Path(url).name for url in fetched}
    sizes = {url: len(gzip.compress(gateway.get(url).content)) for url in fetched}
    assert len(gzip.compress(page.encode())) + sum(sizes.values()) < 60_000, sizes
    sent = gateway.get("/static/build/onehall.css", headers={"Accept-Encoding": "gzip"})
    assert sent.headers["content-encoding"] == "gzip"


def test_a_case_is_listed_once_and_is_peach_only_if_an_office_waits() -> None:
    states = {
        "waiting": [*WAITING, WAITING[2] | {"number": "OH-1"}, WAITING[3] | {"number": "OH-6"}],
        "under_way": {"items": [CASE | {"number": "OH-3", "due": DUE}], "has_more": False},
        "done": {"items": [CASE | {"number": f"OH-{n}", "result": None} for n in (4, 6, 7)], "has_more": False},
    }
    page = signed_in({"cases.list_by_state": states})[1].get("/cases").text
    titles = re.compile(r'class="govuk-link" href="/cases/OH-(\d)"')
    assert titles.findall(page) == list("1234567")
    [peach] = re.findall(r"oh-waiting.*?</section>", page, re.DOTALL)
    assert titles.findall(peach) == list("123")


def test_home_page_shows_the_newest_results_and_links_to_the_others() -> None:
    ready = [WAITING[3] | {"number": f"OH-{n}", "on": f"2026-12-0{n}"} for n in (1, 2, 3)]
    page = signed_in({"cases.get_overview": overview(waiting=ready)})[1].get("/").text
    assert re.findall(r'href="/cases/OH-(\d)/result"', page) == ["3", "2"]
    assert 'href="/cases?ready=1#ready"' in page


def test_my_cases_link_to_further_results() -> None:
    none = {"items": [], "has_more": False}
    states = {"waiting": [WAITING[3]], "under_way": none, "done": none}
    assert "?ready=" not in signed_in({"cases.list_by_state": states})[1].get("/cases").text
    _, gateway = signed_in({"cases.list_by_state": states | {"has_more_ready": True}})
    assert 'href="/cases?ready=1#ready"' in gateway.get("/cases").text
    assert 'href="/cases?ready=2#ready"' in gateway.get("/cases?ready=1").text


def test_the_whole_list_begins_with_the_themes_and_a_search_does_not() -> None:
    gateway = make_gateway_client(FakeRpc({"cases.get_guide": GUIDE, "cases.list_items": EMPTY | {"total": 40}}))
    assert "/?theme=registration" in gateway.get("/?q=").text
    assert "/?theme=registration" not in gateway.get("/?q=card").raise_for_status().text
    assert gateway.get("/", params={"theme": "x" * 65}).status_code == 422


def test_a_search_for_businesses_begins_with_its_results() -> None:
    referral = {"code": "household", "name": CARD, "office": None, "how": None, "page": "progress"}
    facets = {"department": [], "kind": [], "audience": [{"code": "organisation", "count": 1}], "online": 1}
    found = EMPTY | {"items": [SERVICE | {"department": "police"}], "elsewhere": [referral], "facets": facets}
    gateway = make_gateway_client(FakeRpc({"cases.list_items": found, "cases.get_guide": GUIDE}))
    page = gateway.get("/?q=x&audience=organisation&lang=en").text
    assert page.index("/items/residence-permit") < page.index('id="by-household"')
    assert 'oh-filters oh-screen">' in page, "the filters are folded"
    assert "Filter · Organisations" in page


def test_a_search_for_businesses_is_shown_in_english_and_finds_chinese_guides() -> None:
    rpc = FakeRpc({"cases.list_items": EMPTY, "cases.get_guide": GUIDE})
    words = translate.word("company-stage-query", "close")
    page = make_gateway_client(rpc).get("/", params={"q": words, "lang": "en"}).text
    assert "注销" in str(rpc.calls[0])
    assert translate("home.found", words=words) in page
    assert "注销" not in page


@pytest.mark.parametrize(
    ("facts", "tags"),
    [
        ({"online": False}, ["No online application here"]),
        ({"online": True, "handling": "counter"}, ["In person only"]),
        ({"online": True}, []),
    ],
)
def test_only_a_service_that_needs_a_counter_is_tagged_in_person_only(facts: dict[str, Any], tags: list[str]) -> None:
    found = {"items": [SERVICE | {"department": "police"} | facts], "total": 1, "next": None}
    page = make_gateway_client(FakeRpc({"cases.list_items": found})).get("/?q=permit&lang=en").text
    assert re.findall("No online application here|In person only", page) == tags


def test_my_cases_say_that_documents_are_missing() -> None:
    under_way = {"items": [CASE | {"due": DUE, "lacking": 1}], "has_more": False}
    states = {"waiting": [], "under_way": under_way, "done": {"items": [], "has_more": False}}
    page = signed_in({"cases.list_by_state": states})[1].get("/cases?lang=en").text
    assert "Documents are still missing" in page
    assert "whether anything is missing" not in page

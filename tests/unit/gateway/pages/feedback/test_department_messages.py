"""Messages to departments at the gateway: which department gets them, and pages on which typed text is never lost."""

from __future__ import annotations

import re
from typing import Any

import pytest

from gateway.pages.feedback import message_form
from gateway.web.input_limits import MAX_MESSAGE
from onehall.contracts.errors import Fault, InvalidInput, NotPermitted, TooManyAttempts
from services.rating.feedback_tickets.domain import MAX_TEXT
from services.rating.messages import domain
from tests.support.gateway.department_messages import FOUND, MESSAGE, OF_PARKS, OFFICERS, SEEN_BY_OFFICER, THREAD
from tests.support.gateway.fakes import CASE, FakeRpc, bearer, make_gateway_client
from tests.support.gateway.sessions import acting_for_company, signed_in

NOTHING: dict[str, Any] = {"items": [], "next": None}
WRITING = {"kind": "question", "text": "Where?"}
FORM = {"kind": "question", "text": "<b>Where?</b>", "key": "k-1", "public": "1"}


@pytest.mark.parametrize("address", ["/messages", "/work/messages"])
@pytest.mark.parametrize(("thread", "form"), [(THREAD, "/messages"), (SEEN_BY_OFFICER, "/work/messages")])
def test_both_urls_show_the_page_that_fits_the_reader(address: str, thread: dict[str, Any], form: str) -> None:
    _, gateway = signed_in({"rating.get_message": thread, "cases.list_items": FOUND}, **OF_PARKS)
    page = gateway.get(f"{address}/{MESSAGE['id']}")
    assert page.status_code == 200
    assert f'action="{form}/{MESSAGE["id"]}"' in page.text


def test_gateway_kinds_and_limits_match_those_of_rating() -> None:
    assert message_form.KINDS == domain.KINDS
    assert MAX_MESSAGE == MAX_TEXT


def test_the_text_finds_the_department() -> None:
    rpc = FakeRpc({"cases.list_items": FOUND, "rating.write_message": THREAD})
    response = make_gateway_client(rpc).post(
        "/api/v1/messages", json=WRITING, headers=bearer() | {"Idempotency-Key": "k-1"}
    )
    assert (response.status_code, response.headers["location"]) == (201, "/api/v1/messages/k7mq-4xhd-w2pn")
    [(message, competent, case, key)] = rpc.of("rating.write_message")
    assert (message["text"], competent, case, key) == (
        "Where?",
        {"department": "civil-affairs", "region": "511602"},
        None,
        "k-1",
    )
    assert len(rpc.calls) - len(rpc.of("identity.answer_protocol")) == 2


@pytest.mark.parametrize("resembling", [[], [{"department": "market-regulation", "region": "511602"}]])
def test_what_others_do_and_what_nobody_offers_goes_to_the_front_office(resembling: list[dict[str, Any]]) -> None:
    """If two departments fit, the one with more services gets the message. The writer does not have to know who is
    competent."""
    offered = [{"department": each, "region": "511602"} for each in ("housing", "civil-affairs", "civil-affairs")]

    def list_items(q: str | None, *_: object) -> dict[str, Any]:
        return {"items": resembling if q else offered, "elsewhere": [{}] if resembling and q else []}

    rpc = FakeRpc({"cases.list_items": list_items, "rating.write_message": THREAD})
    assert make_gateway_client(rpc).post("/api/v1/messages", json=WRITING, headers=bearer()).is_success
    competent = rpc.of("rating.write_message")[0][1]
    assert competent == {"department": "civil-affairs", "region": "511602", "is_front_office": True}


@pytest.mark.parametrize(
    ("online", "uncertain", "department"), [(True, False, "mines"), (True, True, "housing"), (False, False, "housing")]
)
def test_a_guide_gets_a_message_only_if_it_fits_and_has_staff(online: bool, uncertain: bool, department: str) -> None:
    guide = {"department": "mines", "region": "511602", "generated": True, "online": online}
    offered = [{"department": "housing", "region": "511602"}, guide, guide]

    def list_items(q: str | None, *_: object) -> dict[str, Any]:
        return {"items": [guide] if q else offered, "uncertain": uncertain}

    rpc = FakeRpc({"cases.list_items": list_items, "rating.write_message": THREAD})
    assert make_gateway_client(rpc).post("/api/v1/messages", json=WRITING, headers=bearer()).is_success
    assert rpc.of("rating.write_message")[0][1]["department"] == department


def test_a_case_is_shown_to_rating_as_its_applicant_sees_it() -> None:
    rpc = FakeRpc({"cases.get_case": CASE, "rating.write_message": THREAD})
    assert (
        make_gateway_client(rpc).post("/api/v1/messages", json=WRITING | {"case": "OH-1"}, headers=bearer()).is_success
    )
    assert rpc.of("rating.write_message")[0][1:3] == (None, CASE)


@pytest.mark.bad_input("a message that is 1 MB long, has an impossible map point, or names an unknown department")
@pytest.mark.parametrize(
    ("wrong", "pointer"),
    [
        ({"department": "gone"}, "/department"),
        ({"department": "civil-affairs", "case": "OH-1"}, "/department"),
        ({"kind": "joke"}, "/kind"),
        ({"text": "x" * (MAX_MESSAGE + 1)}, "/text"),
        ({"place": {"point": {"latitude": 100, "longitude": 1}}}, "/place/point/latitude"),
    ],
)
def test_invalid_input_returns_its_pointer_and_nothing_is_saved(wrong: dict[str, Any], pointer: str) -> None:
    rpc = FakeRpc({"cases.list_items": NOTHING})
    response = make_gateway_client(rpc).post("/api/v1/messages", json=WRITING | wrong, headers=bearer())
    assert (response.status_code, response.json()["errors"][0]["pointer"]) == (422, pointer)
    assert rpc.of("rating.write_message") == []


def test_staff_ask_for_the_departments_messages_and_others_for_their_own() -> None:
    closed = dict.fromkeys(domain.OUTCOMES, 0)
    listed = {"items": [MESSAGE], "next": None}
    rpc = FakeRpc({"rating.list_own_messages": listed, "rating.list_department_messages": listed | {"closed": closed}})
    gateway = make_gateway_client(rpc)
    assert gateway.get("/api/v1/messages", headers=bearer()).json() == listed
    assert gateway.get("/api/v1/messages?show=mine&limit=5", headers=bearer(**OF_PARKS)).json()["closed"] == closed
    assert rpc.of("rating.list_department_messages") == [("mine", None, 5)]


def test_handing_on_names_a_department_that_there_is() -> None:
    rpc = FakeRpc({"cases.list_items": FOUND, "rating.act_on_message": THREAD})
    body = {"action": "hand_on", "note": "Theirs", "department": "civil-affairs"}
    path = "/api/v1/messages/k7mq-4xhd-w2pn/actions"
    assert make_gateway_client(rpc).post(path, json=body, headers=bearer(**OF_PARKS)).is_success
    to = {"to": {"department": "civil-affairs", "region": "511602", "service_regions": ["511602"]}}
    assert rpc.of("rating.act_on_message") == [("k7mq-4xhd-w2pn", "hand_on", "Theirs", to | {"township": None})]


def test_the_page_asks_for_the_township_and_preselects_none() -> None:
    several = InvalidInput(
        [{"pointer": "/township", "rule": "township", "value": ["511602101", "511602102", "511602"]}]
    )
    answers = {"rating.get_message": SEEN_BY_OFFICER, "cases.list_items": FOUND, "rating.act_on_message": several}
    rpc, gateway = signed_in(answers, **OF_PARKS)
    given = {"action": "hand_on", "note": "Theirs", "department": "civil-affairs"}
    asked = gateway.post("/work/messages/k7mq-4xhd-w2pn", data=given).text
    assert asked.count('name="township"') == 3
    assert " checked" not in asked
    gateway.post("/work/messages/k7mq-4xhd-w2pn", data=given | {"township": "511602102"})
    assert [call[3]["township"] for call in rpc.of("rating.act_on_message")] == [None, "511602102"]


def test_a_message_is_handed_on_to_another_region_of_the_same_department() -> None:
    answers = {"rating.get_message": SEEN_BY_OFFICER, "cases.list_items": FOUND, "rating.act_on_message": THREAD}
    rpc, gateway = signed_in(answers, **OF_PARKS)
    assert "· Chengdu</option>" in gateway.get("/work/messages/k7mq-4xhd-w2pn?lang=en").text
    given = {"action": "hand_on", "note": "Theirs", "department": "civil-affairs 510104"}
    assert gateway.post("/work/messages/k7mq-4xhd-w2pn", data=given).status_code == 303
    details = rpc.of("rating.act_on_message")[0][3]
    assert (details["to"]["department"], details["region"]) == ("civil-affairs", "510104")


@pytest.mark.bad_input("markup in a message")
def test_message_form_has_an_idempotency_key_and_text_is_escaped() -> None:
    rpc, gateway = signed_in({"cases.list_items": FOUND, "rating.write_message": THREAD, "rating.get_message": THREAD})
    page = gateway.get("/messages/new").text
    assert 'name="key" value="' in page
    assert '<option value="civil-affairs">' in page
    sent = gateway.post("/messages/new", data=FORM)
    assert (sent.status_code, sent.headers["location"]) == (303, "/messages/k7mq-4xhd-w2pn?written=1")
    [(message, _, __, key)] = rpc.of("rating.write_message")
    assert (message["public"], key) == (True, "k-1")
    shown = gateway.get(sent.headers["location"]).text
    assert "&lt;b&gt;Where?&lt;/b&gt;" in shown
    assert "<i>East gate" not in shown


@pytest.mark.bad_input("too many messages in an hour")
@pytest.mark.parametrize(
    ("error", "status", "field"),
    [
        (InvalidInput([Fault(pointer="/place/point", rule="point", value=None)]), 422, "address"),
        (InvalidInput([Fault(pointer="/text", rule="required", value=None)]), 422, "text"),
        (TooManyAttempts(360), 429, "text"),
    ],
)
def test_what_was_typed_is_kept_when_something_is_wrong(error: Exception, status: int, field: str) -> None:
    _, gateway = signed_in({"cases.list_items": FOUND, "rating.write_message": error})
    page = gateway.post("/messages/new", data=FORM | {"latitude": "north", "longitude": "106"})
    assert page.status_code == status
    assert f'id="{field}-fault"' in page.text
    assert f'href="#{field}"' in page.text
    for markup in ("&lt;b&gt;Where?&lt;/b&gt;</textarea>", 'value="north"', 'value="k-1"', 'value="question" checked'):
        assert markup in page.text


def test_a_point_that_was_typed_goes_as_numbers() -> None:
    rpc, gateway = signed_in({"cases.list_items": FOUND, "rating.write_message": THREAD})
    gateway.post("/messages/new", data=FORM | {"latitude": "30.5", "longitude": "106.5", "address": "Gate"})
    location = {"point": {"latitude": 30.5, "longitude": 106.5}, "address": "Gate"}
    assert rpc.of("rating.write_message")[0][0]["place"] == location


def test_an_officer_sees_what_may_identify_somebody_before_it_is_published() -> None:
    refused = InvalidInput([Fault(pointer="/checked", rule="identifying", value=None)])
    answers = {"rating.get_message": SEEN_BY_OFFICER, "cases.list_items": FOUND, "rating.act_on_message": refused}
    rpc, gateway = signed_in(answers, **OF_PARKS)
    page = gateway.get("/work/messages/k7mq-4xhd-w2pn").text
    for action in OFFICERS:
        assert f'name="action" value="{action}"' in page
    assert "张三" in page
    again = gateway.post("/work/messages/k7mq-4xhd-w2pn", data={"action": "publish", "note": "typed"})
    assert again.status_code == 422
    assert 'id="checked-fault"' in again.text
    assert "typed</textarea>" in again.text
    assert rpc.of("rating.act_on_message")[0][3]["checked"] is False


def test_the_worklist_leads_to_each_message() -> None:
    listed = {"items": [MESSAGE | {"due_state": "overdue"}], "next": "c", "closed": dict.fromkeys(domain.OUTCOMES, 7)}
    rpc, gateway = signed_in({"rating.list_message_work": listed}, **OF_PARKS)
    page = gateway.get("/work/messages?shown=mine").text
    # the list does not show the text, because the writer is notified when somebody reads it
    assert "Where?" not in page
    assert rpc.of("rating.list_message_work") == [("mine", None, 20, "张三")]
    assert 'href="/work/messages/k7mq-4xhd-w2pn"' in page
    assert 'href="/work/messages?shown=mine&amp;cursor=c"' in page
    assert page.count(">7</dd>") == len(domain.OUTCOMES)


def test_a_message_of_another_department_is_refused() -> None:
    _, gateway = signed_in({"rating.get_message": NotPermitted("read_message")}, **OF_PARKS)
    assert gateway.get("/work/messages/k7mq-4xhd-w2pn", headers={"Accept": "text/html"}).status_code == 403


@pytest.mark.bad_input("markup in a message")
def test_everybody_reads_what_is_published() -> None:
    published = {
        "id": "k7mq-4xhd-w2pn",
        "kind": "question",
        "department": "civil-affairs",
        "received_on": "2026-11-01",
        "answered_on": "2026-11-03",
        "published_at": "2026-11-04T00:00:00Z",
        "entries": [
            {"is_answer": False, "on": "2026-11-01", "text": "<b>Where?</b>"},
            {"is_answer": True, "on": "2026-11-03", "text": "Here."},
        ],
    }
    answers = {"items": [published], "next": None}
    rpc = FakeRpc(
        {
            "cases.list_items": FOUND,
            "rating.list_published_messages": answers,
            "rating.get_published_message": published,
        }
    )
    gateway = make_gateway_client(rpc)
    page = gateway.get("/answers/?q=where&kind=joke").text
    assert rpc.of("rating.list_published_messages") == [("where", "", "", None, 20)]
    assert 'id="q"' in gateway.get("/answers/?q=" + "x" * 250).text
    assert rpc.of("rating.list_published_messages")[-1][0] == "x" * 200
    assert 'href="/answers/k7mq-4xhd-w2pn"' in page
    assert "&lt;b&gt;Where?&lt;/b&gt;" in page
    assert "Here." in gateway.get("/answers/k7mq-4xhd-w2pn").text


def test_the_list_says_why_a_message_about_a_record_has_no_text() -> None:
    withheld = MESSAGE | {"beginning": None, "is_withheld": True}
    _, gateway = signed_in({"rating.list_own_messages": {"items": [withheld], "next": None}})
    assert "涉及个人记录" in gateway.get("/messages").raise_for_status().text


def test_a_member_is_told_who_reads_the_companys_message_and_can_write_as_herself() -> None:
    _, client = acting_for_company({"cases.list_items": FOUND, "rating.get_message": THREAD})
    form = client.get("/messages/new?kind=complaint").text
    assert "您正以好味餐饮的名义留言" in form
    assert "只有您" not in form + client.get(f"/messages/{THREAD['id']}").text
    stop = re.search(r'action="(/account/companies/stop\?[^"]+)"', form)[1]
    assert client.post(stop).headers["location"].startswith("/messages/new?kind=complaint")


def test_a_message_begun_as_oneself_is_not_sent_for_a_company_chosen_in_another_tab() -> None:
    assert 'name="acting" value=""' in signed_in({"cases.list_items": FOUND})[1].get("/messages/new").text
    rpc, client = acting_for_company({"cases.list_items": FOUND, "rating.write_message": MESSAGE})
    client.post("/messages/new", data=FORM | {"acting": ""})
    assert rpc.of("rating.write_message") == []


def test_a_handler_of_named_services_is_offered_to_write_as_herself() -> None:
    _, client = acting_for_company({"cases.list_items": FOUND}, "food")
    page = client.get("/messages/new?kind=complaint")
    assert page.status_code == 403
    assert "以本人名义留言" in page.text
    assert 'name="text"' not in page.text
    assert 'action="/account/companies/stop?next=/messages/new%3Fkind%3Dcomplaint' in page.text

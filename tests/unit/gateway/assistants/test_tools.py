"""The tools at `/mcp` say what the pages say, take nothing personal, and explain every refusal."""

import json
import logging
import subprocess
import sys

import pytest

from gateway.assistants.tool_call import MAX_TEXT
from gateway.i18n import CATALOGUES
from gateway.rpc.calls import InternalError
from onehall.contracts.errors import NotFound, ServiceUnavailable, TooManyAttempts
from onehall.contracts.questions import conditional_documents
from tests.support.cases.company_item import company_item, field, text
from tests.support.gateway.city import named, set_city
from tests.support.gateway.fakes import BASE, FakeRpc, make_gateway_client
from tests.support.repository import ROOT

translate = CATALOGUES["en"]
ACCEPT = {"Accept": "application/json, text/event-stream"}
PING = {"jsonrpc": "2.0", "id": 1, "method": "ping"}
ITEM = company_item()
NOTHING = {"items": [], "total": 0, "did_you_mean": None, "elsewhere": [], "uncertain": False}


def call(rpc, tool, **arguments):
    rpc.answers.setdefault("cases.count_tool_call", None)
    params = {"name": tool, "arguments": {"language": "en"} | arguments}
    request = PING | {"method": "tools/call", "params": params}
    response = make_gateway_client(rpc, assistants=True).post("/mcp", json=request, headers=ACCEPT)
    return response.raise_for_status().json()["result"]


def describe(item=ITEM, **arguments):
    result = call(FakeRpc({"cases.get_item": item}), "describe_service", code="company", **arguments)
    assert json.loads(result["content"][0]["text"]) == result["structuredContent"]
    return result["structuredContent"]


def refusal(result):
    assert result["isError"]
    return result["content"][0]["text"]


def needs(described):
    documents = {document["code"]: document["conditions"] for document in described["documents"]}
    return documents, [question["name"] for question in described["open_questions"]]


def test_it_is_off_by_default():
    gateway = make_gateway_client(FakeRpc())
    assert [gateway.request(method, "/mcp").status_code for method in ("GET", "POST")] == [404, 404]


@pytest.mark.slow
def test_a_gateway_starts_without_importing_the_sdk():
    program = "import sys, gateway.server.main; sys.exit('mcp' in sys.modules or 'mcp_types' in sys.modules)"
    subprocess.run([sys.executable, "-c", program], cwd=ROOT, check=True)


def test_only_posts_are_served_and_none_from_the_page_of_another_site():
    gateway = make_gateway_client(FakeRpc(), assistants=True)
    assert gateway.get("/mcp", headers=ACCEPT).status_code == 405
    assert gateway.post("/mcp", json=PING, headers=ACCEPT | {"Host": "gateway:8000"}).status_code == 200
    rebound = {"Host": "other.example", "Origin": "http://other.example", "Sec-Fetch-Site": "same-origin"}
    assert gateway.post("/mcp", json=PING, headers=ACCEPT | rebound).status_code == 403


@pytest.mark.parametrize("path", ["/mcp", "/mcp/"])
def test_a_request_without_accept_is_served_at_both_paths(path):
    gateway = make_gateway_client(FakeRpc(), assistants=True)
    assert gateway.post(path, json=PING, headers={"Accept": ""}).json()["result"] == {}


def test_an_unknown_tool_is_an_error_of_the_protocol():
    request = PING | {"method": "tools/call", "params": {"name": "apply"}}
    error = make_gateway_client(FakeRpc(), assistants=True).post("/mcp", json=request, headers=ACCEPT).json()["error"]
    assert error["code"] == -32602
    assert "find_services" in error["message"]


@pytest.mark.parametrize(
    ("tool", "argument"), [("find_services", "words"), ("describe_service", "code"), ("get_progress", "progress_code")]
)
def test_every_tool_is_rate_limited(tool, argument):
    rpc = FakeRpc({"cases.count_tool_call": TooManyAttempts(1)})
    assert "too many calls" in refusal(call(rpc, tool, **{argument: "abcde-fghjk"}))


def test_each_answer_narrows_the_documents():
    rows = ["One for each: Shareholder", "Only if: the answer to “Type” is Person"]
    always = {"charter": [], "holder-id": rows}
    assert needs(describe()) == (always | {"fire-plan": ["Only if: Area ≥ 500 m²"]}, ["situation", "area"])
    assert needs(describe(answers={"situation": "Change", "area": 499.5})) == (always | {"old-licence": []}, [])
    described = describe(answers='{"situation": "new", "area": "500"}')
    assert needs(described) == (always | {"fire-plan": []}, [])
    assert described["url"] == f"{BASE}/items/company?lang=en"


def with_nested_questions():
    fields = {
        "rents": field("租房", "Rents", {"type": "boolean"}),
        "since": field("起租日", "Since", {"format": "date"}, show_if={"rents": [True]}),
        "rent": field("月租金", "Rent", kind="amount", show_if={"rents": [True]}),
        "months": field("月数", "Months", {"type": "integer", "maximum": 12}, show_if={"rents": [True]}),
        "total": field("合计", "Total", kind="amount", computed={"sum": ["rent", "months"]}, show_if={"rents": [True]}),
    }
    document = ITEM["documents"][0]
    documents = [
        document | {"code": "lease", "only_within": {"since": {"from": "2026-01-01"}}},
        document | {"code": "invoices", "only_within": {"total": {"from": "1000"}}},
    ]
    return company_item(form={"properties": fields}, layout=[], documents=documents)


@pytest.mark.parametrize(
    ("answers", "still_open"),
    [
        ({"rents": False, "since": "2026-05-01"}, []),
        ({"rents": True, "since": "2026-05-01", "rent": "999", "months": 1}, []),
        ({"rents": True, "since": "2025-12-31", "rent": "998", "months": 1}, []),
        ({"rents": True, "rent": "999"}, ["since", "months"]),
        ({}, ["rents"]),
    ],
)
def test_the_documents_are_those_of_a_draft_once_no_question_is_open(answers, still_open):
    item = with_nested_questions()
    documents, questions = needs(describe(item, answers=answers))
    assert questions == still_open
    if still_open:
        assert [code for code in documents if documents[code]] == ["lease", "invoices"]
    else:
        in_draft = conditional_documents.resolve(item, answers)["documents"]
        assert documents == {document["code"]: [] for document in in_draft}


@pytest.mark.parametrize(
    ("arguments", "explained"),
    [
        ({"answers": {"company": "张三"}}, "Only these questions can be answered here: rents, since, rent, months."),
        ({"answers": {"rents": "张三"}}, "rents: We do not know this value. Use one of these: true, false."),
        ({"answers": {"since": "2026-02-30"}}, "since: Enter a real date"),
        ({"answers": {"rent": ["张三"]}}, "rent: Enter a number"),
        ({"answers": {"months": 13}}, "12"),
        ({"answers": {"months": 1.5}}, "months: "),
        ({"answers": "张三"}, "answers: "),
        ({"name": "张三"}, "name: "),
        ({"district": "张三"}, "This does not name one district."),
    ],
)
def test_a_wrong_argument_is_explained_and_neither_repeated_nor_logged(arguments, explained, caplog):
    caplog.set_level(logging.DEBUG)
    rpc = FakeRpc({"cases.get_item": with_nested_questions()})
    message = refusal(call(rpc, "describe_service", code="company", **arguments))
    assert explained in message
    assert "张三" not in message + caplog.text


def test_a_whole_number_may_have_a_decimal_point():
    answers = {"rents": True, "since": "2025-12-31", "rent": "998", "months": 2.0}
    assert needs(describe(with_nested_questions(), answers=answers)) == ({"invoices": []}, [])


def test_a_counter_only_service_says_so_and_a_long_guide_is_cut():
    described = describe(company_item(handling="counter", guide={"conditions": text("条件", "x" * (MAX_TEXT + 1))}))
    assert (described["filing"], described["notes"][0]) == ("counter_only", translate("item-handling.counter"))
    assert described["conditions"][-1] == translate("assistant.cut", text="x" * MAX_TEXT)


def test_a_guide_without_facts_claims_none():
    guide = {key: value for key, value in ITEM.items() if key not in ("fee", "promised_days", "statutory_days")}
    described = describe(guide | {"online": False, "documents": []})
    assert [described["fee"], *described["time_limit"]] == [translate("item.unknown")] * 2
    assert described["notes"][:2] == [translate("item.not-online"), translate("item.documents-unknown")]


def test_a_withdrawn_service_names_its_successor_and_no_documents():
    described = describe(ITEM | {"withdrawn": {"successor": {"item": "firm", "item_name": text("企业", "Firm")}}})
    assert (described["filing"], described["successor"]["code"]) == ("withdrawn", "firm")
    assert "documents" not in described


def test_a_district_gets_its_own_guide_and_without_one_the_result_says_whose_it_is():
    regions = {"511602": named("广安区"), "511603": named("前锋区")}
    set_city(regions=[{"code": code, "name": name} for code, name in regions.items()])
    siblings = [{"code": f"company-{code}", "region": code, "region_name": name} for code, name in regions.items()]
    rpc = FakeRpc({"cases.get_item": lambda code: ITEM | {"siblings": siblings} | siblings[code.endswith("3")]})
    unsettled = call(rpc, "describe_service", code="company-511602")["structuredContent"]
    assert unsettled["notes"][0].startswith("The details below are for ")
    assert len(unsettled["districts"]) == 2
    own = call(rpc, "describe_service", code="company-511602", district="前锋")["structuredContent"]
    assert (own["url"], own["districts"]) == (f"{BASE}/items/company-511603?district=511603&lang=en", [])
    village = call(rpc, "describe_service", code="company-511602", district="511603100201")["structuredContent"]
    assert village["code"] == "company-511603"
    assert "(511603)" in refusal(call(rpc, "describe_service", code="company-511602", district="999999"))


def test_a_failed_search_leads_to_the_city_and_its_words_are_not_kept():
    rpc = FakeRpc({"cases.list_items": NOTHING})
    found = call(rpc, "find_services", words="残疾", applicant="company", district=None)["structuredContent"]
    assert (found["notes"][0], found["url"]) == (translate("home.nothing-found"), f"{BASE}/messages/new?lang=en")
    ((words, _, _, _, limit, audience, _, has_facets, _),) = rpc.of("cases.list_items")
    assert (words, limit, audience, has_facets) == ("残疾", 5, "organisation", False)


@pytest.mark.parametrize(
    ("error", "explained"),
    [
        (NotFound("progress"), translate("progress.unknown")),
        (TooManyAttempts(61), translate("progress.too-many", minutes=2)),
        (ServiceUnavailable("cases"), "again"),
        (InternalError("SELECT"), translate("problem.internal.detail")),
    ],
)
def test_a_failed_lookup_is_a_result_without_the_code(error, explained):
    message = refusal(call(FakeRpc({"cases.get_progress": error}), "get_progress", progress_code="abcde-fghjk"))
    assert explained in message
    assert "abcde" not in message


def test_a_service_of_another_site_is_online_and_names_that_site():
    item = ITEM | {"online": False, "external": {"url": "https://tax.example/proof", "name": {"en": "E-tax"}}}
    described = describe(item)
    assert described["filing"] == "online"
    assert "You apply for this service on another site: E-tax (tax.example)." in described["notes"]
    assert translate("item.not-online") not in described["notes"]
    found = call(FakeRpc({"cases.list_items": NOTHING | {"items": [item], "total": 1}}), "find_services", words="tax")
    assert found["structuredContent"]["services"][0]["filing"] == "online"

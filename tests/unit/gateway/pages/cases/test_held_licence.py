"""Staff read what an approval or a reopening does to the licence that a case acts on."""

from __future__ import annotations

import html
import re
from typing import Any

import pytest

from gateway.i18n import CATALOGUES, LANGUAGES
from onehall.contracts.errors import InvalidInput
from onehall.contracts.questions import held_licence
from services.cases.catalogue.source.compiler import compile_item
from tests.support.gateway.fakes import FILE, FakeRpc, GatewayClient, make_gateway_client, web_session

PAGE = "/cases/OH-1?lang=en"
ACTIONS = "/cases/OH-1/actions?lang=en"
translate = CATALOGUES["en"]


def named(text: str) -> dict[str, str]:
    return dict.fromkeys(LANGUAGES, text)


def stated(name: str, value: str) -> dict[str, Any]:
    return {"name": name, "title": named(name), "value": value, "format": None, "labels": {}}


LICENCE = {
    "effect": "replaces",
    "name": named("Pond licence"),
    "number": "OH-0-1",
    "fields": [stated("Fish", "carp")],
    "changes": [stated("Fish", "bass"), stated("Water", "well")],
    "changed_tables": [named("Ponds")],
    "valid_until": None,
    "is_handed_back": False,
    "is_restored_by_reopening": False,
    "obstacle": None,
}


def officer(licence: dict[str, Any], refusal: InvalidInput | None = None, **more: Any) -> GatewayClient:
    file = FILE | {"actions": ["approve", "reopen"], "assigned": "me", "licence": licence} | more
    session = web_session(roles=["officer"], department="civil-affairs")
    gateway = make_gateway_client(
        FakeRpc({"cases.get_case_file": file, "cases.act_on_case": refusal, "identity.get_web_session": session})
    )
    gateway.cookies.set("onehall_web", "w-1")
    return gateway


def test_a_step_without_a_draft_shows_what_changes_and_what_is_added() -> None:
    page = officer(LICENCE, actions=[]).get(PAGE).text
    assert translate("licence.becomes", value="bass") in page
    assert translate("licence.added", value="well") in page
    assert translate("licence.table-changes") in page


def test_the_page_shows_what_is_removed() -> None:
    removals = {"fields": ["Fish"], "tables": [named("Carts")]}
    page = officer(LICENCE | {"changes": []}, licence_removals=removals, actions=[]).get(PAGE).text
    assert page.count(translate("licence.removed")) == 2
    assert page.count("carp") == 1
    draft = FILE["result_draft"] | {"before": LICENCE["fields"]}
    page = officer(LICENCE, licence_removals=removals, result_draft=draft).get(PAGE).text
    assert translate("result-draft.removed", value="carp") in page
    assert translate("licence.removed") in page
    assert translate("licence.table-changes") in page


def test_a_correction_shows_the_values_of_another_licence_before_it_is_sent() -> None:
    result = {"code": "stall", "name": "摊点证", "form": "certificate", "effect": "replaces"}
    source = {"code": "stall", "name": "变更", "department": "civil-affairs", "region": "511602", "result": result}
    source |= {"promised_days": 5, "statutory_days": 10}
    source["asks"] = {"摊点": {"place": "经营地点", "carts": {"title": "餐车", "rows": {"plate": "车牌号"}}}}
    item = compile_item(source, "stall", online=True)
    item = held_licence.with_choices(item, {number: named(number) for number in ("OH-0-1", "OH-2-1")})
    filed = item["example"] | {"held_licence": "OH-0-1", "place": "North", "carts": [{"id": "a", "plate": "X1"}]}
    followed = {"place": "South", "carts": [{"id": "b", "plate": "X2"}]}
    file = FILE | {"item": item, "case": FILE["case"] | {"form": filed}, "actions": ["correct"]}
    rpc = FakeRpc({"cases.get_case_file": file, "cases.get_followed_answers": followed, "cases.act_on_case": {}})
    rpc.answers["identity.get_web_session"] = web_session()
    gateway = make_gateway_client(rpc)
    gateway.cookies.set("onehall_web", "w-1")

    def send(page: str) -> Any:
        inputs = re.findall(r'<input type="hidden" name="(_[a-z_]+)" value="([^"]*)"', page)
        fields = {name: html.unescape(value) for name, value in inputs} | {"place": "North", "held_licence": "OH-2-1"}
        return gateway.post("/cases/OH-1/correct?lang=en", data=fields, follow_redirects=False)

    shown = send(gateway.get("/cases/OH-1/correct").text)
    assert translate("licence.followed") in shown.text
    assert "South" in shown.text
    assert send(shown.text).status_code == 303
    (sent,) = (arguments[3] for arguments in rpc.of("cases.act_on_case"))
    assert (sent["held_licence"], sent["place"], sent["carts"]) == ("OH-2-1", "North", followed["carts"])


def test_the_question_about_a_shorter_licence_names_the_day() -> None:
    refusal = InvalidInput([{"pointer": "/confirmed", "rule": "confirm", "value": "shortens-licence:2026-12-31"}])
    question = officer(LICENCE, refusal).post(ACTIONS, data={"action": "approve", "_version": "1"}).text
    assert translate("licence.shorter", day=translate.day("2026-12-31")) in question


@pytest.mark.parametrize("is_restored", [True, False])
def test_the_question_before_reopening_names_the_licence_that_comes_back(is_restored: bool) -> None:
    gateway = officer(LICENCE | {"is_restored_by_reopening": is_restored})
    question = gateway.post(ACTIONS, data={"action": "reopen", "note": "A mistake.", "_version": "1"}).text
    assert translate("refusal.ends-reopen") in question
    assert (translate("licence.restored", name="Pond licence", number="OH-0-1") in question) == is_restored


def confirm(*warnings: str) -> InvalidInput:
    return InvalidInput([{"pointer": "/confirmed", "rule": "confirm", "value": warning} for warning in warnings])


def test_one_sentence_names_all_that_a_renewal_changes() -> None:
    licence = LICENCE | {"changes": [stated("Fish", "bass") | {"name": "q1"}]}
    refusal = confirm("renewal-changes:q1", "renewal-changes:annex")
    question = officer(licence, refusal).post(ACTIONS, data={"action": "approve", "_version": "1"}).text
    assert question.count(translate("licence.renewal-changes", details="Fish, the annex")) == 1


@pytest.mark.parametrize(
    ("warning", "words"),
    [
        ("renewal-early:2026-12-02", "begins on 2 December 2026"),
        ("renewal-expired:2026-03-01", "was 1 March 2026"),
        ("renewal-gap:2026-03-01", "only on 1 March 2026"),
        ("renewal-undated", "no last day"),
        ("same-licence:OH-0-1", "already has OH-0-1"),
        ("holds-licence:OH-0-1", "has certificate OH-0-1"),
        ("unused-answer:annex", "differ in: the annex"),
        ("placeholder:annex", "word for word in: the annex"),
        ("unread-form", "Read that form"),
        ("no-change", "Nothing changes"),
        ("extends-licence:2036-03-02", "to 2 March 2036"),
        ("other-holder", "may name the wrong person"),
        ("dead-applicant", "The holder has died"),
        ("cancelled-before:OH-0", "Case OH-0 has cancelled"),
    ],
)
def test_each_warning_has_its_sentence(warning: str, words: str) -> None:
    assert words in officer(LICENCE, confirm(warning)).post(ACTIONS, data={"action": "approve", "_version": "1"}).text


@pytest.mark.parametrize("is_competent", [True, False])
def test_a_card_that_is_still_valid_holds_up_the_approval_and_leads_to_its_revocation(is_competent: bool) -> None:
    details = {"fields": [stated("Fish", "carp")], "valid_until": None, "may_revoke": True} if is_competent else None
    card = {"case": "OH-0", "department": "civil-affairs", "region": "511602", "is_meant": True, "details": details}
    on_paper = LICENCE | {"number": None, "fields": [], "changes": [], "changed_tables": []}
    assert 'value="approve"' in officer(on_paper).get(PAGE).text
    page = officer(on_paper, held_licences={"items": [card], "total": 1}).get(PAGE).text
    assert "The certificate of case OH-0 is still valid" in page
    assert 'value="approve"' not in page
    assert ("/cases/OH-0/result?for_case=" in page) == is_competent
    assert (translate("licence.held-ask") in page) != is_competent


@pytest.mark.parametrize(
    ("waiting", "location"), [("202603020000000017", "/cases/202603020000000017"), ("//x", "/cases/OH-0/result")]
)
def test_a_revocation_leads_back_to_the_case_that_waits_for_it(waiting: str, location: str) -> None:
    session = web_session(roles=["officer"], department="civil-affairs")
    gateway = make_gateway_client(FakeRpc({"cases.revoke_result": None, "identity.get_web_session": session}))
    gateway.cookies.set("onehall_web", "w-1")
    sent = {"reason": "ground-gone", "note": "The holder has died.", "sure": "yes"}
    response = gateway.post(f"/cases/OH-0/result/revocation?for_case={waiting}", data=sent, follow_redirects=False)
    assert response.headers["location"] == location


def test_the_officer_confirms_a_companys_name_and_reads_how_it_is_changed() -> None:
    change = {"describes_change": True, "needs_check": True, "unstated": [stated("What changes", "Our name")]}
    page = officer(LICENCE, result_draft=FILE["result_draft"] | change | {"company_name": "Old Clinic"}).get(PAGE).text
    assert "the holder is to be named Old Clinic" in page
    assert "entered at a counter" in page

"""A browser evaluates conditions and computed values as the server does."""

from __future__ import annotations

import html
import json
import re
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import product
from typing import Any

import pytest
from playwright.sync_api import Page, Route, expect

from gateway.pages.forms.fields import posted_values
from gateway.pages.forms.formulas import formulas_of
from gateway.web.templates import STATIC
from onehall.contracts.questions import Form, held_licence
from onehall.contracts.typed_forms import as_meant
from services.cases.catalogue.source.compiler import compile_item
from tests.support.cases.company_item import company_answers, company_item, field, text
from tests.support.cases.subsidy_item import subsidy_item
from tests.support.e2e.pages import SHARED
from tests.support.gateway.applicant_client import KEY, FakeDraft, Filled
from tests.support.gateway.fakes import CASE, FakeRpc, GatewayClient, make_gateway_client, web_session
from tests.support.gateway.kiosk import signed_in as at_kiosk
from tests.support.gateway.staff_case import PAGE, staff
from tests.support.repository import ROOT

ITEM = company_item(documents=[])


@pytest.fixture
def page() -> Iterator[Page]:
    with SHARED.using() as browser, browser.new_context() as context:
        yield context.new_page()


def show_forms(page: Page, forms: list[str]) -> None:
    page.set_content("".join(f"<form>{each}</form>" for each in forms))
    for script in ("numbers.js", "conditions.js"):
        page.add_script_tag(path=STATIC / script)
    page.dispatch_event("form", "input")


def attribute(value: Any) -> str:
    return f'"{html.escape(json.dumps(value))}"'


@contextmanager
def opened(gateway: GatewayClient, path: str) -> Iterator[Page]:
    # fetch everything first: the gateway's event loop cannot run inside that of Playwright
    responses = {path: gateway.get(path)}
    responses |= {url: gateway.get(url) for url in re.findall('(?:src|href)="(/static/[^"]+)"', responses[path].text)}

    def respond(route: Route) -> None:
        response = responses.get(route.request.url.removeprefix("http://127.0.0.1"))
        if response is None:
            route.abort()
            return
        kept = {name: response.headers.get(name, "") for name in ("content-type", "content-security-policy")}
        route.fulfill(status=response.status_code, headers=kept, body=response.content)

    with SHARED.using() as browser, browser.new_context() as context:
        page = context.new_page()
        page.route("**/*", respond)
        page.goto(f"http://127.0.0.1{path}")
        yield page


def test_conditions_agree_with_the_table_of_cases(page: Page) -> None:
    cases, forms = json.loads((ROOT / "tests/support/cases/condition_cases.json").read_text()), []
    for case in cases:
        inputs = "".join(
            f'<input name="{name}" value="{value}">'
            for name, answer in case["answers"].items()
            for value in posted_values(answer if isinstance(answer, list) else [answer])
        )
        one_of = attribute({name: posted_values(values) for name, values in case["one_of"].items()})
        forms.append(
            f"{inputs}<fieldset data-show-if={one_of} data-show-within={attribute(case['within'])}"
            f" data-show-any={attribute(case.get('any', []))}></fieldset>"
        )
    show_forms(page, forms)
    shown = page.locator("fieldset").evaluate_all("parts => parts.map(part => !part.hidden)")
    assert [case["name"] for case, is_shown in zip(cases, shown, strict=True) if is_shown != case["is_met"]] == []


def test_computed_values_agree_with_the_server(page: Page) -> None:
    typed = ("", "0", "1", "1.005", "-0.125", "3", "5万", "¥1,000.5", "５００元", "900719925474.01", "many")
    wan, forms, expected = field("", "", kind="amount", unit=text("万元", "wan")), [], []
    for (operation, kind), a, b in product(
        (("sum", "amount"), ("difference", "amount"), ("product", "amount"), ("share", "decimal")), typed, typed
    ):
        schema = {"properties": {"a": wan, "b": wan, "c": field("", "", kind=kind, computed={operation: ["a", "b"]})}}
        form = Form.of({"form": schema})
        inputs = f'<input name="a" data-unit="万元" value="{a}"><input name="b" data-unit="万元" value="{b}">'
        forms.append(f"{inputs}<output data-formula={attribute(formulas_of(form, {})['c'])}></output>")
        expected.append(form.asked(as_meant(schema, {"a": a, "b": b})).get("c", "—"))
    show_forms(page, forms)
    expect(page.locator("output")).to_have_text(expected)


def test_units_and_unknown_values_agree_with_the_server() -> None:
    item = subsidy_item()
    gateway = make_gateway_client(FakeRpc({"identity.get_web_session": web_session(), **FakeDraft(item).answers}))
    gateway.cookies.set("onehall_web", "w-1")
    changes = [("cost", "4"), ("has_refund", False), ("rate", 12), ("rate", 50), ("audit_cost", "7")]
    changes += [("has_refund", True), ("refund", "100"), ("rate", None), ("has_refund", False), ("cost", None)]
    answers = {}
    with opened(gateway, f"/drafts/{KEY}/questions/1") as page:
        for name, value in changes:
            answers[name] = value
            if isinstance(value, bool):
                page.check(f"[name={name}][value={json.dumps(value)}]")
            else:
                page.fill(f"#{name}", str(value or ""))
            computed = [answer.value or "—" for answer in Form.of(item).walk(answers) if answer.question.computed]
            expect(page.locator("output[data-formula]")).to_have_text(computed)


def test_questions_and_shares_follow_what_an_applicant_types() -> None:
    draft = FakeDraft(ITEM)
    draft.form = company_answers()
    gateway = make_gateway_client(FakeRpc({"identity.get_web_session": web_session(), **draft.answers}))
    gateway.cookies.set("onehall_web", "w-1")
    with opened(gateway, f"/drafts/{KEY}/questions/1") as page:
        expect(page.locator("#exits")).to_be_hidden()
        page.fill("#area", "500")
        expect(page.locator("#exits")).to_be_visible()
    with opened(gateway, f"/drafts/{KEY}/questions/holders-k3") as page:
        page.fill("#holders-k3-capital", "20")
        expect(page.locator("#holders-k3-share")).to_have_text("66.67")


def test_an_officer_sees_the_granted_amount_while_typing() -> None:
    case = CASE | {"status": "accepted", "form": company_answers()}
    with opened(
        staff(file={"item": ITEM, "case": case, "actions": ["approve", "request_correction"]})[1], PAGE
    ) as page:
        page.fill('[name="granted.months"]', "2")
        expect(page.locator("#result-draft output")).to_have_text("3012.50")


def many_licences() -> FakeDraft:
    result = {"code": "stall", "name": "摊点证", "form": "certificate", "effect": "ends"}
    source = {"code": "stall", "name": "注销", "department": "civil-affairs", "region": "511602", "result": result}
    item = compile_item(source | {"promised_days": 5, "statutory_days": 10}, "stall", online=True)
    item = held_licence.with_choices(item, {"OH-2-1": {"zh-Hans": "南街"}}, has_unlisted=True)
    return FakeDraft(item, {"held_licence": "OH-2-1"})


SENT_LICENCE = "control => new FormData(control.form).getAll('held_licence')"


def test_an_older_licence_is_typed_and_a_later_choice_replaces_it() -> None:
    draft = many_licences()
    gateway = make_gateway_client(FakeRpc({"identity.get_web_session": web_session(), **draft.answers}))
    gateway.cookies.set("onehall_web", "w-1")
    path = f"/drafts/{KEY}/questions/1"
    with opened(gateway, path) as page:
        number = page.locator("#unlisted-number")
        number.fill("OH-1-1")
        assert number.evaluate(SENT_LICENCE) == ["OH-1-1", ""]
        page.select_option("#held_licence", "paper")
        assert number.evaluate(SENT_LICENCE) == ["", "paper"]
    # without scripts, the list keeps its choice
    gateway.post(path, data=Filled(gateway.get(path).text).fields | {"held_licence": ["OH-1-1", "OH-2-1"]})
    assert draft.form["held_licence"] == "OH-1-1"


def test_a_kiosk_sends_either_the_typed_licence_or_the_touched_one() -> None:
    _, gateway = at_kiosk(**many_licences().answers)
    with opened(gateway, f"/kiosk/drafts/{KEY}/questions/held-licence") as page:
        number = page.locator("#unlisted-number")
        number.fill("OH-1-1")
        assert number.evaluate(SENT_LICENCE) == ["OH-1-1"]
        assert page.locator("button[value=paper]").evaluate(SENT_LICENCE) == []

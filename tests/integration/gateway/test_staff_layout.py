"""What staff see in the windows that offices have. Layout needs a browser, but no services: they are fakes here."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

# The fakes would load this in the thread of `showing`, and a thread that is the first to import it can never be joined
import eventlet  # noqa: F401
import pytest
from playwright.sync_api import expect

from onehall.contracts.errors import Fault, InvalidInput
from tests.harness.variants import long
from tests.support.checks.accessibility import require_for_everybody, require_no_violations
from tests.support.e2e.pages import browser, follow, read_draft, visiting  # noqa: F401 - fixtures
from tests.support.gateway.fakes import BASE, CASE, ITEM, NAME, RESULT_DRAFT, documents_of
from tests.support.gateway.staff_case import PAGE, staff, with_worklist

pytestmark = [pytest.mark.slow, pytest.mark.long]

FIELDS = {name: {"x-title": NAME, "type": "string", "maxLength": 20} for name in ("a", "b", "c", "amount")}
RESULT = {"name": NAME, "electronic": True, "granted": {"required": ["amount"], "properties": FIELDS}}
TO_DECIDE = {
    "item": ITEM | {"result": RESULT},
    "case": CASE | {"status": "accepted"},
    "actions": ["approve", "refuse", "request_correction", "suspend"],
    "decisions": ["accept_and_approve"],
}
SCAN = '<svg xmlns="http://www.w3.org/2000/svg" width="1240" height="1754"/>'
IS_UNCOVERED = """element => {
    const box = element.getBoundingClientRect();
    return [box.top + 2, box.bottom - 2].every(
        y => element.contains(document.elementFromPoint(box.left + box.width / 2, y)));
}"""


@contextmanager
def showing(browser, gateway, url, width, height, *, scripts=True):  # noqa: F811
    def respond(route):
        request = route.request
        headers = {name: value for name, value in request.headers.items() if name in ("accept", "content-type")}
        if request.url.endswith(("/pages/1", "/small")):
            route.fulfill(content_type="image/svg+xml", body=SCAN)
            return
        # the gateway needs an event loop, and Playwright has this thread's
        sent = {"content": request.post_data_buffer, "headers": headers}
        response = thread.submit(gateway.request, request.method, request.url, **sent).result()
        route.fulfill(status=response.status_code, content_type=response.headers["content-type"], body=response.content)

    with ThreadPoolExecutor(1) as thread, visiting(browser, BASE, scripts=scripts) as page:
        page.route("**/*", respond)
        page.set_viewport_size({"width": width, "height": height})
        page.goto(url)
        yield page


@pytest.mark.parametrize(
    ("width", "height", "text"),
    [
        (1366, 650, "usual"),
        (390, 844, "usual"),
        (1366, 650, "large"),
        long(1280, 720, "usual"),
        long(390, 844, "large"),
    ],
)
def test_no_field_and_no_error_of_a_decision_is_covered(browser, width, height, text):  # noqa: F811
    error = InvalidInput([Fault(pointer="/granted/amount", rule="required", value=True)])
    _, gateway = staff(file=TO_DECIDE, act_on_case=error)
    with showing(browser, gateway, f"{PAGE}?lang=zh-Hans&text-size={text}", width, height) as page:
        read_draft(page)
        follow(page.locator(".oh-decisions button").first)
        assert page.locator(".govuk-error-summary").evaluate(IS_UNCOVERED)
        page.locator(".govuk-error-summary a").click()
        expect(page.locator(".govuk-form-group--error input")).to_be_in_viewport()
        for part in ("label", ".govuk-error-message", "input"):
            assert page.locator(f".govuk-form-group--error {part}").evaluate(IS_UNCOVERED), part
        page.locator("main details:not(.oh-desk__callers)").evaluate_all("all => all.forEach(one => one.open = true)")
        # handles, because the menu closes when the focus moves to a pane
        fields = page.locator("main :is(input, select, textarea):visible").element_handles()
        assert len(fields) > len(FIELDS)
        for field in fields:
            field.focus()
            # with scripts, people see a file picker's button instead of its input
            shown = field.query_selector("xpath=../label") if field.get_attribute("type") == "file" else field
            assert shown.evaluate(IS_UNCOVERED), field.get_attribute("name")
        assert page.locator(".oh-desk__bar").evaluate("bar => bar.scrollHeight <= bar.clientHeight")


@pytest.mark.parametrize(("width", "height", "rows"), [(1366, 650, 14), (390, 600, 24)], ids=["pane", "window"])
def test_a_press_approves_no_draft_that_was_never_in_view(browser, width, height, rows):  # noqa: F811
    error = InvalidInput([Fault(pointer="/granted/amount", rule="required", value=True)])
    asks = dict.fromkeys(RESULT_DRAFT["asks"], "no")
    draft = RESULT_DRAFT | {"fields": RESULT_DRAFT["fields"] * rows, "photo": "p-1", "asks": asks}
    rpc, gateway = staff(file=TO_DECIDE | {"result_draft": draft}, act_on_case=error)
    with showing(browser, gateway, PAGE, width, height) as page:
        approve = page.locator(".oh-decisions button").first
        page.locator("#result-draft input").first.evaluate("field => field.focus({preventScroll: true})")
        approve.click()
        expect(page.locator("#result-draft-unseen")).not_to_be_empty()
        expect(page.locator("#result-draft-unseen")).to_be_in_viewport()
        assert not rpc.of("cases.act_on_case")
        read_draft(page)
        follow(approve)
        assert len(rpc.of("cases.act_on_case")) == 1


def test_the_shortcut_leads_through_a_long_draft(browser):  # noqa: F811
    error = InvalidInput([Fault(pointer="/granted/amount", rule="required", value=True)])
    draft = RESULT_DRAFT | {"fields": RESULT_DRAFT["fields"] * 20}
    rpc, gateway = staff(file=TO_DECIDE | {"result_draft": draft}, act_on_case=error)
    with showing(browser, gateway, PAGE, 1366, 650) as page:
        page.keyboard.type("aaaa")
        follow(page.locator("button:focus"))
        assert len(rpc.of("cases.act_on_case")) == 1


@pytest.mark.parametrize("language", ["zh-Hans", long("en")])
def test_the_months_of_a_payment_are_not_cut_off(browser, language):  # noqa: F811
    asks = RESULT_DRAFT["asks"] | {"granted_line": "folded", "concerned": "required", "payment": "required"}
    draft = RESULT_DRAFT | {"asks": asks}
    _, gateway = staff(file=case_of_imported_guide(BY_PERSON, 0) | {"result_draft": draft})
    with showing(browser, gateway, f"{PAGE}?lang={language}", 1366, 650) as page:
        for name in ("first_month", "last_month"):
            field = page.locator(f"[name='result.payment.{name}']")
            expect(field).to_be_in_viewport(ratio=1)
            width = field.bounding_box()["width"]
            field.evaluate("field => Object.assign(field.style, {width: 'auto', flex: 'none'})")
            assert width >= field.bounding_box()["width"], name


COMPANY = "广安市广安区思源现代农业综合开发有限责任公司"
VERIFIED = {"name": "陈晓明", "verification": {"method": "registry", "at": "2026-01-05T02:00:00+00:00"}}
BY_PERSON = {
    "identity": "verified",
    "route": "self",
    "person": VERIFIED,
    "company": None,
    "agent": None,
    "comparisons": {"full_name": "same"},
}
BY_COMPANY = BY_PERSON | {"person": None, "company": COMPANY, "agent": VERIFIED}
COMPANY_PARTY = {
    "role": "applicant",
    "kind": "company",
    "name": COMPANY,
    "credit_code": "91511602MA6200001X",
    "former_names": [],
    "state": "registered",
}
BY_UNVERIFIED = BY_PERSON | {
    "identity": "unverified",
    "person": VERIFIED | {"verification": None},
    "comparisons": {"full_name": "not-compared"},
}


def case_of_imported_guide(filed_by, missing):
    """An imported guide has a long name and many materials. None of them is linked to an answer, and the office may
    attach a file as the result."""
    codes = [f"m-{index}" for index in range(19)]
    material = dict.fromkeys(NAME, "申请人所在单位出具的在职证明及营业执照副本")
    name = dict.fromkeys(NAME, "设立、变更、延续、注销民办非学历职业技能培训机构")
    scan = {"name": "scan.png", "length": 9, "received": 9, "status": "clean", "fault": None, "media_type": "image/png"}
    lacking = codes[len(codes) - missing :]
    entries = [
        {"code": code, "types": ["png"], "files": [] if code in lacking else [scan | {"id": code}]} for code in codes
    ]
    documents = [{"code": code, "name": material, "required": True, "source": "applicant"} for code in codes]
    return {
        "item": ITEM | {"name": name, "documents": documents, "result": {"name": NAME, "electronic": False}},
        "case": CASE | {"item_name": name, "due": CASE["due"] | {"state": "running", "on": "2026-11-03"}},
        "documents": documents_of(*entries, missing=lacking),
        "choices": {"request_correction": codes},
        "decisions": ["accept_and_approve", "accept_and_refuse"],
        "filed_by": filed_by,
        "parties": [COMPANY_PARTY] if filed_by["company"] else [],
    }


@pytest.mark.parametrize("language", ["zh-Hans", "en"])
@pytest.mark.parametrize(
    ("filed_by", "missing", "name"),
    [(BY_PERSON, 0, "陈晓明"), (BY_PERSON, 12, "陈晓明"), (BY_COMPANY, 0, COMPANY), (BY_UNVERIFIED, 1, "陈晓明")],
    ids=["complete", "many-missing", "company", "unverified"],
)
def test_the_first_screen_has_applicant_checks_and_draft(browser, filed_by, missing, name, language):  # noqa: F811
    _, gateway = staff(file=case_of_imported_guide(filed_by, missing))
    # the line about the previous decision takes room, too
    url = f"{PAGE}?lang={language}&did=approve&before=OH-0"
    with showing(browser, gateway, url, 1366, 650) as page:
        expect(page.locator("#filed-by")).to_contain_text(name)
        for part in (".oh-done", "#filed-by", ".oh-first", ".oh-decisions", "#result-draft-title", ".oh-draft__row"):
            expect(page.locator(part).first).to_be_in_viewport(ratio=1)
        picture = page.locator(".oh-paper__page").first.bounding_box()
        answer = page.locator(".oh-desk__answers dd").first.bounding_box()
        assert picture["x"] + picture["width"] <= answer["x"]
        assert page.evaluate("document.documentElement.scrollHeight") == 650
        expect(page.locator("#warning-count")).to_have_count(int(filed_by is BY_UNVERIFIED))


@pytest.mark.parametrize("scripts", [True, False])
def test_switching_documents_keeps_what_was_typed(browser, scripts):  # noqa: F811
    file = case_of_imported_guide(BY_UNVERIFIED, 1) | {"result_draft": RESULT_DRAFT | {"photo": "m-2"}}
    _, gateway = staff(file=file)
    with showing(browser, gateway, f"{PAGE}?lang=en", 1366, 650, scripts=scripts) as page:
        expect(page.locator(".oh-draft__photo img")).to_be_in_viewport(ratio=1)
        page.locator("#note").fill("Good day.")
        page.locator("[for=sheet-m-16]").click()
        page.keyboard.press("ArrowRight")
        expect(page.locator(".oh-paper img:visible")).to_have_attribute("src", "/documents/m-17/pages/1")
        expect(page.locator("#note")).to_have_value("Good day.")
        if scripts:
            page.keyboard.press("c")
            expect(page.locator("[value=request_correction]")).to_be_focused()
            page.locator("#anew-m-17").check()
            expect(page.locator("label:has(.oh-viewer__requested:visible)")).to_have_attribute("for", "sheet-m-17")
            require_no_violations(page, "en")
            require_for_everybody(page, "en")


def test_two_presses_turn_the_same_page_of_a_scan(browser):  # noqa: F811
    _, gateway = staff(file=case_of_imported_guide(BY_PERSON, 18))
    with showing(browser, gateway, PAGE, 1280, 1024) as page:
        pages = page.locator(".oh-paper__page")
        expect(pages.locator("img")).to_have_js_property("complete", True)
        pages.evaluate("first => first.after(first.cloneNode(true))")
        page.locator("[data-does=turn]").click(click_count=2)
        expect(pages.first).to_have_attribute("data-turn", "180")


@pytest.mark.parametrize("language", ["en", long("zh-Hans")])
def test_fifteen_cases_of_the_worklist_fit_a_laptop_and_no_name_is_cut(browser, language):  # noqa: F811
    row = CASE | {"number": "202612270000000019", "working_days_left": 12, "applicant_label": "欧阳**"}
    row |= {"assigned": "colleague", "assigned_name": "欧阳建国"}
    long_names = {"item_name": {tag: text * 8 for tag, text in NAME.items()}, "applicant_label": COMPANY}
    _, gateway = with_worklist([row | {"has_new_correction": True}, *[row | {"lacking": 2}] * 14, row | long_names])
    with showing(browser, gateway, f"/work?lang={language}", 1366, 768) as page:
        expect(page.locator(".oh-work__row").nth(14)).to_be_in_viewport(ratio=1)
        for part in (".oh-work__case", ".oh-work__applicant", ".oh-work-list .oh-scroll"):
            assert page.locator(part).last.evaluate("part => part.scrollWidth <= part.clientWidth"), part
        assert page.evaluate("""async () => (await document.fonts.load('bold 1em "OneHall Latin"')).length""") == 1
        page.locator(".oh-work-colleagues summary").press("Enter")
        expect(page.locator("#colleagues")).to_be_in_viewport(ratio=1)
        require_for_everybody(page, language)
        page.keyboard.press("Escape")
        expect(page.locator("#colleagues")).to_be_hidden()
        page.set_viewport_size({"width": 1366, "height": 768})
        page.goto(f"/work?lang={language}&text-size=large")
        expect(page.get_by_text(row["number"]).first).to_be_in_viewport(ratio=0.99)
